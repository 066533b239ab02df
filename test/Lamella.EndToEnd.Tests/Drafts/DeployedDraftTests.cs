namespace Lamella.EndToEnd.Tests;

[Trait("Tier", "long")]
public sealed class DeployedDraftTests : DraftTests
{
    [Fact(Explicit = true)]
    public async Task A_study_runs_between_processes_under_the_starting_policy_and_so_does_another_on_the_same_slides()
    {
        var study = Draft(WithSlides(4, 120, 100));
        await using var consortium = new DeployedConsortium(study.File, Folder)
        {
            Hospitals = ["h0", "h1"],
            Set = ["training.rounds=4", "models.network.training.rounds=4", "reporting.bootstrap=20"],
        };
        await consortium.ProposeAsync();
        await ApproveAsync("small");

        var models = await consortium.FetchAsync();
        var simulated = await consortium.SimulateAsync(policy: "starting");

        Assert.NotEmpty(simulated);
        Assert.All(simulated, model => Assert.Equal(model.Value, models[model.Key]));
        consortium.AssertSameFigures();
        var (here, there) = (StudyFiles.Read(consortium.PathOf("simulated"))!, StudyFiles.Read(consortium.PathOf("fetched"))!);
        Assert.Equal(here.Findings.AllFigures.Model, there.Findings.AllFigures.Model);
        using var ledger = LedgerSource.Open(consortium.PathOf("fetched", StudyDownload.Ledger));
        var state = ledger.Aggregate(FederationState.Empty, (before, entry) => before.Apply(entry));
        Assert.Equal(there.Findings.AllFigures.Model, StudyModels.FindPrimary(state, state.Studies.Values.Single()));
        Assert.Equal("network", PassportFolder.Open(consortium.PathOf("fetched", "by-model", "network", "passport")).Passport.Strategy);

        // Fewer patients and another head: the stored sums serve again.
        var register = new SiteFolder(consortium.PlaceOf("h0")).Releases;
        var released = File.ReadAllText(register);
        File.WriteAllLines(PathOf("patients.csv"), File.ReadAllLines(PathOf("patients.csv")).Where((_, line) => line % 9 != 1));
        var second = Create(name: "second");
        second.Draft("--table", PathOf("patients.csv"), "--site", "hospital", "--bags", PathOf("bags"), "--head", "linear");
        string[] propose = ["study", "propose", second.File, "--at", consortium.Coordinator, "--purpose", "more", "--by", "test", "--set",
            "split={kind: seeded, testShare: 0.3}", "seeds=[1]", "training.rounds=2",
            "inputs.bags.pool=~", "inputs.fusion=late", "model.head=deepmil", "strategies=[{kind: fedavg}]"];

        AssertPasses(second.Run(propose));
        await ApproveAsync("second");
        await DeployedConsortium.DoAsync("study", "watch", "second", "--at", consortium.Coordinator);
        Assert.Equal(released, File.ReadAllText(register));

        // Exact sums leave once. Others are refused at the review, with the drafts' setting as the remedy.
        AssertPasses(second.Run([.. propose, "study=once", "inputs.bags.standardise=federated"]));
        await ApproveAsync("once");
        await DeployedConsortium.DoAsync("study", "watch", "once", "--at", consortium.Coordinator);
        File.WriteAllLines(PathOf("patients.csv"), File.ReadAllLines(PathOf("patients.csv")).Where((_, line) => line % 9 != 1));
        AssertPasses(second.Run([.. propose, "study=exact", "inputs.bags.standardise=federated"]));
        var refusal = await Assert.ThrowsAsync<InvalidOperationException>(() => ApproveAsync("exact"));
        Assert.Contains("'standardise: noisy' in inputs.bags", refusal.Message);

        async Task ApproveAsync(string name)
        {
            foreach (var site in consortium.Hospitals)
            {
                await consortium.HearOfStudyAsync(site, name);
                AssertPasses(study.Run("site", "cohort", "add", consortium.PlaceOf(site), "all", "--map",
                    PathOf("small", $"{site}.map.yaml"),
                    "--data", Folder));
                await consortium.ReadAndApproveAsync(site, name, "Dr " + site);
            }
        }
    }

    [Fact]
    public async Task Kills_during_the_analyses_change_no_total_and_the_ledger_rebuilds_the_tables()
    {
        var study = Draft(new RandomConsortium(2) { Sizes = [150, 120, 100], HasOddHospitals = false });
        await using var consortium = new DeployedConsortium(study.File, Folder)
        {
            Hospitals = ["h0", "h1", "h2"],
            Processes = ["hub", "h0"]
        };
        await consortium.ProposeAsync();
        foreach (var site in consortium.Hospitals)
        {
            await consortium.HearOfStudyAsync(site);
            AssertPasses(study.Run("site", "cohort", "add", consortium.PlaceOf(site), "all", "--map", PathOf("small", $"{site}.map.yaml"),
                "--data", Folder));
            await consortium.ReadAndApproveAsync(site, "small", "Dr " + site);
        }

        var (log, trained) = (new SiteFolder(consortium.PlaceOf("h0")).EgressLog, ProtocolReader.ReadOrThrow(study.File).Training.Rounds);
        await Eventually.HoldsAsync(() => HasReached(tallyRound: 3));
        await consortium.KillSiteAsync("h0");
        await consortium.StartSiteAsync("h0");
        await Eventually.HoldsAsync(() => HasReached(tallyRound: 5));
        await consortium.KillCoordinatorAsync();
        await consortium.StartCoordinatorAsync();
        await consortium.FetchAsync();

        await consortium.SimulateAsync(policy: "starting");
        await DeployedConsortium.DoAsync("ledger", "report", consortium.PathOf("fetched", StudyDownload.Ledger), "--study", "small",
            "--out", consortium.PathOf("rebuilt"));
        Assert.Contains("The study included 370 patients", File.ReadAllText(consortium.PathOf("fetched", ReportWriter.FileName)));
        await consortium.EndSitesAsync();
        var sent = EgressLog.Read(EgressLog.OpenText(log)).Where(r => r.Kind == "update").ToList();
        Assert.All(Enumerable.Range(trained + 1, 7), round =>
            Assert.Single(sent.Where(r => r.About.EndsWith($" round {round}", StringComparison.Ordinal)).DistinctBy(r => r.Sha256)));
        foreach (var table in (string[])["totals.csv", "effects.csv", "survival.csv", "log-rank.csv", "figures/survival.svg"])
        {
            Assert.All((string[])["simulated", "rebuilt"], other =>
                Assert.Equal(File.ReadAllText(consortium.PathOf("fetched", table)), File.ReadAllText(consortium.PathOf(other, table))));
        }

        bool HasReached(int tallyRound)
        {
            using var lines = EgressLog.OpenText(log);
            return lines.ReadToEnd().Contains($" round {trained + tallyRound}\"");
        }
    }
}
