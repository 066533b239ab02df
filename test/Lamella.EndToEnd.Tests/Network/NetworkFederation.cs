using System.Net;

namespace Lamella.EndToEnd.Tests;

/// <summary>
/// The small federation over real sockets: a coordinator and three sites with mutual TLS on loopback, each on its own folder.
/// </summary>
internal sealed class NetworkFederation : IAsyncDisposable
{
    private static readonly TimeSpan Longest = Eventually.Longest;
    private readonly TemporaryFolder folder = new();
    private readonly SortedDictionary<SiteId, NetworkSite> sites = [];
    private readonly TaskCompletionSource<RunState> ended = new(TaskCreationOptions.RunContinuationsAsynchronously);

    private readonly SmallFederation? own;

    /// <param name="study">The federation whose study it runs; null: one of its own, which it disposes.</param>
    public NetworkFederation(SmallFederation? study = null)
    {
        Study = study ?? (own = new SmallFederation());
        var port = Ports.FindFree();
        Settings = new CoordinatorSettings { Federation = "test", Listen = $"127.0.0.1:{port}", PublicAddress = $"127.0.0.1:{port}" };
    }

    public SmallFederation Study { get; }

    public CoordinatorSettings Settings { get; set; }

    /// <summary>Connection string of the database for the ledger; null: a file.</summary>
    public string? Database
    {
        get => Settings.Database;
        init => Settings = Settings with { Database = value };
    }

    /// <summary>An authority that was made elsewhere; null: one of the coordinator's own.</summary>
    public CertificateAuthority? Authority { get; init; }

    /// <summary>Where the coordinator serves its metrics; null: nowhere.</summary>
    public string? Metrics { get; init; }

    /// <summary>The coordinator's clock.</summary>
    public TimeProvider Time { get; init; } = TimeProvider.System;

    /// <summary>The sites' clock.</summary>
    public TimeProvider SiteTime { get; init; } = TimeProvider.System;

    /// <summary>The versions of the protocol that the coordinator speaks; null: the program's own.</summary>
    public ProgramVersion? CoordinatorVersion { get; set; }

    /// <summary>The hospitals' proxy; null: none.</summary>
    public IWebProxy? Proxy { get; set; }

    /// <summary>Faults of the coordinator that nobody waited for.</summary>
    public IReadOnlyList<string> Broken => Coordinator.Faults;

    public RunningCoordinator Coordinator { get; private set; } = null!;

    /// <summary>Told of every entry of the coordinator's ledger.</summary>
    public Action<LedgerEvent>? OnEvent { get; set; }

    public NetworkSite SiteOf(string site) => sites[new SiteId(site)];

    public SiteHost HostOf(string site) => SiteOf(site).Host;

    public string PathOf(params string[] parts) => folder.File(parts);

    /// <summary>Sites connect to a relay, which connects to the coordinator.</summary>
    public NetworkFederation Behind(ShapedRelay relay)
    {
        relay.Target = IPEndPoint.Parse(Settings.Listen).Port;
        Settings = Settings with { PublicAddress = $"127.0.0.1:{relay.Port}" };
        return this;
    }

    /// <summary>Until the coordinator has the lines of these sites.</summary>
    public Task UntilUpAsync(params string[] names) => Eventually.HoldsAsync(
        () => names.All(n => HostOf(n).IsConnected && Coordinator.Connected.Contains(new SiteId(n))), Longest,
        () => string.Join("; ", names.Select(n => HostOf(n).Disconnection?.Message)));

    public async Task StartCoordinatorAsync()
    {
        var place = folder.File("coordinator");
        var opened = Directory.Exists(place) ? CoordinatorFolder.Open(place) : CoordinatorFolder.Create(place, Settings, Time, Authority);
        Coordinator = await RunningCoordinator.StartAsync(opened, Time, CoordinatorVersion, Hear, Metrics);
    }

    public async Task StopCoordinatorAsync() => await Coordinator.DisposeAsync();

    /// <summary>A site joins with a code and starts.</summary>
    public async Task StartSiteAsync(string name)
    {
        using var identity = await IdentityOfAsync(name);
        Assert.Equal((await ViewOfAsync(name)).Words, identity.Words);
        StartSiteAlone(name);
    }

