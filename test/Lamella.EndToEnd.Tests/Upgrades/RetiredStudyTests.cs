using System.Collections.Concurrent;
using static Lamella.EndToEnd.Tests.DeployedConsortium;

namespace Lamella.EndToEnd.Tests;

/// <summary>The studies with a retired recipe in every release's federations stay readable, and nobody works for them.</summary>
public sealed class RetiredStudyTests
{
    /// <summary>Gets every recorded federation with such studies: the release, and its folder in the archive.</summary>
    public static TheoryData<string, string> Federations => new()
    {
        { ReleaseFolders.Earliest, "" }, { "dfc39075", "" }, { "a509da34", "" },
        { "bd54bbb8", "" }, { "bd54bbb8", "masked" },
        { "7c3b2f2e", "" }, { "7c3b2f2e", "masked" }, { "7c3b2f2e", "drafted" },
        { "b0a1f23c", "" }, { "b0a1f23c", "masked" },
        { "d378ffa2", "" }, { "d378ffa2", "masked" },
        { "e4f5d29d", "" }, { "e4f5d29d", "masked" },
    };

    [Theory]
    [MemberData(nameof(Federations))]
    [Trait("Tier", "long")]
    public async Task A_federation_starts_and_its_studies_are_fetched_traced_and_purged(string release, string place)
    {
        using var folders = new ReleaseFolders(release);
        await using var federation = folders.Install(place);
        var verified = await DoAsync("ledger", "verify", federation.Coordinator);
        var stored = federation.ReadLedger();
        var events = new ConcurrentQueue<LedgerEvent>();

        await federation.StartAsync((e, _) => events.Enqueue(e));
        await federation.AwaitSitesAsync();

        Assert.NotEmpty(stored.Studies);
        Assert.DoesNotContain("Waiting since", await DoAsync("coordinator", "status", federation.Coordinator));
        foreach (var study in stored.Studies.Values)
        {
            Assert.Contains($"({Readable.Hash(study.Study)}): its rules were not checked", verified);
            await AssertFetchedAsync(federation, stored, study);
            await AssertSiteOnlyReadsAsync(federation, stored, study);
        }

        await AssertWithdrawalIsTracedAsync(federation);
        foreach (var study in stored.Studies.Keys)
            await AssertPurgedAsync(federation, study);
        await AssertBudgetSpentAsync(federation);
        Assert.DoesNotContain(events.Skip((int)stored.Head.Index + 1), e => e is IRunEvent or StatementRefused);
    }

    [Fact]
    public async Task A_site_that_has_lost_its_budget_books_what_the_ledger_shows()
    {
        using var folders = new ReleaseFolders("e4f5d29d");
        await using var federation = folders.Install("masked");
        var north = new SiteFolder(federation.PathOf("north"));
        var spent = new PrivacyBudget(north).GetSpent();
        File.Delete(north.Budget);

        await federation.StartAsync();

        Assert.True(spent > 0);
        await Eventually.HoldsAsync(() => new PrivacyBudget(north).GetSpent() >= spent);
    }

    [Fact]
    public async Task A_hospital_applies_the_model_to_new_patients()
    {
        using var folders = new ReleaseFolders("e4f5d29d");
        await using var federation = folders.Install("");
        federation.Data = folders.PathOf("passports");
        await federation.StartAsync();
        await federation.AwaitSitesAsync();

        var output = await DoAsync("site", "predict", federation.PathOf("north"), "ended", "--table", "north.csv");

        var file = output.Split("Results: ")[1].Split('\n')[0];
        Assert.Equal(1 + 60, File.ReadLines(file).Count());
    }

    [Fact]
    public async Task A_coordinator_refuses_a_retired_protocol_and_names_its_key()
    {
        using var folders = new ReleaseFolders("e4f5d29d");
        await using var federation = folders.Install("");
        var protocol = federation.ReadLedger().Studies.Values.First().Protocol with { Study = "again" };
        await federation.StartAsync();
        using var client = CoordinatorVerb.CreateClient(federation.Coordinator);

        await Assert.ThrowsCodeAsync(ErrorCodes.RequestRefused, () => client.ProposeAsync(protocol, "a test", "test", default),
            "secureAggregation");
    }

