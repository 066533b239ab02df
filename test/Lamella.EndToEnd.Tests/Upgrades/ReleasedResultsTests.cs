namespace Lamella.EndToEnd.Tests;

/// <summary>The finished studies of every release are read as they are, and a new report keeps theirs.</summary>
public sealed class ReleasedResultsTests
{
    private static readonly string[] Report = ["report.html", "results.json", "comparisons.json"];

    [Theory]
    [MemberData(nameof(ReleaseFolders.All), MemberType = typeof(ReleaseFolders))]
    public async Task Compare_reads_results_and_protocols_and_changes_nothing(string release)
    {
        using var folders = new ReleaseFolders(release);
        var before = folders.HashFiles();

        var output = await DeployedConsortium.DoAsync("compare", folders.PathOf("simulated"), folders.PathOf("fetched"));

        Assert.Contains("training.rounds: 2 | 16", output);
        Assert.Empty(before.Except(folders.HashFiles()));
    }

    [Theory]
    [MemberData(nameof(ReleaseFolders.All), MemberType = typeof(ReleaseFolders))]
    [Trait("Tier", "long")]
    public async Task Explain_shows_the_models_of_a_simulation_and_changes_nothing(string release)
    {
        using var folders = new ReleaseFolders(release);
        var before = folders.HashFiles("simulated");
        foreach (var site in ReleaseFolders.Sites)
        {
            foreach (var file in folders.HashFiles("store").Keys.Select(name => Path.Combine("store", name)).Append(site + ".csv"))
                Copy(folders.PathOf(file), folders.PathOf("data", site, file));
            Copy(folders.PathOf("tiles", site + ".map.yaml"), folders.PathOf("data", site, "map.yaml"));
        }

        await DeployedConsortium.DoAsync("explain", folders.PathOf("simulated"), "--data", folders.PathOf("data"), "--site", "north",
            "--out", folders.PathOf("page"), LamellaCommand.Unconfined);

        Assert.True(File.Exists(folders.PathOf("page", "index.html")));
        Assert.Empty(before.Except(folders.HashFiles("simulated")));
    }

    [Theory]
    [MemberData(nameof(ReleaseFolders.All), MemberType = typeof(ReleaseFolders))]
    public async Task Repeating_a_simulation_adds_the_model_and_loses_no_file(string release)
    {
        using var folders = new ReleaseFolders(release);
        var before = folders.HashFiles("simulated").Where(file => !file.Key.StartsWith("state", StringComparison.Ordinal)).ToList();

        await DeployedConsortium.DoAsync(folders.Simulation);

        var after = folders.HashFiles("simulated");
        Assert.All(before, file => Assert.Contains(after, now => now.Value == file.Value && now.Key.EndsWith(file.Key)));
        var passport = PassportFolder.Open(ResultsPassport.Find(folders.PathOf("simulated"))).Passport;
        Assert.Equal(passport.Files.ContainsKey(StartSpec.ScalingName), passport.TrainedSha256 is not null);
        Assert.Contains("Nothing was changed", await DeployedConsortium.DoAsync(folders.Simulation));
        Assert.Equal(after, folders.HashFiles("simulated"));
    }

    [Fact]
    public void The_exact_sums_of_fetched_results_are_found_in_their_passport()
    {
        using var folders = new ReleaseFolders(ReleaseFolders.Second);
        var (results, protocol) = (folders.PathOf("fetched"), ResultsProtocol.Read(folders.PathOf("fetched")));

        Assert.Equal(PassportFolder.Open(ResultsPassport.Find(results)).ReadTotals(protocol)!.Sum,
            ResultsModels.ReadTotals(results, protocol)!.Sum);
    }

    [Fact]
    [Trait("Tier", "long")]
    public async Task Fetching_again_replaces_a_passport_with_exact_sums()
    {
        using var folders = new ReleaseFolders(ReleaseFolders.Second);
        await using var federation = folders.Install();
        Assert.Contains("has exact sums", await DeployedConsortium.DoAsync("passport", "check", folders.PathOf("fetched")));

        await federation.StartAsync();
        await federation.FinishAsync("tables", "fetched");

        Assert.DoesNotContain("exact sums", await DeployedConsortium.DoAsync("passport", "check", folders.PathOf("fetched")));
    }

