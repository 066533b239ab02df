namespace Lamella.EndToEnd.Tests;

/// <summary>What the verbs do and say when a hospital moves or comes late, and when a study is cancelled or diverges.</summary>
public sealed class StudyLifeTests : FolderTests
{
    private static readonly string[] Four = ["east", "north", "south", "west"];

    [Fact]
    [Trait("Tier", "long")]
    public async Task An_empty_machine_is_warned_trains_on_and_tests_nobody_whom_the_model_may_have_seen()
    {
        await using var consortium = Create(DeployedConsortium.Sites, "training.rounds=4");
        var west = consortium.PlaceOf("west");
        consortium.OnEvent = e =>
        {
            // Without a policy, the hospital begins no further round.
            if (e is RoundRecorded { Round: 2 })
                File.Delete(new SiteFolder(west).Policy);
        };
        await consortium.BeginAsync();
        await UntilAsync("round 2 of 4", "study", "status", "small", "--at", consortium.Coordinator);
        await consortium.StopSiteAsync("west");
        Directory.Delete(west, recursive: true);

        await consortium.JoinAsync("west");

        await UntilShownAsync("west", "must approve again");
        Assert.Contains("waits for north, south, west to approve again", $"{await consortium.StatusAsync()}");
        var added = await DeployedConsortium.DoAsync("site", "cohort", "add", west, "all", "--map", PathOf("west", "map.yaml"));
        Assert.Contains("withdrawn consent may be included again", added);
        await DeployedConsortium.DoAsync(added.Trim().Split("./lamella ")[^1].Split(' '));
        foreach (var site in DeployedConsortium.Sites)
        {
            await UntilShownAsync(site, "must approve again, because west has joined with a new key");
            await consortium.ApproveAsync(site);
        }

        await consortium.FetchAsync();
        Assert.Equal("completed", (await consortium.StatusAsync()).GetProperty("status").GetString(), ignoreCase: true);
        await UntilShownAsync("west", "sends no further accuracy figures");
        Assert.Equal(["north", "south"], StudyFiles.Read(consortium.PathOf("fetched"))!.Results.Runs.SelectMany(run => run.Metrics)
            .Where(m => m.Value is not null).Select(m => $"{ScopeNames.SiteOf(m.Scope)}").Where(s => s.Length > 0).Distinct().Order());

        Task UntilShownAsync(string site, string pattern) => UntilAsync(pattern, "site", "status", consortium.PlaceOf(site));
    }

    [Fact]
    public async Task Sums_leave_again_only_from_a_folder_that_knows_its_releases_and_withdrawals()
    {
        await using var consortium = Create(["north", "west"], "inputs.standardise=federated");
        await consortium.BeginAsync();
        await consortium.FetchAsync();
        var (west, backup) = (consortium.PlaceOf("west"), consortium.PathOf("backup"));
        await DeployedConsortium.DoAsync("site", "cohort", "exclude", west, "all", "p7", "--by", "Steward");
        await consortium.StopSiteAsync("west");
        Directory.Move(west, backup);
        await consortium.JoinAsync("west");
        await ProposeAsync(consortium, "--set", "study=second", "inputs.standardise=federated");
        await UntilAsync("Study second", "site", "status", west);
        await UntilAsync("west .*had approved it until west got a new key", "study", "status", "small", "--at", consortium.Coordinator);
        Assert.Contains("lacks earlier records", (await LamellaCommand.RunAsync("site", "doctor", west)).Output);
        await DeployedConsortium.DoAsync("site", "confirm-withdrawals", west, "--by", "Steward");

        var refused = await Assert.ThrowsAsync<InvalidOperationException>(() => consortium.ApproveAsync("west", "second"));
        Assert.Contains("this folder does not know whose", refused.Message);

        await consortium.StopSiteAsync("west");
        Directory.Delete(west, recursive: true);
        Directory.Move(backup, west);
        await consortium.JoinAsync("west", "rejoin");
        await UntilAsync("Study second", "site", "status", west);
        Assert.Contains("excludes 1 patient.", await DeployedConsortium.DoAsync("site", "confirm-withdrawals", west, "--by", "Steward"));
        Assert.Contains("takes part", await consortium.ReadAndApproveAsync("west", "second", "Steward"));
    }

    [Fact]
    [Trait("Tier", "long")]
    public async Task A_hospital_that_approves_after_the_masks_were_agreed_is_told_that_it_does_not_train()
    {
        await using var consortium = Create(Four, "quorum.sites=3");
        await consortium.ProposeAsync();
        await consortium.HearOfStudyAsync("east");
        await DeployedConsortium.DoAsync("site", "reject", consortium.PlaceOf("east"), "small", "--by", "Steward", "--reason", "not yet");
        foreach (var site in Four[1..])
            await consortium.ApproveAsync(site);
        await UntilAsync("attempt 1|: completed", "site", "status", consortium.PlaceOf("east"));

        await consortium.ApproveAsync("east");

        const string Late = "has approved, but does not train, because attempt 1 began without it";
        Assert.Contains(Late, await DeployedConsortium.DoAsync("site", "status", consortium.PlaceOf("east")));
        await UntilAsync($"east .*{Late}", "study", "status", "small", "--at", consortium.Coordinator);
    }

