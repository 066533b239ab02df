namespace Lamella.EndToEnd.Tests;

/// <summary>Unedited drafts of four hospitals under the starting policy, over real connections.</summary>
public sealed class MaskedDraftTests : DraftTests
{
    [Fact]
    [Trait("Tier", "long")]
    public async Task A_cross_validation_runs_in_one_vector_and_signs_what_its_simulation_finds()
    {
        await using var consortium = await ProposeAsync(8);
        await ApproveAsync(consortium);

        var models = await consortium.FetchAsync();

        Assert.Equal(models, await consortium.SimulateAsync(policy: "starting"));
        consortium.AssertSameFigures();
        var events = Events(consortium);
        Assert.Single(events.OfType<RoundOpened>().Select(e => e.Run).Distinct());
        Assert.Equal([70, 55, 40, 24], events.OfType<ModelScored>().Select(e => e.Patients).Distinct().OrderDescending());
        Assert.All(events.OfType<UpdateSubmitted>(), update => Assert.Null(update.Loss));
        Assert.Contains("outcome: yes", File.ReadAllText(consortium.PathOf("fetched", "patients.csv")));
        Assert.Contains("not a guarantee", File.ReadAllText(consortium.PathOf("fetched", "report.html")));
        await Eventually.HoldsAsync(() => Directory.GetFiles(consortium.PathOf(), "*.masks", SearchOption.AllDirectories).Length == 0);
    }

    [Fact]
    [Trait("Tier", "long")]
    public async Task A_withdrawal_a_restore_and_a_lost_hospital_each_begin_an_attempt_and_the_study_finishes()
    {
        await using var consortium = await ProposeAsync(10);
        Task RunAsync(params string[] words) => DeployedConsortium.DoAsync(["site", words[0], consortium.PlaceOf(words[1]), .. words[2..]]);
        Task StatusAsync(string text) => Eventually.HoldsAsync(async () =>
            (await DeployedConsortium.DoAsync("study", "status", "small", "--at", consortium.Coordinator)).Contains(text));
        Task HasSentAsync(string site, int attempt) => Eventually.HoldsAsync(async () =>
        {
            await DeployedConsortium.DoAsync("study", "fetch", "small", "--at", consortium.Coordinator, "--out",
                consortium.PathOf("fetched"));
            return Events(consortium).SkipWhile(e => (e as AttemptOpened)?.Attempt != attempt).Any(e =>
                (e as UpdateAccepted)?.Site.Value == site);
        });

        // While one hospital pauses, the others wait in the first round of an attempt.
        await RunAsync("pause", "h3");
        await ApproveAsync(consortium);
        await HasSentAsync("h0", 1);
        await HasSentAsync("h1", 1);
        await DeployedConsortium.DoAsync("site", "cohort", "exclude", consortium.PlaceOf("h0"), "all", "h0-7", "--by", "Dr h0");
        await RunAsync("pause", "h1");
        await RunAsync("resume", "h3");
        await StatusAsync("attempt 2 with h0, h1, h2, h3, because h0 cannot continue the attempt");

        await HasSentAsync("h0", 2);
        var key = Directory.GetFiles(new SiteFolder(consortium.PlaceOf("h1")).Studies, "*.masks").Single();
        File.Copy(key, PathOf("backup"));
        File.Move(PathOf("backup"), key, overwrite: true);
        await RunAsync("pause", "h3");
        await RunAsync("resume", "h1");
        await StatusAsync("attempt 3 with h0, h1, h2, h3, because h1 cannot continue the attempt");
        await StatusAsync("a lost hospital begins a new attempt, which needs a new approval");

        await HasSentAsync("h0", 3);
        await DeployedConsortium.DoAsync("coordinator", "revoke", consortium.Coordinator, "h3", "--reason", "lost");
        await StatusAsync("h0 (must approve again: its approval covers 3 attempts)");
        foreach (var site in consortium.Hospitals.SkipLast(1))
            await consortium.ReadAndApproveAsync(site, "small", "Dr " + site);

        Assert.Equal(2, (await consortium.FetchAsync()).Count);
        Assert.All(Events(consortium).OfType<RunEnded>(), ended => Assert.Equal(RunStatus.CompletedDegraded, ended.Status));
        Assert.Contains("Training took 4 attempts", File.ReadAllText(consortium.PathOf("fetched", "report.html")));
    }

    [Fact]
    [Trait("Tier", "long")]
    public async Task One_line_adds_differential_privacy_and_each_hospital_books_it()
    {
        await using var consortium = await ProposeAsync(10, "privacy={epsilon: 5}");
        await ApproveAsync(consortium);

        Assert.Equal(await consortium.FetchAsync(), await consortium.SimulateAsync(policy: "starting"));
        Assert.Equal([100, 50, 20],
            Events(consortium).OfType<UpdateSubmitted>().Select(u => u.Samples).Union([100L, 50, 20]).OrderDescending());
        Assert.All(consortium.Hospitals, h => Assert.Equal(5, new PrivacyBudget(new SiteFolder(consortium.PlaceOf(h))).GetSpent(), 1e-6));
        var report = File.ReadAllText(consortium.PathOf("fetched", "report.html"));
        Assert.Contains("at most 44 %", report);
        Assert.DoesNotContain("and its own model on", report);

        Assert.Equal([0], Events(consortium).OfType<ModelScored>().Select(e => e.Patients + e.Metrics.Length).Distinct());
    }

    private static List<LedgerEvent> Events(DeployedConsortium consortium)
    {
        using var ledger = LedgerSource.Open(consortium.PathOf("fetched", StudyDownload.Ledger));
        return [.. ledger.Select(entry => EventEncoding.Decode(entry.Body.AsSpan()))];
    }

    private async Task<DeployedConsortium> ProposeAsync(ulong seed, params string[] settings)
    {
        var study = Draft(new RandomConsortium(seed) { Sizes = [70, 55, 40, 24], HasBags = false, HasOddHospitals = false });
        var consortium = new DeployedConsortium(study.File, Folder)
        {
            Hospitals = ["h0", "h1", "h2", "h3"],
            Processes = [],
            Set = ["seeds=[1, 2]", "reporting.bootstrap=20", .. settings],
        };
        await consortium.ProposeAsync();

        // The secret decides the sizes of the sets under noise.
        await consortium.FixSecretsAsync();
        return consortium;
    }

    private async Task<Dictionary<string, string>> ApproveAsync(DeployedConsortium consortium)
    {
        var signed = new Dictionary<string, string>();
        foreach (var site in consortium.Hospitals)
        {
            await DeployedConsortium.DoAsync("site", "cohort", "add", consortium.PlaceOf(site), "all", "--map",
                PathOf("small", $"{site}.map.yaml"), "--data", Folder);
            signed[site] = await consortium.ReadAndApproveAsync(site, "small", "Dr " + site);
        }

        return signed;
    }
}
