namespace Lamella.Pages.Tests;

/// <summary>Models with their passports are applied to painted slides, with what a reader can choose.</summary>
public sealed class PassportPageTests : FolderTests
{
    [Fact]
    public void A_chosen_case_has_all_pixels_and_a_model_of_another_study_gives_the_same_beside_the_first_as_alone()
    {
        using var painted = new PaintedPatients(Folder, count: 3);
        var (first, other) = (painted.Protocol, painted.Protocol with { Study = "other", Model = HeadPresets.Create("chowder") });
        Apply(painted, other, new PageChoices(), cases: 3);
        var (alone, map) = (Read("cases.js").GetProperty("cases")[2], Read("case-2.js").GetProperty("slides")[0]);
        var name = alone.GetProperty("name").GetString()!;

        var applied = Apply(painted, first, new PageChoices { Patients = [name], Passports = [WritePassport(other)] });

        var beside = Assert.Single(Read("cases.js").GetProperty("cases").EnumerateArray());
        var slide = Read("case-0.js").GetProperty("slides")[0];
        Assert.Equal(name, beside.GetProperty("name").GetString());
        Assert.Equal(alone.GetProperty("scores")[0].GetDouble(), beside.GetProperty("scores")[1].GetDouble());
        Assert.Equal(map.GetProperty("contributions")[0].ToString(), slide.GetProperty("contributions")[1].ToString());
        Assert.Equal((768, 1536), (map.GetProperty("width").GetInt32(), slide.GetProperty("width").GetInt32()));
        Assert.False(Directory.Exists(PathOf("cases", map.GetProperty("folder").GetString()!)), "pictures of another scale were kept");
        Assert.Null(applied.Unlike);

        var opposite = WritePassport(other with { Task = new BinaryTask("lesion", "no") });
        PageChoices[] wrong = [new() { Patients = ["nobody"] }, new() { Class = "yes" }, new() { Passports = [opposite] }];
        Assert.All(wrong, choices => Assert.ThrowsCode(ErrorCodes.UsageWrong, () => Apply(painted, first, choices)));

        var pinned = first with { Inputs = new InputSpec { Bags = first.Inputs.Bags! with { ContractSha256 = new string('a', 64) } } };
        Assert.ThrowsCode(ErrorCodes.ContractMismatch, () => Apply(painted, pinned, new PageChoices()));

        // Three patients give no scale.
        var scaled = first with { Inputs = new InputSpec { Bags = first.Inputs.Bags! with { Standardise = Standardisation.Site } } };
        Assert.ThrowsCode(ErrorCodes.CohortEmpty, () => Apply(painted, scaled, new PageChoices()));
    }

    [Fact]
    public void Of_several_classes_a_map_shows_what_each_tile_adds_to_the_logit_of_the_chosen_one()
    {
        using var painted = new PaintedPatients(Folder, count: 1);
        var graded = painted.Protocol with
        {
            Task = new MulticlassTask("lesion", ["1", "2", "3"]),
            Dictionary = [painted.Protocol.Dictionary[0] with { Codes = ["1", "2", "3"] }],
        };
        Assert.ThrowsCode(ErrorCodes.UsageWrong, () => Apply(painted, graded, new PageChoices()));
        Apply(painted, graded, new PageChoices { Class = "2" });

        var (shape, tiles) = (UpdateLayout.ShapeOf(graded), PatientBag.Load(painted.All[0]));
        using var trainer = new LocalTrainer(shape, graded.Task, graded.Training);
        double Without(int tile)
        {
            float[] rows = [.. Enumerable.Range(0, tiles.Count).Where(t => t != tile).SelectMany(t => tiles.Row(t).ToArray())];
            var patient = painted.All[0] with { Bag = new MemoryBag(rows, graded.Inputs.Bags!.Dimension) };
            return OutputScores.Of(graded.Task, trainer.Predict(shape.Manifest.InitialWeights(1), [patient]))[1];
        }

        static double Logit(double p) => Math.Log(p / (1 - p));
        Assert.Equal(Without(-1), Read("cases.js").GetProperty("cases")[0].GetProperty("scores")[0].GetDouble(), 1e-4);
        var map = Read("case-0.js").GetProperty("slides")[0].GetProperty("contributions")[0].Deserialize<double[]>()!;
        var (strongest, added) = map.Index().MaxBy(t => Math.Abs(t.Item));
        Assert.Equal(1, tiles.Count * (Logit(Without(-1)) - Logit(Without(strongest))) / added, 0.01);
    }

    private ModelApplied Apply(PaintedPatients painted, StudyProtocol protocol, PageChoices choices, int cases = 1) => ExplainHandler.Run(
        new ExplainJobBuilder(new PassportModel(WritePassport(protocol)), new SiteMap { Tables = [], Bags = painted.Store.BagFolder }, "",
            PathOf("cases")).WithPage(cases, regions: null, choices).Build(), _ => { }, CancellationToken.None);

    private JsonElement Read(string script)
    {
        var text = File.ReadAllText(PathOf("cases", script));
        return JsonElement.Parse(text[text.IndexOf('{')..^3]);
    }

    /// <summary>Writes the passport of a study's untrained model.</summary>
    private string WritePassport(StudyProtocol protocol)
    {
        var (manifest, hash) = (UpdateLayout.ShapeOf(protocol).Manifest, ProtocolEncoding.Hash(protocol));
        using var weights = new MemoryStream();
        Safetensors.Write(weights, manifest, manifest.InitialWeights(1));
        weights.Position = 0;
        PassportFolder.Write(PathOf(hash), new ModelPassport
        {
            Study = protocol.Study,
            Title = protocol.Title,
            Predicts = "",
            ProtocolSha256 = hash,
            Strategy = "fedavg",
            Seed = 1,
            Federation = "",
            Ledger = new Head(1, hash),
            Hospitals = [],
            Rounds = [],
            Results = [new MetricResult(ScopeNames.Pooled, MetricNames.Auc, 0.5, null, null, 100)],
            Answer = "",
            Privacy = [],
            Limits = [],
            Written = "",
        }, protocol, weights, totals: null, SimulatedSignatures.SignerOf("hub"), SimulatedSignatures.Scheme.Name);
        return PathOf(hash);
    }
}