    private static async Task AssertFetchedAsync(ReleasedFederation federation, FederationState stored, StudyState study)
    {
        var results = federation.PathOf($"now-{study.Protocol.Study}");
        var status = await DoAsync("study", "status", study.Study, "--at", federation.Coordinator);
        await DoAsync("study", "fetch", study.Study, "--at", federation.Coordinator, "--out", results);

        var run = stored.RunOf(Assert.Single(study.Runs));
        var record = JsonElement.Parse(File.ReadAllText(Path.Combine(results, RetiredResults.FileName)));
        Assert.Contains("This study has a retired recipe", status);
        Assert.Equal(run.EndIndex is null, status.Contains(": failed.") && status.Contains("Draft the study again"));
        Assert.Equal(federation.Sites.Length, record.GetProperty("answers").GetArrayLength());
        Assert.Equal(run.Scores.Length, record.GetProperty("runs")[0].GetProperty("scores").GetArrayLength());
        Assert.Equal(study.Study, ProtocolEncoding.HashText(File.ReadAllText(Path.Combine(results, "protocol.json"))));
        Assert.False(File.Exists(Path.Combine(results, ReportWriter.FileName)));
        Assert.Equal(study.Protocol is { SecureAggregation: null, IsEvaluation: false }, status.Contains("It had no masks"));
        Assert.Contains("has a retired study", (await LamellaCommand.RunAsync("compare", results, results)).Item3);
        if (!run.IsScorable)
            return;

        Assert.NotEmpty(run.Scores);
        Assert.Single(Directory.GetFiles(Path.Combine(results, "models"), "*.safetensors"));
        Assert.Contains("Read before use", await DoAsync("passport", "check", results));
    }

    private static async Task AssertSiteOnlyReadsAsync(ReleasedFederation federation, FederationState stored, StudyState study)
    {
        var site = federation.PathOf(federation.Sites[0]);
        var (exit, _, errors) = await LamellaCommand.RunAsync("site", "check", site, study.Study, "--cohort", "all");

        Assert.NotEqual(0, exit);
        Assert.Contains("This study has a retired recipe", errors);
        Assert.Contains("This study has a retired recipe", (await LamellaCommand.RunAsync("site", "status", site)).Output);
        if (!stored.RunOf(study.Runs[0]).IsScorable)
            return;

        Assert.Contains("AUC", await DoAsync("site", "result", site, study.Study, "--out", site + "-result"));
        Assert.Equal(study.Study, PassportFolder.Open(ResultsPassport.Find(site + "-result")).Passport.ProtocolSha256);
    }

    /// <summary>Some of a table's first three patients have trained a model.</summary>
    private static async Task AssertWithdrawalIsTracedAsync(ReleasedFederation federation)
    {
        var site = new SiteFolder(federation.PathOf(federation.Sites[0]));
        var table = Assert.Single(new CohortStore(site).List()).ToMap().Tables[0].File;
        var traces = "";
        foreach (var patient in File.ReadLines(table).Skip(1).Take(3).Select(row => row.Split(',')[0]))
        {
            await DoAsync("site", "cohort", "exclude", site.FullName, "all", patient, "--by", "test");
            traces += await DoAsync("ledger", "show", site.FullName, "--touched-by", patient);
        }

        Assert.Matches(@"updates? of this hospital and \d+ models? of \d+ runs? are based on this patient", traces);
    }

    private static async Task AssertPurgedAsync(ReleasedFederation federation, string study)
    {
        var site = new SiteFolder(federation.PathOf(federation.Sites[0]));
        Assert.True(Directory.Exists(site.JobsOf(study)));

        await DoAsync("site", "purge", site.FullName, study);

        Assert.False(Directory.Exists(site.JobsOf(study)));
        var withdrawn = new CohortStore(site).List()[0].Exclusions[^1].Patient;
        Assert.Contains("were deleted here", await DoAsync("ledger", "show", site.FullName, "--touched-by", withdrawn));
    }

    private static async Task AssertBudgetSpentAsync(ReleasedFederation federation)
    {
        foreach (var site in federation.Sites.Where(site => File.Exists(federation.PathOf(site + ".spent"))))
        {
            var spent = File.ReadAllText(federation.PathOf(site + ".spent")).Trim();
            Assert.NotEqual("0", spent);
            Assert.Contains($"the most that one has spent is {spent}\n", await DoAsync("site", "policy", federation.PathOf(site)));
        }
    }
}
