namespace Lamella.EndToEnd.Tests;

/// <summary>The finished studies of every release are read as they are.</summary>
public sealed class ReleasedResultsTests
{
    [Theory]
    [MemberData(nameof(ReleaseFolders.WithRetiredResults), MemberType = typeof(ReleaseFolders))]
    public async Task Compare_reads_results_and_protocols_and_changes_nothing(string release)
    {
        using var folders = new ReleaseFolders(release);
        var before = folders.HashFiles();

        var output = await DeployedConsortium.DoAsync("compare", folders.PathOf("simulated"), folders.PathOf("fetched"));

        Assert.Contains("training.rounds: 2 | 16", output);
        Assert.Empty(before.Except(folders.HashFiles()));
    }

    [Theory]
    [MemberData(nameof(ReleaseFolders.WithRetiredResults), MemberType = typeof(ReleaseFolders))]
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

    [Fact]
    public void The_exact_sums_of_fetched_results_are_found_in_their_passport()
    {
        using var folders = new ReleaseFolders(ReleaseFolders.Second);
        var (results, protocol) = (folders.PathOf("fetched"), ResultsProtocol.Read(folders.PathOf("fetched")));

        Assert.Equal(PassportFolder.Open(ResultsPassport.Find(results)).ReadTotals(protocol)!.Sum,
            ResultsModels.ReadTotals(results, protocol)!.Sum);
    }

    [Fact]
    public async Task Reporting_a_retired_study_again_keeps_its_report()
    {
        using var folders = new ReleaseFolders("dfc39075");
        var before = folders.HashFiles("fetched");

        var output = await DeployedConsortium.DoAsync("ledger", "report", folders.PathOf("fetched", "ledger.txt"), "--study", "tables",
            "--out", folders.PathOf("fetched"));

        Assert.Contains("\"status\": \"completed\"", File.ReadAllText(output.Trim()));
        Assert.Empty(before.Except(folders.HashFiles("fetched")));
    }

    private static void Copy(string file, string to)
    {
        Directory.CreateDirectory(Path.GetDirectoryName(to)!);
        File.Copy(file, to);
    }
}
