namespace Lamella.EndToEnd.Tests;

/// <summary>
/// A study as a consortium sets itself up: a coordinator and the sites, by the verbs of the real program.
/// </summary>
/// <param name="study">Protocol of the study.</param>
/// <param name="data">A folder per site with its map.</param>
internal sealed class DeployedConsortium(string study, string data) : IAsyncDisposable
{
    public static readonly TimeSpan Longest = Eventually.Longest;

    private readonly TemporaryFolder folder = new();
    private readonly SortedDictionary<string, LamellaProcess> sites = new(StringComparer.Ordinal);
    private readonly OrderedDictionary<string, IAsyncDisposable> hosts = [];
    private LamellaProcess? coordinator;

    /// <summary>
    /// The places that are processes of their own, each a site or <c>hub</c>; null: all. The others run in the test's process with their
    /// workers, on the same verbs, sockets and TLS, since a new process spends most of its time compiling.
    /// </summary>
    public string[]? Processes { get; init; }

    /// <summary>Whether the hospitals record the consortium's agreement when they join.</summary>
    public bool HasAgreement { get; init; } = true;

    /// <summary>Where the coordinator listens.</summary>
    public string Listen { get; init; } = $"127.0.0.1:{Ports.FindFree()}";

    /// <summary>Address to which sites connect; null: the coordinator's own.</summary>
    public string? Address { get; init; }

    /// <summary>Changes to the study.</summary>
    public string[] Set { get; init; } = [];

    /// <summary>What starts a program in a place, which is a site or <c>hub</c>; empty for nothing.</summary>
    public Func<string, string[]> Through { get; init; } = _ => [];

    /// <summary>The coordinator's folder; left out: one of its own.</summary>
    public string Coordinator { get => field ?? folder.File("hub"); init; }

    /// <summary>Told when a site has joined, before it is started.</summary>
    public Action<string> Joined { get; init; } = _ => { };

    /// <summary>Told when a site has approved, before it is asked to do anything.</summary>
    public Action<string> Approved { get; init; } = _ => { };

    /// <summary>Told of every entry of a coordinator in the test's process, before any site is.</summary>
    public Action<LedgerEvent> OnEvent { get; set; } = _ => { };

    public static IEnumerable<string> Sites => ["north", "south", "west"];

    /// <summary>Name of the study.</summary>
    public string Name { get; init; } = "small";

    /// <summary>Who takes part.</summary>
    public IEnumerable<string> Hospitals { get; init; } = Sites;

    public string PlaceOf(string site) => folder.File(site);

    public string PathOf(params string[] parts) => folder.File(parts);

    /// <summary>Coordinator and sites, joined and running; the study proposed and approved.</summary>
    public async Task BeginAsync()
    {
        await ProposeAsync();
        foreach (var site in Hospitals)
        {
            await ApproveAsync(site);
            Approved(site);
        }
    }

    /// <summary>Coordinator and sites, joined and running.</summary>
    public async Task StartAsync()
    {
        await DoAsync("coordinator", "init", Coordinator, "--federation", "test", "--address", Address ?? Listen, "--listen", Listen);
        await StartCoordinatorAsync();
        foreach (var site in Hospitals)
            await JoinAsync(site);
    }

    /// <summary>Coordinator and sites, joined and running; the study proposed.</summary>
    public async Task ProposeAsync()
    {
        await StartAsync();
        await DoAsync(["study", "propose", study, "--at", Coordinator, "--purpose", "a test", "--by", "test",
            .. Set.SelectMany(s => new[] { "--set", s })]);
    }

    /// <summary>Gives each site the same secret for the proposed study in every run, and thus the same folds and noise.</summary>
    public async Task FixSecretsAsync()
    {
        var hash = (await StatusAsync()).GetProperty("study").GetString()!;
        foreach (var site in Hospitals)
        {
            await HearOfStudyAsync(site);
            var secret = SHA256.HashData(Encoding.UTF8.GetBytes(site));
            DurableFile.Replace(StudySecrets.FileOf(new SiteFolder(PlaceOf(site)).Studies, hash), file => file.Write(secret));
        }
    }

