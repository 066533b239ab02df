namespace Lamella.EndToEnd.Tests;

/// <summary>A pilot of 0.5.0 keeps its study. Its dictionary has an unused column, and the code of one excluded patient.</summary>
public sealed class ReleasedPilotTests : IDisposable
{
    private readonly ReleaseFolders folders = new("d378ffa2");

    private string Protocol => PathOf("pilot", "study.yaml");

    private string[] Pilot => ["pilot", PathOf("slides"), PathOf("patients.csv"), "--outcome", "response", "--include", "consent=yes",
        "--yes", "--out", PathOf("pilot"), LamellaCommand.Unconfined];

    [Fact]
    public async Task The_check_names_the_codes_that_the_protocol_gives_away()
    {
        var output = await DeployedConsortium.DoAsync("study", "check", Protocol, "--data", PathOf());

        Assert.Contains("have [porphyria] in 'history'", output);
        Assert.Contains("does not use 'cause_of_death', but protocol and passport quote its codes [accident]", output);
        Assert.Matches("is not anonymous.*\n.*trial attack", output);
    }

    [Fact]
    [Trait("Tier", "long")]
    public async Task Repeating_it_keeps_its_protocol_and_models_and_its_advice_gives_a_note_on_sharing()
    {
        var hash = Study.Load(Protocol, PathOf()).ProtocolSha256;
        var models = folders.HashFiles("piloted", "pilot", "results", "models");

        var output = await DeployedConsortium.DoAsync(Pilot);

        // Its slides have moved, and count once.
        Assert.DoesNotMatch("46 slides|not extracted yet", output);
        Assert.Contains("[porphyria]", output);
        Assert.Contains("is not anonymous", output);
        Assert.Equal(hash, Study.Load(Protocol, PathOf()).ProtocolSha256);
        Assert.Empty(models.Except(folders.HashFiles("piloted", "pilot", "results", "models")));
        Assert.False(Directory.Exists(PathOf("pilot", "earlier")));

        var findings = PathOf("pilot", "results", "findings.json");
        Assert.Contains($"delete {findings} and repeat", output);
        File.Delete(findings);
        Assert.Contains("Who may have each file", await DeployedConsortium.DoAsync(Pilot));
        Assert.False(Directory.Exists(PathOf("pilot", "earlier")));
    }

    [Fact]
    [Trait("Tier", "long")]
    public async Task It_takes_a_further_outcome_and_a_cohort_and_keeps_its_models()
    {
        var models = folders.HashFiles("piloted", "pilot", "results", "models");
        var lines = await File.ReadAllLinesAsync(PathOf("patients.csv"));
        var rows = lines.Select((line, place) => $"{line},{(place == 0 ? "relapse" : place % 3 == 0 ? "yes" : "no")}");
        await File.WriteAllLinesAsync(PathOf("relapses.csv"), rows);

        var further = await DeployedConsortium.DoAsync("pilot", PathOf("slides"), PathOf("relapses.csv"), "--outcome", "relapse",
            "--include", "consent=yes", "--yes", "--out", PathOf("pilot"), LamellaCommand.Unconfined);
        var (_, output, errors) = await LamellaCommand.RunAsync("validate", PathOf("pilot"), "--slides", PathOf("slides"),
            "--table", PathOf("patients.csv"), "--match", "history:porphyria=none", "--yes", LamellaCommand.Unconfined);

        Assert.Matches("(?s)Slides encoded: 0;.*has run 2 studies", further);
        Assert.Contains("trained on 23 patients, who are not tested", output + errors);
        Assert.Empty(models.Except(folders.HashFiles("piloted", "pilot", "results", "models")));
        Assert.False(Directory.Exists(PathOf("pilot", "earlier")));
    }

    [Fact(Explicit = true)]
    public async Task Drafted_again_it_quotes_neither_and_still_predicts_for_the_whole_table()
    {
        await DeployedConsortium.DoAsync([.. Pilot, "--force"]);

        var passport = PathOf("pilot", "results", "passport");
        var shared = Directory.GetFiles(passport).Append(PathOf("pilot", "results", "report.html")).Select(File.ReadAllText);
        Assert.All(shared, text => Assert.DoesNotMatch("porphyria|cause_of_death", text));
        await DeployedConsortium.DoAsync("predict", passport, "--slides", PathOf("slides"), "--table", PathOf("patients.csv"),
            "--out", PathOf("predicted"), LamellaCommand.Unconfined);
    }

    [Fact(Explicit = true)]
    public async Task With_a_store_of_another_contract_the_printed_commands_make_one_that_fits()
    {
        var store = PathOf("pilot", "store");
        Directory.Delete(store, recursive: true);
        await TypeAsync("encoder contract builtin --tile-size 32 --max-tiles 4 --out other.json");
        await TypeAsync($"slides extract slides --table patients.csv --contract other.json --out {store} {LamellaCommand.Unconfined}");

        var (_, _, errors) = await LamellaCommand.RunAsync("simulate", Protocol, "--data", PathOf(), "--out", PathOf("again"),
            "--set", "primary=network");
        var (_, check, _) = await LamellaCommand.RunAsync("study", "check", Protocol, "--data", PathOf());

        var commands = errors.Split("./lamella ")[1..].Select(text => text.Split('\n')[0]).ToList();
        Assert.Contains(commands[0], check);
        Directory.Delete(store, recursive: true);
        await TypeAsync(commands[0]);
        await TypeAsync(commands[1].Replace("SLIDES --out NEW", $"slides --out {store} {LamellaCommand.Unconfined}"));
        await DeployedConsortium.DoAsync("study", "check", Protocol, "--data", PathOf());
    }

    public void Dispose() => folders.Dispose();

    private string PathOf(params string[] parts) => folders.PathOf(["piloted", .. parts]);

    private async Task TypeAsync(string command)
    {
        var (exit, _, errors) = await LamellaProcess.RunAsAsync(["env", "-C", PathOf()], command.Split(' '));
        Assert.True(exit == 0, $"{command}: {errors}");
    }
}
