namespace Lamella.Protocols.Tests;

public sealed class DraftRecipeTests
{
    [Theory]
    [InlineData(1, 1)]
    [InlineData(2, 1)]
    [InlineData(3, 3)]
    public void The_number_of_hospitals_changes_the_noise_but_not_the_recipe(int hospitals, int sharingNoise)
    {
        var draft = Draft(i => $"h{i % hospitals}");
        var study = Read(draft).Protocol!;

        Assert.Empty(draft.SiteNotes);
        Assert.Equal(new CrossValidation(), study.Split);
        Assert.True(study.Plan.PerturbsGradients);
        Assert.Equal(sharingNoise, NoiseShares.Count(study, hospitals));
    }

    [Theory]
    [InlineData(9, 1)]
    [InlineData(10, 2)]
    public void One_of_two_hospitals_needs_the_minimum_of_patients_alone(int patients, int training) =>
        Assert.Equal(training, Read(Draft(i => i < patients ? "small" : "large")).Protocol!.MainSites.Length);

    [Fact]
    public void Beyond_the_limit_of_masks_the_smallest_hospitals_only_test()
    {
        var study = Read(Draft(i => $"h{i % 140}")).Protocol!;
        Assert.Equal((140, FixedPoint.MaxSites), (study.Sites.Length, study.MainSites.Length));
    }

    [Theory]
    [InlineData(60, 192, 15, 0.36)]
    [InlineData(200, 192, 15, 0.25)]
    [InlineData(250, 64, 4, 0.2)]
    [InlineData(500, 1536, 12, 0.1)]
    [InlineData(50_000, 192, 3, 0.05)]
    public void Fewer_patients_give_the_network_stronger_penalties_and_all_train(int patients, int features, double decay, double clinical)
    {
        var network = NetworkRecipe.Build(new DraftOptions { BagDimension = features }, outcome: null, isFused: true, patients);

        Assert.Null(network.Training.EarlyStopping);
        Assert.Equal(decay, network.Training.Optimiser.WeightDecay);
        Assert.Equal(clinical, network.Model.ClinicalPenalty);
    }

    [Theory]
    [InlineData(122)]
    [InlineData(4096)]
    public void No_drafted_step_forgets_more_than_a_policy_allows(int features)
    {
        var optimiser = NetworkRecipe.Build(new DraftOptions { BagDimension = features }, null, true, patients: 30).Training.Optimiser;

        var largest = Enumerable.Range(0, 192)
            .Max(step => optimiser.LearningRate * (1 + Math.Cos(Math.PI * step / 192)) / 2 * optimiser.GetDecay(step, 192));

        Assert.InRange(optimiser.MaxDecayedShare, largest, PolicyObjections.MaxForgottenShare);
    }

    [Theory]
    [InlineData(14, true)]
    [InlineData(15, false)]
    public void A_single_hospital_keeps_a_code_that_fifteen_patients_have(int carriers, bool isDropped)
    {
        var codes = new RareCodes(Read(Draft(_ => "only"), "inputs.clinical=[side]").Protocol!);
        var rows = Enumerable.Range(0, 60).Select(i => i < carriers ? [1, 0] : new double[] { 0, 1 }).ToList();
        Assert.Equal(isDropped, !codes.Choose(codes.Count(rows, rows.ConvertAll(_ => 1.0))).IsEmpty);
    }

    [Fact]
    public void Marks_give_each_hospital_its_role_and_privacy_keeps_them()
    {
        var draft = DraftWithMarks();
        var study = Read(draft).Protocol!;

        Assert.Equal(["h0", "h1"], study.MainSites.Select(site => site.Value));
        Assert.Equal(4, study.Sites.Length);
        Assert.True(study.Split is CrossValidation { TestSet: true, OutsideTestSet: [{ Value: "h3" }] });
        Assert.Equal(["train", "val"], MapReader.Read(draft.Maps["h1"]).Map!.Split!.Train);

        var withNoise = Read(draft, "privacy.epsilon=5").Protocol!;
        Assert.True(withNoise.Split is CrossValidation { Folds: 1, TestSet: true, OutsideTestSet: [{ Value: "h3" }] });
    }

    [Fact]
    public void A_hospital_that_is_too_small_and_has_only_training_patients_is_left_out()
    {
        var draft = Draft(i => i < 4 ? "small" : "large", i => i < 150 ? "train" : "test");
        Assert.Equal(["large"], draft.Maps.Keys);
        Assert.Contains("marked for training at small are left out", Assert.Single(draft.SiteNotes));
    }

    [Theory]
    [InlineData("analyses.version=5", "analyses.version")]
    [InlineData("split.testSet=false", "split.outsideTestSet")]
    [InlineData("split.outsideTestSet=[h0]", "split.outsideTestSet")]
    [InlineData("split.outsideTestSet=[h3, h3]", "split.outsideTestSet")]
    public void A_key_without_what_it_needs_is_named(string setting, string path) =>
        Assert.Contains(path, Read(DraftWithMarks(), setting).Faults.Select(fault => fault.Path));

    private static ProtocolDraft DraftWithMarks()
    {
        string[] marks = ["train", "val", "test", "test", "unused"];
        return Draft(i => $"h{i % 5}", i => marks[i % 5], "h3");
    }

    private static ProtocolDraft Draft(Func<int, string> hospital, Func<int, string>? mark = null, params string[] external)
    {
        ImmutableArray<DraftColumn> columns =
        [
            Column("id", i => $"p{i}"), Column("hospital", hospital), Column("split", mark ?? (_ => "")),
            Column("age", i => $"{40 + (i * 7 % 41)}"), Column("side", i => i % 11 < 5 ? "left" : "right"),
            Column("response", i => i % 13 < 5 ? "yes" : "no"),
        ];
        return PastedDraft.Write([new DraftTable("patients.csv", columns)], new DraftOptions { Site = "hospital", External = external });
    }

    private static DraftColumn Column(string name, Func<int, string> cell) => new(name, [.. Enumerable.Range(0, 240).Select(cell)]);

    private static ProtocolReading Read(ProtocolDraft draft, params string[] settings) =>
        ProtocolReader.Read(draft.Protocol, ["title=A study", "question=Why?", .. settings]);
}
