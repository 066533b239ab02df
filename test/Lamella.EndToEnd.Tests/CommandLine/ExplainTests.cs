namespace Lamella.EndToEnd.Tests;

/// <summary>From painted slides to the page that shows what the models look at.</summary>
public sealed class ExplainTests : FolderTests
{
    [Fact]
    [Trait("Tier", "long")]
    public async Task The_map_finds_the_lesions_and_the_result_rests_on_them()
    {
        foreach (var hospital in new[] { "alder", "birch" })
        {
            var data = PathOf("data", hospital);
            await DoAsync("slides", "build", "--hospital", hospital, "--slides", "24", "--size", "1536", "--out", data);
            await DoAsync("slides", "extract", Path.Combine(data, "slides"), "--table", Path.Combine(data, "slides.csv"), "--out",
                Path.Combine(data, "store"), "--regions", Path.Combine(data, "truth"), "--truth-class", "Tumor", LamellaCommand.Unconfined);
        }

        string[] tables = [PathOf("data", "alder", "slides.csv"), PathOf("data", "birch", "slides.csv")];
        await DoAsync(["study", "new", "--table", .. tables, "--bags", PathOf("data", "alder", "store"), PathOf("data", "birch", "store"),
            "--out", PathOf("study.yaml")]);
        await DoAsync("simulate", PathOf("study.yaml"), "--data", PathOf("data"), "--out", PathOf("out"), "--seed", "42", "--set",
            "title=Lesions", "question=Which slides show a lesion?", "split={kind: seeded, testShare: 0.3}", "primary=regression",
            "models.regression.strategy.chooseRidge=false", "models.network.model.averageWith=~", "models.network.training.rounds=6");
        var page = await DoAsync("explain", PathOf("out"), "--data", PathOf("data"), "--site", "alder", "--without",
            PathOf("data", "alder", "truth"), "--out", PathOf("cases"), LamellaCommand.Unconfined);
        Assert.Contains(PathOf("cases", CasesJob.Page), page);

        var script = await File.ReadAllTextAsync(PathOf("cases", "cases.js"));
        var index = JsonElement.Parse(script["book.open(".Length..^3]);
        Assert.Equal(["Federated", "alder alone", "birch alone"],
            index.GetProperty("models").EnumerateArray().Select(m => m.GetProperty("name").GetString()));
        var federated = index.GetProperty("models")[0];
        Assert.True(federated.GetProperty("needed").GetProperty("low").GetDouble() > 0, "random tiles matter as much");
        Assert.True(federated.GetProperty("truth").GetProperty("mean").GetDouble() > 0.8, federated.GetProperty("truth").ToString());
        Assert.True(index.GetProperty("isMarkedFor").GetBoolean());
        Assert.All(index.GetProperty("attentionRange").EnumerateArray(), range => Assert.Equal(JsonValueKind.Null, range.ValueKind));
        var count = index.GetProperty("cases").GetArrayLength();
        Assert.InRange(count, 5, 10);
        Assert.All(Enumerable.Range(0, count), i => Assert.True(File.Exists(PathOf("cases", $"case-{i}.js"))));
        Assert.NotEmpty(Directory.EnumerateFiles(PathOf("cases", "slides"), "0_0.jpg", SearchOption.AllDirectories));
        Assert.NotEmpty(Directory.EnumerateFiles(PathOf("cases", "tiles"), "*.jpg", SearchOption.AllDirectories));

        // QuPath opens the decisive tiles on the slide, and so does Lamella.
        var drawn = Directory.GetFiles(PathOf("cases", "qupath"), "*.geojson");
        Assert.Equal(count, drawn.Length);
        Assert.NotEmpty(Regions.Read(File.ReadAllBytes(drawn[0])).Items);

        AssertLesionsDecide(index);
        AssertChanceFindsNoLesion();

        // A folder with something else in it is left alone.
        var (exit, _, errors) = await LamellaCommand.RunAsync("explain", PathOf("out"), "--data", PathOf("data"), "--site", "alder",
            "--out", PathOf("data"));
        Assert.Equal(1, exit);
        Assert.StartsWith(ErrorCodes.OutputNotEmpty, errors);
    }

    /// <summary>Without its lesion, a slide is called less likely to have one; with the lesion alone, more.</summary>
    private void AssertLesionsDecide(JsonElement index)
    {
        var tested = 0;
        foreach (var (i, entry) in index.GetProperty("cases").EnumerateArray().Index())
        {
            var script = File.ReadAllText(PathOf("cases", $"case-{i}.js"));
            var regions = JsonElement.Parse(script[(script.IndexOf(',') + 1)..^3]).GetProperty("regions");
            if (regions.ValueKind == JsonValueKind.Null)
                continue;
            tested++;
            var score = entry.GetProperty("scores")[0].GetDouble();
            Assert.True(regions.GetProperty("without")[0].GetDouble() < score, $"{score}: {regions}");
            var control = regions.GetProperty("control")[0];
            Assert.True(regions.GetProperty("without")[0].GetDouble() < control[0].GetDouble(), $"{score}: {regions}");
            Assert.True(regions.GetProperty("alone")[0].GetDouble() > score, $"{score}: {regions}");
        }

        Assert.InRange(tested, 2, 9);
    }

    /// <summary>Random weights look anywhere: the mean over 50 models of how well their maps find the lesions is that of chance.</summary>
    private void AssertChanceFindsNoLesion()
    {
        var study = Study.Load(PathOf("out", ProtocolYaml.FileName), PathOf("data")).EachModel().First();
        var patients = new StudyDataLoader(study).Load(42).Sites[0].Test;
        Assert.Equal(PatientBag.Load(patients[0]).Contract.Hash(), study.Protocol.Inputs.Bags!.ContractSha256);
        var labels = patients.Select(p => PatientBag.Load(p).TileLabels!.Select(l => l > 0 ? 1f : 0f).ToArray()).ToList();
        var shape = UpdateLayout.ShapeOf(study.Protocol);
        using var trainer = new LocalTrainer(shape, study.Protocol.Task, study.Protocol.Training, bags: new BagCache(0));
        var found = Enumerable.Range(0, 50).Select(seed =>
        {
            var explainer = new PatientExplainer(shape, trainer, shape.Manifest.InitialWeights((ulong)seed));
            return patients.Zip(labels, (p, truth) => RocAuc.Of(explainer.ContributionsOf(p), truth)).OfType<double>().Average();
        }).ToList();
        var mean = MeanInterval.Of(found)!;
        Assert.True(mean.Low < 0.5 && mean.High > 0.5, mean.ToString());
    }

    private static async Task<string> DoAsync(params string[] arguments)
    {
        var (exit, output, errors) = await LamellaCommand.RunAsync(arguments);
        Assert.True(exit == 0, $"{string.Join(' ', arguments)}: {errors}");
        return output;
    }
}
