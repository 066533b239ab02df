namespace Lamella.EndToEnd.Tests;

/// <summary>Studies in one federation never give two exact totals that differ by a few patients.</summary>
[Trait("Tier", "long")]
public sealed class ExactReleaseTests : DraftTests
{
    private static readonly string[] All = ["h0", "h1", "h2", "h3", "h4"];

    private DeployedConsortium consortium = null!;

    [Fact]
    public async Task Totals_are_withheld_after_a_withdrawal_or_a_small_difference()
    {
        var study = Draft(new RandomConsortium(4) { Sizes = [50, 40, 3, 3, 3], HasOddHospitals = false });
        await using var running = new DeployedConsortium(study.File, Folder) { Hospitals = All, Processes = [] };
        consortium = running;
        await consortium.ProposeAsync();
        Assert.Contains("totals are exact", await ApproveAsync("small", All));
        Assert.Null((await FinishAsync("small")).Objection);

        await ProposeAsync("fewer", "sites=[{id: h0}, {id: h1}, {id: h2}, {id: h3}]", "quorum.sites=4");
        Assert.Contains("difference from those of small could expose", await ApproveAsync("fewer", All[..^1]));
        Assert.Equal(ExactObjection.Difference, (await FinishAsync("fewer")).Objection);

        // The same patients get exact totals again, until one withdraws after the first of them.
        var votes = WithdrawDuringTally();
        await ProposeAsync("again");
        Assert.Contains("exact totals on these patients: small.", await ApproveAsync("again", All));
        Assert.Equal(ExactObjection.Difference, (await FinishAsync("again")).Objection);
        Assert.Equal([true, false], votes);

        await ProposeAsync("later");
        await ApproveAsync("later", All);
        var later = await FinishAsync("later");
        Assert.Equal(ExactObjection.Difference, later.Objection);
        Assert.Null(later.Flow);

        // One changed value counts like a patient, and a lost register like any difference.
        await ProposeAsync("unsigned");
        await consortium.HearOfStudyAsync("h0", "unsigned");
        string[] check = ["site", "check", consortium.PlaceOf("h0"), "unsigned", "--cohort", "all"];
        Assert.Contains("totals are exact", await DeployedConsortium.DoAsync(check));
        var rows = File.ReadAllLines(PathOf("patients.csv"));
        rows[1] = string.Join(',', rows[1].Split(',').Select((cell, column) => column == 2 ? "" : cell));
        File.WriteAllLines(PathOf("patients.csv"), rows);
        Assert.Contains("difference from those of small and again", await DeployedConsortium.DoAsync(check));
        File.Delete(new SiteFolder(consortium.PlaceOf("h0")).Releases);
        Assert.Contains("lost its record", await DeployedConsortium.DoAsync(check));
    }

    [Fact]
    public async Task Only_the_primary_model_has_exact_outcomes_and_a_simulation_has_the_same_totals()
    {
        var study = Draft(WithSlides(4, 40, 30));
        await using var running = new DeployedConsortium(study.File, Folder) { Hospitals = All[..2], Processes = [], Set = ShortNetwork };
        consortium = running;
        await consortium.ProposeAsync();
        await ApproveAsync("small", All[..2]);
        await consortium.FetchAsync();

        // The simulation is interrupted between the regression and the network that is averaged with it.
        using var stop = new CancellationTokenSource();
        var loaded = Study.Load(study.File, Folder, ShortNetwork).WithDrawsOf(consortium.PathOf());
        var options = new SimulationOptions { Output = consortium.PathOf("simulated"), Progress = new StopBeforeNetwork(stop) };
        await Assert.ThrowsAnyAsync<OperationCanceledException>(() => Simulation.Simulation.RunAsync(loaded, options, stop.Token));
        await consortium.SimulateAsync(policy: "starting");

        var state = ReadLedger("fetched");
        var exact = Assert.Single(state.Runs.Values, run => state.StudyOf(run.Run).Plan[run.Run.Strategy].Tally!.All
            .Any(tally => tally.Use == TallyUse.Primary && new TallyTotals(run.Masks!.Tally)[tally.Name].Any(cell => cell != 0)));
        Assert.Equal(exact.Run.Strategy, StudyFiles.Read(consortium.PathOf("fetched"))!.Findings.AllFigures.Model);
        Assert.Equal(exact.Run.Strategy, StudyFiles.Read(consortium.PathOf("simulated"))!.Findings.AllFigures.Model);
        Assert.All(state.Runs.Keys, run => Assert.Equal(ReadTotals("fetched", run), ReadTotals("simulated", run)));

        string ReadTotals(string results, RunId run) =>
            File.ReadAllText(consortium.PathOf(results, StudyFiles.ByModelName, run.Strategy, "totals.csv"));
    }

