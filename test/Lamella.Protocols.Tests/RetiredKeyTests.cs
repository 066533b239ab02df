namespace Lamella.Protocols.Tests;

/// <summary>A retired key stops a new protocol, and still opens in finished results.</summary>
public sealed class RetiredKeyTests : FolderTests
{
    private const string Quorum = "quorum: {sites: 2}";

    /// <summary>A part of the valid study, its retired form, the path of the fault, and the name in it.</summary>
    public static TheoryData<string, string, string, string> Keys => new()
    {
        { Quorum, "aggregation: {kind: krum, hostile: 1}", "aggregation", "aggregation" },
        { Quorum, "late: {weight: 0.5}", "late", "late" },
        { Quorum, "normFactor: 4", "normFactor", "normFactor" },
        { Quorum, "tune: {folds: 2, settings: [training.batch=4]}", "tune", "tune" },
        { Quorum, "baselines: {leftOut: true}", "baselines.leftOut", "leftOut" },
        { Quorum, "baselines: {fineTuned: true}", "baselines.fineTuned", "fineTuned" },
        { Quorum, "reporting: {probabilityBins: 5}", "reporting.probabilityBins", "probabilityBins" },
        { Quorum, "secureAggregation: {blur: false}", "secureAggregation.blur", "blur" },
        { Quorum, "privacy: {epsilon: 5, scaleBags: true}", "privacy.scaleBags", "scaleBags" },
        { "batch: 8", "batch: 8\n  keepLocal: [head.bias]", "training.keepLocal", "keepLocal" },
        { "batch: 8", "batch: 8\n  updatePrecision: bfloat16", "training.updatePrecision", "updatePrecision" },
        { "{kind: fedavg}", "{kind: cyclic}", "strategies[0].kind", "kind: cyclic" },
        { "{kind: seeded, testShare: 0.3}", "{kind: folds, folds: 3}", "split.kind", "split: folds" },
        { "standardise: federated", "standardise: harmonised", "inputs.standardise", "standardise: harmonised" },
        { "standardise: federated", "standardise: federated, smallestGroup: 10", "inputs.smallestGroup", "smallestGroup" },
        { "federated", "site, fusion: early, bags: {dimension: 8, pool: [mean], standardise: reusable}", "inputs.bags.standardise",
            "standardise: reusable" },
    };

    [Theory]
    [MemberData(nameof(Keys))]
    [InlineData(Quorum, "secureAggregation: off", "secureAggregation", "secureAggregation: off")]
    public void A_new_protocol_gets_one_fault_that_names_the_key_and_says_what_to_do(string part, string retired, string path, string name)
    {
        var fault = Assert.Single(ProtocolReader.Read(StudyTexts.With(part, retired)).Faults);

        Assert.Equal(path, fault.Path);
        Assert.Equal($"'{name}' is retired.", fault.Wrong);
        Assert.Matches("^Remove th|[Ww]rite '", fault.Allowed);
        Assert.True(fault.Line > 0);
    }

    [Theory]
    [MemberData(nameof(Keys))]
    public void The_protocol_of_finished_results_opens_and_stays_without_masks(string part, string retired, string path, string name)
    {
        File.WriteAllText(PathOf("protocol.yaml"), StudyTexts.With(part, retired));

        var stored = ProtocolReader.ReadFinished(PathOf("protocol.yaml"));

        Assert.True(stored.IsRetired, $"{path}: {name}");
        Assert.Null(stored.Analyses);
    }

    [Fact]
    public void A_stored_protocol_keeps_the_hash_that_its_release_gave_it()
    {
        File.WriteAllText(PathOf("protocol.yaml"), StudyTexts.Valid + "\nreporting: {minimumCell: 1}");

        Assert.Equal("9f2101dff21e524338011842e94c945aeb239b5c342cc1f3d283246f54981b0c",
            ProtocolEncoding.Hash(ProtocolReader.ReadFinished(PathOf("protocol.yaml"))));
    }

    [Fact]
    public void The_protocol_of_released_results_can_run_again_with_its_spelling_of_perturbation()
    {
        var text = $"{ProtocolEncoding.StoredHeading}0\n{StudyTexts.With(Quorum, "secureAggregation: {blur: false}")}";

        Assert.False(ProtocolReader.ParseOrThrow(text, "results").SecureAggregation!.Blur);
    }

    [Fact]
    public void Penalties_cannot_be_chosen_without_blending_them()
    {
        var sample = Path.Combine(SharedData.RepositoryRoot, "samples", "slides.yaml");

        var fault = Assert.Single(ProtocolReader.ReadFile(sample, ["models.regression.strategy.blendRidge=false"]).Faults);

        Assert.Equal("'blendRidge: false' is retired.", fault.Wrong);
    }

    [Fact]
    public void A_result_cannot_choose_the_primary_model()
    {
        var sample = Path.Combine(SharedData.RepositoryRoot, "samples", "slides.yaml");

        var fault = Assert.Single(ProtocolReader.ReadFile(sample, ["primary=result"]).Faults);

        Assert.Equal("'primary: result' is retired.", fault.Wrong);
    }

    [Fact]
    public void Editors_are_offered_no_retired_key()
    {
        string[] retired = ["tune", "aggregation", "late", "keepLocal", "leftOut", "cyclic", "harmonised", "reusable", "blur", "sharedBy"];

        Assert.All(retired, name => Assert.DoesNotContain($"\"{name}\":", ProtocolSchema.Generate()));
        Assert.DoesNotContain("cyclic", ProtocolSchema.Generate());
    }
}