    [Fact]
    public async Task A_study_that_has_not_started_counts_its_approvals_and_names_a_machine_that_waits_for_admission()
    {
        await using var consortium = Create(["north", "west"]);
        await consortium.ProposeAsync();
        await consortium.ApproveAsync("north");
        await consortium.StopSiteAsync("west");
        var invited = await DeployedConsortium.DoAsync("coordinator", "invite", consortium.Coordinator, "west", "--replace");
        await File.WriteAllTextAsync(PathOf("code"), invited.Split('\n')[0], TestContext.Current.CancellationToken);

        await DeployedConsortium.DoAsync("site", "join", PathOf("new"), "--code-file", PathOf("code"));

        await UntilAsync("(?s)approved by 1 of 2 hospitals, not started.*west +not connected +has joined, and waits for .* to admit it",
            "study", "status", "small", "--at", consortium.Coordinator);
    }

    [Fact]
    public async Task A_cancelled_study_is_not_proposed_again_and_leaves_its_name_to_its_correction()
    {
        await using var consortium = Create(["west"]);
        await consortium.ProposeAsync();
        await DeployedConsortium.DoAsync("study", "cancel", "small", "--at", consortium.Coordinator, "--by", "test", "--reason", "typo");

        var again = await Assert.ThrowsAsync<InvalidOperationException>(() => ProposeAsync(consortium));
        Assert.Matches("(?s)was cancelled.*--set study=small-2", again.Message);
        Assert.Contains("site approve FOLDER small ", await ProposeAsync(consortium, "--set", "title=Corrected"));
        await consortium.HearOfStudyAsync("west", ": proposed");
        await consortium.ApproveAsync("west");
        Assert.Contains("(cancelled)", (await LamellaCommand.RunAsync("site", "purge", consortium.PlaceOf("west"), "small")).Errors);
        Assert.Matches("site approve FOLDER [0-9a-f]{6,} ", await ProposeAsync(consortium, "--set", "title=Third"));
    }

    [Fact]
    [Trait("Tier", "long")]
    public async Task Training_that_diverges_everywhere_blames_the_learning_rate()
    {
        await using var consortium = Create(DeployedConsortium.Sites, "training.rounds=4",
            "training.optimiser={kind: sgd, learningRate: 1000, weightDecay: 1}");

        await consortium.BeginAsync();

        await UntilAsync("LML6002: Training diverged at [23] of 3 hospitals.*lower training.optimiser.learningRate",
            "study", "status", "small", "--at", consortium.Coordinator);
    }

    private static Task<TimeSpan> UntilAsync(string pattern, params string[] command)
    {
        var last = "";
        return Eventually.HoldsAsync(
            async () => System.Text.RegularExpressions.Regex.IsMatch(last = (await LamellaCommand.RunAsync(command)).Output, pattern),
            otherwise: () => last);
    }

    private Task<string> ProposeAsync(DeployedConsortium consortium, params string[] more) => DeployedConsortium.DoAsync(
        ["study", "propose", PathOf("study.yaml"), "--at", consortium.Coordinator, "--purpose", "a test", "--by", "test", .. more]);

    private DeployedConsortium Create(IEnumerable<string> sites, params string[] settings)
    {
        foreach (var site in sites)
        {
            Directory.CreateDirectory(PathOf(site));
            File.WriteAllText(PathOf(site, "map.yaml"), "tables: [{file: table.csv, patient: id}]");
            File.WriteAllLines(PathOf(site, "table.csv"),
                ["id,age,relapse", .. Enumerable.Range(0, 120).Select(i => $"p{i},{40 + (i * site[0] % 37) + (i % 2 * 9)},{i % 2}")]);
        }

        File.WriteAllText(PathOf("study.yaml"), $$$"""
            study: small
            title: Relapse from age
            seeds: [1]
            sites: [{{{string.Join(", ", sites.Select(site => $"{{id: {site}}}"))}}}]
            dictionary:
              - {name: age, type: number, unit: years, typical: 60, spread: 12, knownAt: diagnosis}
              - {name: relapse, type: code, codes: [0, 1], knownAt: later}
            task: {kind: binary, outcome: relapse, positive: 1}
            inputs: {clinical: all, standardise: declared}
            split: {kind: seeded, testShare: 0.3}
            model: {head: logistic}
            training: {rounds: 2, roundEpochs: 1, batch: 32, optimiser: {learningRate: 0.01}}
            strategies: [{kind: fedavg}]
            reporting: {minimumCell: 5}
            """);
        return new DeployedConsortium(PathOf("study.yaml"), PathOf()) { Processes = [], Hospitals = sites, Set = settings };
    }
}
