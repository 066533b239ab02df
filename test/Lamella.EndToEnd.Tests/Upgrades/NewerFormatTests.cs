namespace Lamella.EndToEnd.Tests;

/// <summary>A file in a newer format is refused with the advice to upgrade, and stays as it is.</summary>
public sealed class NewerFormatTests : IDisposable
{
    private const string Newer = "\"formatVersion\": 2, \"unknown\": 0,";

    private readonly ReleaseFolders folders = new("e4f5d29d");

    [Theory]
    [InlineData("simulated/lamella-run.json", "{", "{" + Newer)]
    [InlineData("simulated/results.json", "{", "{" + Newer)]
    [InlineData("finished.yaml", "study:", "formatVersion: 2\nunknown: 0\nstudy:")]
    [InlineData("finished/north.map.yaml", "tables:", "formatVersion: 2\nunknown: 0\ntables:")]
    public Task A_simulation_refuses(string file, string old, string text) => RefusesAsync($"drafted/{file}", old, text,
        ["simulate", PathOfDraft("finished.yaml"), "--data", PathOfDraft(""), "--out", PathOfDraft("simulated")]);

    [Fact]
    public Task A_simulation_that_is_not_finished_refuses_a_newer_arm()
    {
        File.Delete(PathOfDraft("simulated/results.json"));
        return A_simulation_refuses("simulated/state/arms/federated-*.json", "\"version\":2", "\"version\":3");
    }

    [Fact]
    public Task A_prediction_refuses() => RefusesAsync("store/bags/*.h5", "feature-bag-1", "feature-bag-2",
        ["predict", folders.PathOf("simulated"), "--bags", folders.PathOf("store"), "--out", folders.PathOf("out")]);

    [Theory]
    [InlineData("store/contract.json", "\"lamella-extraction-1\"", "\"lamella-extraction-2\", \"unknown\": 0")]
    [InlineData("store/bags/*.h5", "feature-bag-1", "feature-bag-2")]
    public Task An_extraction_refuses(string file, string old, string text) => RefusesAsync(file, old, text, folders.Extraction);

    [Theory]
    [InlineData("fetched/ledger.txt", "lamella-ledger 1", "lamella-ledger 2", "ledger verify", "fetched/ledger.txt")]
    [InlineData("fetched/passport/passport.json", "{", "{" + Newer, "passport check", "fetched")]
    [InlineData("hub/coordinator.json", "{", "{" + Newer, "coordinator run", "hub")]
    public Task A_verb_refuses(string file, string old, string text, string verb, string argument) =>
        RefusesAsync(file, old, text, [.. verb.Split(' '), folders.PathOf(argument)]);

    [Fact]
    public Task A_report_is_not_written_over_newer_results() => RefusesAsync("drafted/reported/results.json", "{", "{" + Newer,
        ["ledger", "report", PathOfDraft("reported/ledger.txt"), "--study", "finished", "--out", PathOfDraft("reported")]);

    [Fact]
    public void The_files_of_a_site_are_neither_read_nor_replaced()
    {
        var site = new SiteFolder(PathOfDraft("north"));
        var cohort = Assert.Single(new CohortStore(site).List());
        var job = new JobFolder(Directory.GetDirectories(site.Jobs)[0]);
        var spec = job.ReadJob();
        new SiteSettings().Write(site.Settings);
        string[] files = [site.Settings, site.EgressLog, "drafted/north/cohorts/all.json", Path.Combine(job.InFolder, "job.json")];
        foreach (var file in files)
            Change(file, "{", "{" + Newer);
        Change(site.Policy, "studies:", "formatVersion: 2\nunknown: 0\nstudies:");
        var before = folders.HashFiles("drafted", "north");

        Action[] uses =
        [
            () => SiteSettings.Read(site.Settings), () => new SiteSettings().Write(site.Settings),
            () => new CohortStore(site).List(), () => new CohortStore(site).Save(cohort),
            () => job.WriteJob(spec, ImmutableDictionary<string, string>.Empty), () => PolicyReader.ReadOrThrow(site.Policy),
            () => new EgressLog(site.EgressLog, TimeProvider.System).Dispose(),
        ];

        Assert.All(uses, use => Assert.ThrowsCode(ErrorCodes.FormatTooNew, use));
        Assert.Equal(before, folders.HashFiles("drafted", "north"));
    }

    [Fact]
    public void Version_1_may_be_stated_and_changes_no_hash()
    {
        var (protocol, settings) = (PathOfDraft("finished.yaml"), folders.PathOf("site.json"));
        var hash = ProtocolEncoding.Hash(ProtocolReader.ReadOrThrow(protocol));
        Change(protocol, "study:", "formatVersion: 1\nstudy:");
        File.WriteAllText(settings, """{"formatVersion": 1, "proxy": "http://127.0.0.1:3128",}""");

        Assert.Equal(hash, ProtocolEncoding.Hash(ProtocolReader.ReadOrThrow(protocol)));
        Assert.Equal("http://127.0.0.1:3128", SiteSettings.Read(settings).Proxy);
    }

    public void Dispose() => folders.Dispose();

    private string PathOfDraft(string file) => folders.PathOf("drafted", file);

    private async Task RefusesAsync(string pattern, string old, string text, string[] command)
    {
        var file = Change(pattern, old, text);
        var before = File.ReadAllBytes(file);

        var (exit, _, errors) = await LamellaCommand.RunAsync(command);

        Assert.Contains(ErrorCodes.FormatTooNew, errors);
        Assert.Contains("Upgrade Lamella", errors);
        Assert.Equal(1, exit);
        Assert.Equal(before, File.ReadAllBytes(file));
    }

    /// <summary>Replaces the first occurrence of a text in the first file that matches.</summary>
    private string Change(string pattern, string old, string text)
    {
        var file = Directory.GetFiles(folders.PathOf(Path.GetDirectoryName(pattern)!), Path.GetFileName(pattern)).Order().First();
        var content = File.ReadAllBytes(file);
        var at = content.AsSpan().IndexOf(Encoding.UTF8.GetBytes(old));
        File.WriteAllBytes(file, [.. content[..at], .. Encoding.UTF8.GetBytes(text), .. content[(at + old.Length)..]]);
        return file;
    }
}