    [Fact]
    public async Task A_simulation_repeats_a_later_study_with_the_scale_that_the_first_has_released()
    {
        var study = Draft(WithSlides(4, 40, 30));
        string[] settings = [.. ShortNetwork, "inputs.bags.standardise=noisy"];
        await using var running = new DeployedConsortium(study.File, Folder) { Hospitals = All[..2], Processes = [], Set = settings };
        consortium = running;
        await consortium.ProposeAsync();
        await ApproveAsync("small", All[..2]);
        await consortium.FetchAsync();

        // With one patient fewer, exact sums would differ too.
        File.WriteAllLines(PathOf("patients.csv"), File.ReadAllLines(PathOf("patients.csv"))[..^1]);
        await ProposeAsync("later", settings);
        await ApproveAsync("later", All[..2]);
        await DeployedConsortium.DoAsync("study", "watch", "later", "--at", consortium.Coordinator);
        await DeployedConsortium.DoAsync("study", "fetch", "later", "--at", consortium.Coordinator, "--out", PathOf("deployed"));
        Directory.CreateSymbolicLink(PathOf("later"), PathOf("small"));

        await DeployedConsortium.DoAsync(["simulate", study.File, "--data", Folder, "--out", PathOf("repeated"),
            "--draws-of", consortium.PathOf(), "--set", "study=later", .. settings]);

        Assert.All(["regression", "network"], model => Assert.Equal(ReadModel("deployed", model), ReadModel("repeated", model)));

        byte[] ReadModel(string results, string model) => File.ReadAllBytes(
            ResultsModels.FileOf(PathOf(results, StudyFiles.ByModelName, model), ArmNames.Federated, model, seed: 42));
    }

    /// <summary>Lets a patient of h1 withdraw when the first totals after a vote are known.</summary>
    /// <returns>Receives, for each vote from now on, whether it is for exact totals.</returns>
    private List<bool> WithdrawDuringTally()
    {
        var votes = new List<bool>();
        var cohorts = new CohortStore(new SiteFolder(consortium.PlaceOf("h1")));
        consortium.OnEvent = e =>
        {
            if (e is not RoundAggregated { Totals.Tally: { } totals })
                return;
            if (totals.Any(total => total.Name == ExactVote.Name))
                votes.Add(ExactVote.FindObjection(new TallyTotals(totals)) is null);
            else if (cohorts.Require("all") is { Exclusions.IsEmpty: true } cohort)
                cohorts.Save(cohort with { Exclusions = [new CohortExclusion("h1-7", "Dr h1", "withdrew", DateTimeOffset.UnixEpoch)] });
        };
        return votes;
    }

    private Task<string> ProposeAsync(string name, params string[] settings) => DeployedConsortium.DoAsync(["study", "propose",
        PathOf("small.yaml"), "--at", consortium.Coordinator, "--purpose", "more", "--by", "test", "--set", $"study={name}", .. settings]);

    /// <returns>What the first hospital's steward reads.</returns>
    private async Task<string> ApproveAsync(string name, string[] sites)
    {
        var texts = new List<string>();
        foreach (var site in sites)
        {
            await consortium.HearOfStudyAsync(site, name);
            if (name == consortium.Name)
            {
                var map = PathOf(name, $"{site}.map.yaml");
                await DeployedConsortium.DoAsync("site", "cohort", "add", consortium.PlaceOf(site), "all", "--map", map, "--data", Folder);
            }

            texts.Add(await consortium.ReadAndApproveAsync(site, name, "Dr " + site));
        }

        return texts[0];
    }

    private async Task<GroupFindings> FinishAsync(string name)
    {
        await DeployedConsortium.DoAsync("study", "watch", name, "--at", consortium.Coordinator);
        await DeployedConsortium.DoAsync("study", "fetch", name, "--at", consortium.Coordinator, "--out", consortium.PathOf(name));
        var state = ReadLedger(name);
        var study = state.Studies.Values.Single(known => known.Protocol.Study == name);
        return StudyTally.Read(study, state.RunOf(study.Runs[0]))!.Evaluate(study.Protocol)[0].ReadFindings();
    }

    private FederationState ReadLedger(string results)
    {
        using var ledger = LedgerSource.Open(consortium.PathOf(results, StudyDownload.Ledger));
        return ledger.Aggregate(FederationState.Empty, (before, entry) => before.Apply(entry));
    }

    private sealed class StopBeforeNetwork(CancellationTokenSource stop) : ISimulationProgress
    {
        public void WriteNote(string text)
        {
            if (text.StartsWith("Model 3 of 3", StringComparison.Ordinal))
                stop.Cancel();
        }
    }
}
