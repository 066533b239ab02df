using System.Collections.Concurrent;

namespace Lamella.EndToEnd.Tests;

/// <summary>The drafted studies of a release keep their models and totals under this program.</summary>
public sealed class ReleasedDraftTests
{
    [Theory]
    [InlineData("b0a1f23c", "drafted")]
    [InlineData("d378ffa2", "drafted")]
    [InlineData(ReleaseFolders.Sixth, "drafted", Traits = ["Tier", "long"])]
    [InlineData(ReleaseFolders.Sixth, "private", Traits = ["Tier", "long"])]
    [InlineData(ReleaseFolders.Latest, "drafted")]
    [InlineData(ReleaseFolders.Latest, "private")]
    public async Task A_finished_study_keeps_its_totals_and_one_stopped_midway_is_retired_unless_it_is_private(string release, string place)
    {
        using var folders = new ReleaseFolders(release);
        await using var federation = folders.Install(place);
        var stored = federation.ReadLedger();
        var events = new ConcurrentQueue<LedgerEvent>();

        await federation.StartAsync((e, _) => events.Enqueue(e));
        await FetchAsync(federation, "finished");

        // Today's file leaves out the totals that no hospital filled in.
        string[] ReadTotals(string results) =>
            [.. File.ReadLines(federation.PathOf(results, "totals.csv")).Where(row => !row.EndsWith(",0"))];
        Assert.Equal(ReadTotals("reported"), ReadTotals("now-finished"));
        if (place != "private" || release != ReleaseFolders.Latest)
        {
            var refusal = await Assert.ThrowsAsync<InvalidOperationException>(() => FetchAsync(federation, "midway"));
            Assert.Contains(RetiredStudies.UnfinishedTotals, refusal.Message);
            return;
        }

        await FetchAsync(federation, "midway");
        Assert.Equal(ReadTotals("fetched").Length, ReadTotals("now-midway").Length);
        federation.AssertModelOfRelease("now-midway");
        var added = events.Skip((int)stored.Head.Index + 1);
        Assert.DoesNotContain(added, e => e is AttemptOpened or MaskKeyOffered or WorkFailed or StatementRefused);
        foreach (var site in federation.Sites.Where(site => File.Exists(federation.PathOf(site + ".spent"))))
        {
            var spent = File.ReadAllText(federation.PathOf(site + ".spent")).Trim();
            Assert.Contains($"has spent is {spent}\n", await DeployedConsortium.DoAsync("site", "policy", federation.PathOf(site)));
        }
    }

    [Theory]
    [InlineData("b0a1f23c")]
    [InlineData("d378ffa2")]
    [InlineData(ReleaseFolders.Sixth)]
    [InlineData(ReleaseFolders.Latest)]
    public async Task A_simulation_opens_and_keeps_its_models(string release)
    {
        using var folders = new ReleaseFolders(release);
        var before = folders.HashFiles("drafted", "simulated", "models");
        var results = folders.PathOf("drafted", "simulated");

        await DeployedConsortium.DoAsync("compare", results, folders.PathOf("drafted", "reported"));
        await DeployedConsortium.DoAsync("simulate", folders.PathOf("drafted", "finished.yaml"), "--data", folders.PathOf("drafted"),
            "--out", results);

        Assert.Equal(before, folders.HashFiles("drafted", "simulated", "models"));
    }

    [Fact]
    public async Task External_hospitals_keep_their_figures_and_their_agreement()
    {
        using var folders = new ReleaseFolders(ReleaseFolders.Latest);
        await using var federation = folders.Install("drafted");
        string PathOf(params string[] parts) => federation.PathOf(parts);
        ReportFindings Read(string results) => ReportFindings.Read(PathOf(results), ResultsProtocol.Read(PathOf(results)));
        var ledger = PathOf("reported", "ledger.txt");

        await DeployedConsortium.DoAsync("ledger", "report", ledger, "--study", "finished", "--out", PathOf("now"));
        var policy = await DeployedConsortium.DoAsync("site", "policy", PathOf("east"));

        var recorded = Read("reported").Figures.Find(FigureKind.External)!;
        var now = Read("now").Figures.Find(FigureKind.External)!;
        Assert.Equal(2, now.Hospitals);
        Assert.Equal(recorded.Value!.Value, now.Value!.Value, 1e-9);
        Assert.Contains("A made-up agreement", policy);
    }

    [Fact]
    public async Task A_private_simulation_keeps_its_models_and_loses_its_promise_of_a_guarantee()
    {
        using var folders = new ReleaseFolders(ReleaseFolders.Fourth);
        var before = folders.HashFiles("drafted", "private", "models");
        var passport = folders.PathOf("drafted", "private", ResultsPassport.FolderName);
        Assert.True(PassportFolder.Open(passport).HasFalseGuarantee);

        await DeployedConsortium.DoAsync("simulate", folders.PathOf("drafted", "finished.yaml"), "--data", folders.PathOf("drafted"),
            "--out", folders.PathOf("drafted", "private"), "--set", "privacy.epsilon=5");

        Assert.False(PassportFolder.Open(passport).HasFalseGuarantee);
        Assert.NotEmpty(before);
        Assert.Empty(before.Except(folders.HashFiles("drafted", "private", "models")));
    }

    private static async Task FetchAsync(ReleasedFederation federation, string study)
    {
        await DeployedConsortium.DoAsync("study", "watch", study, "--at", federation.Coordinator);
        await DeployedConsortium.DoAsync("study", "fetch", study, "--at", federation.Coordinator, "--out",
            federation.PathOf($"now-{study}"));
    }
}