    /// <summary>Invites, joins, admits and starts a site.</summary>
    public async Task JoinAsync(string site, string verb = "join")
    {
        var code = folder.File(site + ".code");
        await File.WriteAllTextAsync(code, (await DoAsync("coordinator", "invite", Coordinator, site, "--replace")).Split('\n')[0]);
        var joined = await DoAtAsync(site, "site", verb, PlaceOf(site), "--code-file", code);
        var words = joined.Split('\n').First(line => line.StartsWith("  ", StringComparison.Ordinal)).Trim();
        await DoAsync(["coordinator", "admit", Coordinator, site, .. words.Split(' ')]);
        if (HasAgreement)
            await DoAtAsync(site, "site", "policy", PlaceOf(site), "--agreement", "Made-up agreement");
        Joined(site);
        await StartSiteAsync(site);
    }

    /// <summary>Until a site has heard of the study.</summary>
    public Task HearOfStudyAsync(string site, string? study = null) =>
        Eventually.HoldsAsync(async () => (await DoAtAsync(site, "site", "status", PlaceOf(site))).Contains(study ?? Name));

    /// <summary>Until the coordinator says something.</summary>
    public Task HearAsync(string text) => coordinator!.HearAsync(text);

    public async Task StartCoordinatorAsync()
    {
        if (Processes?.Contains("hub") is false)
        {
            hosts.Add("hub", await RunningCoordinator.StartAsync(CoordinatorFolder.Open(Coordinator), hear: (e, _) => OnEvent(e)));
            return;
        }

        coordinator?.Dispose();
        coordinator = LamellaProcess.StartAs(Through("hub"), ["coordinator", "run", Coordinator]);
        await coordinator.HearAsync("listens on");
    }

    public async Task StartSiteAsync(string site)
    {
        if (Processes?.Contains(site) is false)
        {
            var program = await SiteProgram.StartAsync(new SiteFolder(PlaceOf(site)), TimeProvider.System, new InProcessExecutor());
            hosts.Add(site, program);
            await Eventually.HoldsAsync(() => program.Host.IsConnected);
            return;
        }

        if (sites.Remove(site, out var before))
            before.Dispose();
        sites[site] = LamellaProcess.StartAs(Through(site), ["site", "run", PlaceOf(site)]);
        await sites[site].HearAsync("Connected to the coordinator");
    }

    public int ProcessOf(string site) => sites[site].Id;

    public Task KillCoordinatorAsync() => coordinator!.KillAsync();

    public Task KillSiteAsync(string site) => sites[site].KillAsync();

    /// <summary>Ends the sites in order, so that they say no more.</summary>
    public async Task EndSitesAsync()
    {
        foreach (var site in sites.Values)
            Assert.Equal(0, await site.EndAsync());
        foreach (var site in hosts.Keys.Where(place => place != "hub").ToList())
            await StopSiteAsync(site);
    }

    /// <summary>Stops a site that runs in the test's process.</summary>
    public ValueTask StopSiteAsync(string site)
    {
        hosts.Remove(site, out var host);
        return host!.DisposeAsync();
    }

    /// <summary>The study as <c>study status --json</c> tells it.</summary>
    public async Task<JsonElement> StatusAsync() =>
        JsonElement.Parse(await DoAsync("study", "status", Name, "--at", Coordinator, "--json"));

    /// <summary>Waits until the study is over, and fetches it.</summary>
    /// <returns>SHA-256 of each federated model's file.</returns>
    public async Task<IReadOnlyDictionary<string, string>> FetchAsync()
    {
        await DoAsync("study", "watch", Name, "--at", Coordinator);
        await DoAsync("study", "fetch", Name, "--at", Coordinator, "--out", folder.File("fetched"));
        return Models(folder.File("fetched"));
    }

    /// <summary>The models of a simulated study with the same changes and the sites' draws, by the same names.</summary>
    /// <param name="other">Other data than the sites'; null: theirs.</param>
    /// <param name="policy">The value of <c>--policy</c>; null for none.</param>
    public async Task<IReadOnlyDictionary<string, string>> SimulateAsync(string? other = null, string? policy = null)
    {
        await DoAsync(["simulate", study, "--data", other ?? data, "--out", folder.File("simulated"), "--draws-of", folder.FullName,
            .. policy is null ? Array.Empty<string>() : ["--policy", policy],
            .. Set.SelectMany(s => new[] { "--set", s })]);
        return Models(folder.File("simulated"));
    }

