using System.Collections.Concurrent;

namespace Lamella.EndToEnd.Tests;

/// <summary>The masked study and the privacy budget of every release that has them continue under this program.</summary>
public sealed class ReleasedPrivacyTests
{
    [Theory]
    [MemberData(nameof(ReleaseFolders.WithMasks), MemberType = typeof(ReleaseFolders))]
    [Trait("Tier", "long")]
    public async Task A_masked_study_continues_in_its_attempt_and_the_budget_stays_spent(string release)
    {
        using var folders = new ReleaseFolders(release);
        await using var federation = folders.InstallMasked();
        var before = await ReadLedgerAsync(federation);
        var study = before.OfType<AttemptOpened>().Last().Study;
        var done = before.OfType<RoundRecorded>().Last(e => e.Run.ProtocolSha256 == study).Round;
        Assert.True(done > 0, "The release has finished no round of gradients.");
        Assert.DoesNotContain(before, e => e is RunEnded ended && ended.Run.ProtocolSha256 == study);

        var events = new ConcurrentQueue<LedgerEvent>();
        await federation.StartAsync((e, _) => events.Enqueue(e));
        var run = await federation.FinishAsync("masked", "continued");

        var added = events.Skip(before.Count).ToList();
        Assert.Equal("completed", run.GetProperty("status").GetString());
        Assert.Equal(done + 1, added.OfType<RoundRecorded>().First().Round);
        Assert.DoesNotContain(added, e => e is AttemptOpened or MaskKeyOffered or WorkFailed or StatementRefused);

        // 0.2.0 draws other noise, so its weights agree only within the noise on a gradient.
        if (release == ReleaseFolders.Second)
            federation.AssertModelOfRelease("continued", tolerance: 0.05);
        else
            federation.AssertModelOfRelease("continued");
        await AssertBudgetSpentAsync(federation);
    }

    /// <summary>A study of epsilon 10 fits only the budget of patients who have spent nothing.</summary>
    private static async Task AssertBudgetSpentAsync(ReleasedFederation federation)
    {
        await DeployedConsortium.DoAsync("study", "propose", federation.PathOf("masked.yaml"), "--at", federation.Coordinator,
            "--purpose", "a test", "--by", "test", "--set", "study=greedy", "privacy={epsilon: 10}");
        foreach (var site in federation.Sites)
        {
            var (folder, spent) = (federation.PathOf(site), File.ReadAllText(federation.PathOf(site + ".spent")).Trim());
            Assert.NotEqual("0", spent);
            Assert.Contains($"the most that one has spent is {spent}\n", await DeployedConsortium.DoAsync("site", "policy", folder));
            await Eventually.HoldsAsync(async () => (await DeployedConsortium.DoAsync("site", "status", folder)).Contains("greedy"));

            var (exit, output, errors) = await LamellaCommand.RunAsync("site", "check", folder, "greedy", "--cohort", "all");

            Assert.Contains($"{spent} is spent", output + errors);
            Assert.NotEqual(0, exit);
        }
    }

    /// <summary>Reads the release's ledger by a start of the coordinator alone.</summary>
    private static async Task<List<LedgerEvent>> ReadLedgerAsync(ReleasedFederation federation)
    {
        var events = new List<LedgerEvent>();
        await using var coordinator = await RunningCoordinator.StartAsync(CoordinatorFolder.Open(federation.Coordinator),
            hear: (e, _) => events.Add(e));
        return await coordinator.AskAsync(_ => events.ToList());
    }
}
