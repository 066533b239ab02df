namespace Lamella.EndToEnd.Tests;

/// <summary>One setting changes the strategy of a draft's network, and <c>compare</c> pairs studies that differ in their design.</summary>
[Trait("Tier", "long")]
public sealed class DraftedStrategyTests : DraftTests
{
    private const string Scaffold = "models.network.strategy={kind: scaffold}";
    private const string Alone = "models.network.model.averageWith=~";

    private static readonly string[] Short = [.. ShortNetwork, "baselines={local: false, ensemble: false, pooled: false}"];

    [Theory]
    [InlineData(4)]
    [InlineData(5)]
    [InlineData(6)]
    [InlineData(7)]
    public async Task Other_strategies_train_the_network_of_each_task_as_well_as_the_draft(ulong task)
    {
        var study = Draft(WithSlides(task, 90, 60));

        var draft = await SimulateAsync(study, [.. Short, Alone]);
        var scaffold = await SimulateAsync(study, [.. Short, Alone, Scaffold]);
        var proximal = await SimulateAsync(study, [.. Short, Alone, "models.network.strategy={kind: fedprox}"]);

        Assert.InRange(MeasureNetwork(scaffold), MeasureNetwork(draft) - 0.03, 1);
        Assert.InRange(MeasureNetwork(proximal), MeasureNetwork(draft) - 0.03, 1);
        Assert.Distinct([ReadPredictions(draft), ReadPredictions(scaffold), ReadPredictions(proximal)]);
    }

    [Fact]
    public async Task Scaffold_without_its_controls_is_the_draft()
    {
        var study = Draft(WithSlides(4, 90, 60));

        var draft = await SimulateAsync(study, Short);
        var held = await SimulateAsync(study, [.. Short, "models.network.strategy={kind: scaffold, holdControlsAtZero: true}"]);

        Assert.Equal(ReadPredictions(draft), ReadPredictions(held));
    }

    [Fact]
    public async Task Scaffold_gives_the_same_models_between_hospitals_as_in_a_simulation()
    {
        var study = Draft(WithSlides(4, 120, 100));
        await using var consortium = new DeployedConsortium(study.File, Folder)
        {
            Hospitals = ["h0", "h1"],
            Set = ["training.rounds=4", "reporting.bootstrap=20", Scaffold],
        };
        await consortium.ProposeAsync();
        foreach (var site in consortium.Hospitals)
        {
            await consortium.HearOfStudyAsync(site);
            var map = PathOf("small", $"{site}.map.yaml");
            AssertPasses(study.Run("site", "cohort", "add", consortium.PlaceOf(site), "all", "--map", map, "--data", Folder));
            await consortium.ReadAndApproveAsync(site, "small", "Dr " + site);
        }

        var models = await consortium.FetchAsync();
        var simulated = await consortium.SimulateAsync(policy: "starting");

        Assert.NotEmpty(simulated);
        Assert.All(simulated, model => Assert.Equal(model.Value, models[model.Key]));
        Assert.Contains("SCAFFOLD (Karimireddy", File.ReadAllText(consortium.PathOf("fetched", ReportWriter.FileName)));
    }

    [Fact]
    public async Task Studies_with_other_splits_and_external_hospitals_are_paired_on_their_common_patients()
    {
        var study = Draft(new RandomConsortium(4) { Sizes = [150, 120, 100], HasOddHospitals = false });
        var all = await SimulateAsync(study);
        var external = await SimulateAsync(study, "sites.h2.role=external");
        var single = await SimulateAsync(study, "sites.h2.role=external", "split={kind: seeded, testShare: 0.3}");
        var tested = ReadTested(single).Count(row => row.Site.Value != "h2");

        Assert.Equal([270, 100], CountPaired(all, external));
        Assert.Equal([tested, 100], CountPaired(external, single));
    }

    private static List<int?> CountPaired(params StudyOutcome[] outcomes)
    {
        var studies = outcomes.Select(outcome => ComparedStudy.Read(outcome.Folder, outcome.Folder, ResultsProtocol.Read(outcome.Folder)));
        return LikeModels.Compare([.. studies]).ConvertAll(like => like.Rows[1].Difference!.PairedPatients);
    }

    private static ImmutableArray<PredictionRow> ReadTested(StudyOutcome outcome) =>
        PredictionsCsv.Read(FindPredictions(outcome)).TestRows(ScopeNames.Pooled);

    private static string ReadPredictions(StudyOutcome outcome) => File.ReadAllText(FindPredictions(outcome));

    private static string FindPredictions(StudyOutcome outcome)
    {
        var ofNetwork = Path.Combine(outcome.Folder, StudyFiles.ByModelName, "network");
        var folder = Path.Combine(Directory.Exists(ofNetwork) ? ofNetwork : outcome.Folder, PredictionsCsv.FolderName);
        return Directory.GetFiles(folder, "federated-*.csv").Single();
    }

    private static double MeasureNetwork(StudyOutcome outcome) =>
        PatientMetric.Measure(ResultsProtocol.Read(outcome.Folder).Task, PredictionTable.Score(ReadTested(outcome)))!.Value;
}