    /// <summary>Checks that the simulation reports for each hospital what it signed, withheld figures included.</summary>
    public void AssertSameFigures()
    {
        var signed = ReadFigures("fetched");
        var simulated = ReadFigures("simulated");
        Assert.NotEmpty(signed);
        Assert.All(signed, figure =>
        {
            var (own, other) = (figure.Value, simulated[figure.Key]);
            Assert.Equal(other.Withheld, own.Withheld);
            Assert.Equal([other.Value, other.Low, other.High], [own.Value, own.Low, own.High], IsRoundedTo);
        });

        Dictionary<string, MetricResult> ReadFigures(string results) => (
            from run in StudyFiles.Read(folder.File(results))!.Results.Runs
            from metric in run.Metrics
            where ScopeNames.SiteOf(metric.Scope) is not null
            select ($"{run.Arm} {run.Strategy} {run.Seed} {metric.Scope} {metric.Name}", metric)).ToDictionary();

        // A hospital signs four decimals. Masks round the totals that scale its own model, which moves a weight's last bit, so a figure
        // that lies on the border between two roundings can fall to either side.
        static bool IsRoundedTo(double? exact, double? rounded) => exact == rounded || Math.Abs((exact - rounded) ?? 1) <= 0.5e-4 + 1e-6;
    }

    public static Task<string> DoAsync(params string[] arguments) => DoThroughAsync([], arguments);

    /// <summary>Does something in a site's own place.</summary>
    public Task<string> DoAtAsync(string site, params string[] arguments) => DoThroughAsync(Through(site), arguments);

    public async ValueTask DisposeAsync()
    {
        foreach (var host in hosts.Values.Reverse())
            await host.DisposeAsync();
        foreach (var site in sites.Values)
            site.Dispose();
        coordinator?.Dispose();
        folder.Dispose();
    }

    /// <summary>Bytes that a site's egress log says have left.</summary>
    public long LoggedBytes(string site)
    {
        using var lines = EgressLog.OpenText(new SiteFolder(PlaceOf(site)).EgressLog);
        return EgressLog.Read(lines).Sum(r => r.Bytes);
    }

    /// <summary>Lets a site approve a study.</summary>
    public async Task ApproveAsync(string site, string? study = null)
    {
        await HearOfStudyAsync(site, study);
        var own = Path.Combine(data, site);
        OpenPolicy.Write(new SiteFolder(PlaceOf(site)).Policy);
        await DoAtAsync(site, "site", "cohort", "add", PlaceOf(site), "all", "--map", Path.Combine(own, "map.yaml"));
        await ReadAndApproveAsync(site, study ?? Name, "Dr " + site);
    }

    /// <summary>What a data steward does without a terminal: reads the dossier, and approves that.</summary>
    public async Task<string> ReadAndApproveAsync(string site, string named, string by, params string[] options)
    {
        var read = (await DoAtAsync(site, "site", "review", PlaceOf(site), named, "--cohort", "all", "--out",
            folder.File("dossiers", site))).Split('\n')[0];
        return await DoAtAsync(site, ["site", "approve", PlaceOf(site), named, "--cohort", "all", "--by", by, "--role", "data steward",
            "--yes", "--dossier", read, .. options]);
    }

    private static async Task<string> DoThroughAsync(string[] through, string[] arguments)
    {
        var (exit, output, errors) =
            await (through is [] ? LamellaCommand.RunAsync(arguments) : LamellaProcess.RunAsAsync(through, arguments));
        return exit == 0 ? output : throw new InvalidOperationException($"{string.Join(' ', arguments)}: {exit}\n{output}{errors}");
    }

    private static SortedDictionary<string, string> Models(string folder) => new(
        Directory.EnumerateFiles(Path.Combine(folder, "models"), "federated-*.safetensors")
            .ToDictionary(f => Path.GetFileName(f), Sha256), StringComparer.Ordinal);

    private static string Sha256(string file) =>
        Convert.ToHexStringLower(System.Security.Cryptography.SHA256.HashData(File.ReadAllBytes(file)));
}
