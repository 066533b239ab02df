using static Lamella.EndToEnd.Tests.DeployedConsortium;

namespace Lamella.EndToEnd.Tests;

/// <summary>The last release's pilot opens with its added cohort, its adjustment and its tissue review.</summary>
public sealed class LatestPilotTests : IDisposable
{
    private readonly ReleaseFolders folders = new(ReleaseFolders.Latest);

    [Fact]
    public async Task Repeating_it_encodes_and_trains_nothing_and_keeps_cohort_and_review()
    {
        string[][] kept =
            [["store", "bags"], ["results", "models"], ["cohorts", "other", "results", "predictions"], ["tissue", "readers"]];
        var before = kept.Select(HashFiles).ToList();

        var output = await DoAsync("pilot", PathOf("slides"), PathOf("patients.csv"), "--yes", "--out", PathOf("pilot"),
            LamellaCommand.Unconfined);

        Assert.Contains("Slides encoded: 0;", output);
        Assert.All(kept.Zip(before), pair => Assert.Empty(pair.Second.Except(HashFiles(pair.First))));
        Assert.False(Directory.Exists(PathOf("pilot", "earlier")));
        Assert.Equal(["consent=yes"], PilotProject.Open(PathOf("pilot")).Project.Read().Criteria);
        Assert.NotNull(ValidationFolder.Find(PathOf("pilot", "cohorts", "other"))!.ReadAdjustment());
        var results = PathOf("pilot", "results");
        var findings = ReportFindings.Read(results, ResultsProtocol.Read(results));
        Assert.NotNull(findings.Tissue);
        Assert.Contains("AUC 0.379", File.ReadAllText(Path.Combine(results, ReportWriter.FileName)));
    }

    [Fact]
    [Trait("Tier", "long")]
    public async Task It_gives_a_question_and_a_contract_and_takes_a_rival_although_its_result_chose_the_primary_model()
    {
        var protocol = PathOf("pilot", "study.yaml");
        var text = await File.ReadAllTextAsync(protocol);
        Assert.Contains("primary: result", text);

        var question = PilotQuestion.Find(text, protocol, onNote: _ => { });
        await DoAsync("encoder", "contract", protocol, "--out", PathOf("contract.json"));
        await DoAsync("pilot", PathOf("slides"), PathOf("patients.csv"), "--rival", "age", "--yes", "--out", PathOf("pilot"),
            LamellaCommand.Unconfined);

        Assert.Equal(["response"], question!.Task.OutcomeVariables);
        Assert.Equal(32, Pathology.ExtractionContract.Read(PathOf("contract.json")).TileSize);
        var results = PathOf("pilot", "results");
        Assert.NotNull(ReportFindings.Read(results, ResultsProtocol.Read(results)).AllFigures.Rival);
    }

    [Fact]
    public async Task Its_cohort_predicts_the_same_risks_and_adjusts_them()
    {
        // The repeated validation records how far its slides are from the study's.
        await DoAsync("validate", PathOf("pilot"), "--slides", PathOf("other"), "--table", PathOf("other.csv"), "--adjust",
            LamellaCommand.Unconfined);
        await DoAsync("predict", PathOf("pilot", "cohorts", "other"), "--slides", PathOf("other"), "--table", PathOf("other.csv"),
            "--out", PathOf("now"), LamellaCommand.Unconfined);

        Assert.Single(Directory.GetDirectories(PathOf("pilot", "cohorts")));
        var now = PathOf("now", ModelJob.Predictions);
        ReleaseFolders.AssertSamePredictions(PathOf("predicted.csv"), now, column: 1);
        ReleaseFolders.AssertSamePredictions(PathOf("predicted.csv"), now, column: ^1);
    }

    public void Dispose() => folders.Dispose();

    private string PathOf(params string[] parts) => folders.PathOf(["piloted", .. parts]);

    private SortedDictionary<string, string> HashFiles(string[] parts) => folders.HashFiles(["piloted", "pilot", .. parts]);
}