    /// <summary>A site that has joined starts, whatever stands at the other end.</summary>
    public void StartSiteAlone(string name) =>
        sites[new SiteId(name)] = new NetworkSite(Study, new SiteFolder(folder.File(name)), SiteTime, Proxy);

    /// <summary>A site's identity, which it joins for where it has none; the caller disposes it.</summary>
    public async Task<SiteIdentity> IdentityOfAsync(string name)
    {
        var place = new SiteFolder(folder.File(name));
        return SiteIdentity.Exists(place.Identity) ? SiteIdentity.Open(place.Identity) : await JoinAsync(new SiteId(name), place);
    }

    /// <summary>How the coordinator sees a site.</summary>
    public async Task<SiteView> ViewOfAsync(string name) => (await Coordinator.ShowAsync()).Sites.Single(s => s.Site == name);

    public async Task StopSiteAsync(string name)
    {
        await SiteOf(name).DisposeAsync();
        sites.Remove(new SiteId(name));
    }

    /// <summary>The coordinator and these sites, until it has their lines.</summary>
    public async Task StartAsync(params string[] names)
    {
        await StartCoordinatorAsync();
        foreach (var name in names)
            await StartSiteAsync(name);
        await UntilUpAsync(names);
    }

    /// <summary>Coordinator, sites, the study, approvals and the run.</summary>
    public async Task BeginAsync()
    {
        if (!Directory.Exists(folder.File("coordinator")))
            await StartCoordinatorAsync();
        foreach (var (name, _) in Study.Hospitals)
            await StartSiteAsync(name);
        await Coordinator.AskAsync(c =>
        {
            c.Propose(Study.Protocol, "test", "test");
            return true;
        });
        foreach (var site in sites.Values)
            await site.ApproveAsync(Study);
        await Coordinator.AskAsync(c =>
        {
            c.Queue(Study.RunId, "test");
            return true;
        });
    }

    /// <summary>Until the run is over.</summary>
    public async Task<RunState> EndAsync()
    {
        try
        {
            return await ended.Task.WaitAsync(Longest);
        }
        catch (TimeoutException)
        {
            throw new InvalidOperationException($"The run does not end: {Describe()}");
        }
    }

    /// <summary>Describes the run and each site, for a test that waits in vain.</summary>
    public string Describe()
    {
        var hosts = sites.Select(site => (site.Key, site.Value.Host));
        var states = hosts.Select(site =>
            $"{site.Key}: up {site.Host.IsConnected} {site.Host.Disconnection?.Message} {string.Join(' ', site.Host.Faults.Open)}");
        return string.Join("; ", [$"{Coordinator.State.RunOf(Study.RunId).Phase}", .. states, .. Broken]);
    }

    /// <summary>Until the run is over, with all sites and this model.</summary>
    public async Task EndWithAsync(string? model)
    {
        var run = await EndAsync();
        Assert.Equal((RunStatus.Completed, model), (run.Status, run.Model));
    }

    /// <summary>Joins in a folder, and is admitted by its six words; the caller disposes the identity.</summary>
    /// <param name="replace">Whether another machine has joined under this name, which is refused from then on.</param>
    public async Task<SiteIdentity> JoinAsync(SiteId site, SiteFolder place, bool replace = false)
    {
        using var log = new EgressLog(place.EgressLog, TimeProvider.System);
        var identity = await EgressGate.JoinAsync(JoinCode.Parse(Coordinator.Invite(site, replace).Code), place.Identity, log, Proxy,
            CancellationToken.None);
        await Coordinator.AdmitAsync(site, identity.Words);
        return identity;
    }

    public async ValueTask DisposeAsync()
    {
        foreach (var site in sites.Values)
            await site.DisposeAsync();
        if (Coordinator is not null)
            await Coordinator.DisposeAsync();
        folder.Dispose();
        own?.Dispose();
    }

    private void Hear(LedgerEvent e, FederationState state)
    {
        OnEvent?.Invoke(e);
        if (e is RunEnded over)
            ended.TrySetResult(state.RunOf(over.Run));
    }
}