    [Fact]
    public async Task Simulating_again_replaces_a_passport_with_exact_sums()
    {
        using var folders = new ReleaseFolders(ReleaseFolders.Second);
        foreach (var map in ReleaseFolders.Sites.Select(site => site + ".map.yaml"))
            Copy(folders.PathOf(map), folders.PathOf("tables", map));
        string[] simulate = ["simulate", folders.PathOf("tables.yaml"), "--data", folders.PathOf(), "--out", folders.PathOf("out"),
            "--set", "training.rounds=1"];
        await DeployedConsortium.DoAsync(simulate);
        Directory.Delete(folders.PathOf("out", "passport"), recursive: true);
        Directory.Move(folders.PathOf("fetched", "passport"), folders.PathOf("out", "passport"));

        Assert.Contains("has exact sums", await DeployedConsortium.DoAsync(simulate));

        Assert.NotNull(PassportFolder.Open(folders.PathOf("out", "passport")).Passport.TrainedSha256);
        Assert.Contains("Nothing was changed", await DeployedConsortium.DoAsync(simulate));
    }

    [Fact]
    public void The_onnx_file_of_a_released_passport_is_recognised()
    {
        using var folders = new ReleaseFolders("a509da34");

        Assert.True(PassportFolder.Open(folders.PathOf("fetched", StudyDownload.Passport)).HasOwnOnnx());
    }

    [Fact]
    public async Task Own_models_that_are_trained_again_stay_with_the_earlier_report()
    {
        using var folders = new ReleaseFolders("a509da34");
        string[] simulate = ["simulate", folders.PathOf("tables.yaml"), "--data", folders.PathOf(), "--out", folders.PathOf("out"),
            "--set", "inputs.smallestGroup=10", "training.rounds=1"];
        foreach (var map in ReleaseFolders.Sites.Select(site => site + ".map.yaml"))
            Copy(folders.PathOf(map), folders.PathOf("tables", map));
        await DeployedConsortium.DoAsync(simulate);
        var record = folders.PathOf("out", "state", "arms", "local-north-seed1.json");
        File.WriteAllText(record, File.ReadAllText(record).Replace("\"version\":2", "\"version\":1"));
        Directory.Delete(folders.PathOf("out", "passport"), recursive: true);
        var before = folders.HashFiles("out");

        await DeployedConsortium.DoAsync(simulate);

        var kept = folders.HashFiles(Assert.Single(Directory.GetDirectories(folders.PathOf("out", "earlier"))));
        Assert.Contains(Path.Combine("models", "local-north-seed1.safetensors"), kept.Keys);
        Assert.Contains(Path.Combine("predictions", "local-north-seed1.csv"), kept.Keys);
        Assert.Empty(kept.Except(before));
    }

    [Fact]
    public async Task Results_without_maps_name_the_command_that_adds_them()
    {
        using var folders = new ReleaseFolders("dfc39075");
        Study Load() => Study.LoadResults(folders.PathOf("simulated"), folders.PathOf());

        Assert.Contains("Repeat 'simulate'", Assert.ThrowsCode(ErrorCodes.FileMissing, Load).Remedy);
        await DeployedConsortium.DoAsync(folders.Simulation);

        Assert.Equal(2, Load().Sites.Count);
    }

    [Fact]
    public async Task A_corrected_report_of_hospitals_keeps_the_earlier_one()
    {
        using var folders = new ReleaseFolders("dfc39075");
        var before = folders.HashFiles("fetched");

        await DeployedConsortium.DoAsync("ledger", "report", folders.PathOf("fetched", "ledger.txt"), "--study", "tables",
            "--out", folders.PathOf("fetched"));

        var kept = folders.HashFiles(Assert.Single(Directory.GetDirectories(folders.PathOf("fetched", "earlier"))));
        Assert.All(Report, name => Assert.Equal(before[name], kept[name]));
        Assert.NotEqual(before["report.html"], folders.HashFiles("fetched")["report.html"]);
    }

    private static void Copy(string file, string to)
    {
        Directory.CreateDirectory(Path.GetDirectoryName(to)!);
        File.Copy(file, to);
    }
}
