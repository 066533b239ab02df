using static Lamella.EndToEnd.Tests.DeployedConsortium;

namespace Lamella.EndToEnd.Tests;

/// <summary>A release's pilot of one hospital opens with its added cohort, its adjustment and its tissue review.</summary>
public abstract class CohortPilotTests(string release) : IDisposable
{
    private readonly ReleaseFolders folders = new(release);

    [Fact]
    public async Task Repeating_it_encodes_and_trains_nothing_and_keeps_cohort_and_review_and_clears_its_public_files()
    {
        string[][] kept =
            [["store", "bags"], ["results", "models"], ["cohorts", "other", "results", "predictions"], ["tissue", "readers"]];
        var before = kept.Select(HashFiles).ToList();
        var results = PathOf("pilot", "results");
        var headline = ReportFindings.Read(results, ResultsProtocol.Read(results)).Headline!.Value!.Value;
        Assert.True(SharingNote.OffersUnclearedFiles(results));

        var output = await DoAsync("pilot", PathOf("slides"), PathOf("patients.csv"), "--yes", "--out", PathOf("pilot"),
            LamellaCommand.Unconfined);

        Assert.Contains("Slides encoded: 0;", output);
        Assert.All(kept.Zip(before), pair => Assert.Empty(pair.Second.Except(HashFiles(pair.First))));
        Assert.False(Directory.Exists(PathOf("pilot", "earlier")));
        Assert.Equal(["consent=yes"], PilotProject.Open(PathOf("pilot")).Project.Read().Criteria);
        Assert.NotNull(ValidationFolder.Find(PathOf("pilot", "cohorts", "other"))!.ReadAdjustment());
        var findings = ReportFindings.Read(results, ResultsProtocol.Read(results));
        Assert.NotNull(findings.Tissue);
        Assert.NotNull(findings.Clearance);
        Assert.False(SharingNote.OffersUnclearedFiles(results));
        Assert.Contains("Replace every copy", output);
        Assert.All([ReportWriter.FileName, FileAudiences.MembersReport],
            report => Assert.Contains($"AUC {headline:0.000}", File.ReadAllText(Path.Combine(results, report))));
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

    public void Dispose()
    {
        folders.Dispose();
        GC.SuppressFinalize(this);
    }

    protected string PathOf(params string[] parts) => folders.PathOf(["piloted", .. parts]);

    private SortedDictionary<string, string> HashFiles(string[] parts) => folders.HashFiles(["piloted", "pilot", .. parts]);
}

[Trait("Tier", "long")]
public sealed class LatestPilotTests() : CohortPilotTests(ReleaseFolders.Latest);
