using System.Collections.Concurrent;
using System.Net;
using System.Net.Sockets;

namespace Lamella.Cli;

/// <summary>
/// Runs a coordinator and its sites on this machine, each in its own process and folder, connected by mutual TLS on loopback. It sets them
/// up with the same commands as a real federation, and prints those of the first site.
/// </summary>
internal sealed class DemoFederation : IAsyncDisposable
{
    /// <summary>What the made-up hospitals record, so that the demo shows all models and analyses.</summary>
    public const string Agreement = "Made-up agreement of the demo";

    /// <summary>Name of each hospital's cohort.</summary>
    private const string Cohort = "all";

    private readonly DemoFolder folder;
    private readonly StudyProtocol protocol;
    private readonly DemoTerminal terminal;
    private readonly ConcurrentDictionary<SiteId, HostProcess> sites = [];
    private HostProcess? coordinator;

    private DemoFederation(DemoFolder folder, StudyProtocol protocol, DemoTerminal terminal) =>
        (this.folder, this.protocol, this.terminal) = (folder, protocol, terminal);

    public string CoordinatorPlace => Path.Combine(folder.Hosts, "coordinator");

    /// <summary>Creates missing folders, starts all processes, and joins the sites.</summary>
    public static async Task<DemoFederation> StartAsync(DemoFolder folder, StudyProtocol protocol, DemoTerminal terminal,
        CancellationToken cancellation)
    {
        var federation = new DemoFederation(folder, protocol, terminal);
        try
        {
            await federation.StartCoordinatorAsync(cancellation);
            foreach (var site in protocol.Sites)
                await federation.JoinAsync(site.Id, cancellation);
            terminal.Show("Each hospital has recorded the consortium's agreement, so this study has no differential privacy. "
                + "Without one, a hospital refuses such a study.");
            await Parallel.ForEachAsync(protocol.Sites.Select(site => site.Id), cancellation, federation.StartSiteAsync);
            return federation;
        }
        catch
        {
            await federation.DisposeAsync();
            throw;
        }
    }

    /// <summary>Proposes the study, unless it is already proposed.</summary>
    public Task ProposeAsync(string file, string purpose, string by, CancellationToken cancellation) =>
        terminal.ShowAsync(cancellation, "study", "propose", file, "--at", CoordinatorPlace, "--purpose", purpose,
            "--by", by);

    public async Task<bool> HasEndedAsync(StudyProtocol study, CancellationToken cancellation)
    {
        using var client = CoordinatorVerb.CreateClient(CoordinatorPlace);
        var federation = await client.GetAsync<FederationView>("status", cancellation);
        return federation.Studies.Any(known => known.Study == ProtocolEncoding.Hash(study) && known.IsOver);
    }

    /// <summary>Does what a site's staff do for a proposed study: adds the cohort, checks the study, reviews it, and approves it.</summary>
    /// <param name="by">Who approves.</param>
    /// <param name="role">The approver's role.</param>
    /// <param name="map">The site's map, if it is not in <paramref name="data"/>.</param>
    /// <param name="skipsCheck">Whether to leave out the optional check, whose trial attacks the review also makes.</param>
    public async Task ApproveAsync(StudyProtocol study, SiteId site, string data, string by, string role, CancellationToken cancellation,
        string? map = null, bool skipsCheck = false)
    {
        var place = PlaceOf(site);
        using var client = SiteVerb.Ask(place);
        SiteStudy? asked;
        while ((asked = (await client.GetAsync<SiteStatus>("status", cancellation)).Studies.FirstOrDefault(s => s.Name == study.Study))
            is null)
            await Task.Delay(TimeSpan.FromMilliseconds(100), cancellation);
        if (asked.WhyNot is null)
            return;
        Func<CancellationToken, string[], Task<string>> type = IsFirst(site) ? terminal.ShowAsync : DemoTerminal.DoAsync;
        string[] source = map is null ? ["--map", Path.Combine(data, "map.yaml")] : ["--map", map, "--data", data];
        await type(cancellation, ["site", "cohort", "add", place, Cohort, .. source]);
        if (!skipsCheck)
            await type(cancellation, ["site", "check", place, study.Study, "--cohort", Cohort]);
        var review = await type(cancellation, ["site", "review", place, study.Study, "--cohort", Cohort, "--out",
            Path.Combine(folder.Dossiers, site.Value, study.Study == protocol.Study ? "" : study.Study)]);
        var read = review.Split('\n')[0];
        string[] ownModel = review.Contains(SiteApproveVerb.OwnModelOption) ? [SiteApproveVerb.OwnModelOption] : [];
        await type(cancellation, ["site", "approve", place, study.Study, "--cohort", Cohort, "--by", by, "--role", role, .. ownModel,
            "--yes", "--dossier", read]);
        if (!IsFirst(site))
            terminal.Show($"{site}: cohort added, dossier written, study approved");
    }

    /// <summary>Answers a question with the site's cohort, unless the site has answered it.</summary>
    public async Task AnswerAsync(string question, SiteId site, string by, CancellationToken cancellation)
    {
        using var client = SiteVerb.Ask(PlaceOf(site));
        SiteQuestion? asked;
        while ((asked = (await client.ListSiteQuestionsAsync(cancellation)).Find(q => q.Question.Study == question)) is null)
            await Task.Delay(TimeSpan.FromMilliseconds(100), cancellation);
        if (asked.Answer is null)
            await DemoTerminal.DoAsync(cancellation, "site", "answer", PlaceOf(site), question, "--cohort", Cohort, "--by", by, "--yes");
    }

    /// <summary>Shows the study's progress until its runs are finished and tested.</summary>
    public Task FollowAsync(CancellationToken cancellation) =>
        terminal.ShowAsync(cancellation, "study", "watch", protocol.Study, "--at", CoordinatorPlace);

    /// <summary>Stops the sites, fetches the study's results into the demo's folder, and stops the coordinator.</summary>
    public async Task EndAsync(CancellationToken cancellation)
    {
        foreach (var site in sites.Values)
            await site.DisposeAsync();
        await DemoTerminal.DoAsync(cancellation, "study", "fetch", protocol.Study, "--at", CoordinatorPlace, "--out", folder.FullName);
        await coordinator!.DisposeAsync();
    }

    /// <summary>Compares each site's egress log with the coordinator's ledger, and copies the log to the demo's folder.</summary>
    public IReadOnlyDictionary<SiteId, EgressAuditResult> CheckEgress()
    {
        Directory.CreateDirectory(folder.Egress);
        var verdicts = new SortedDictionary<SiteId, EgressAuditResult>();
        foreach (var site in sites.Keys)
        {
            var place = new SiteFolder(PlaceOf(site));
            verdicts[site] = OfflineEgressAudit.Run(place, Path.Combine(folder.FullName, StudyDownload.Ledger));
            File.Copy(place.EgressLog, Path.Combine(folder.Egress, site + ".log"), overwrite: true);
        }

        return verdicts;
    }

    /// <summary>Stops the sites, then the coordinator.</summary>
    public async ValueTask DisposeAsync()
    {
        foreach (var site in sites.Values)
            await site.DisposeAsync();
        if (coordinator is not null)
            await coordinator.DisposeAsync();
    }

    private bool IsFirst(SiteId site) => site == protocol.Sites[0].Id;

    public string PlaceOf(SiteId site) => Path.Combine(folder.Hosts, site.Value);

    private async Task StartCoordinatorAsync(CancellationToken cancellation)
    {
        if (!Directory.Exists(CoordinatorPlace))
        {
            var address = $"127.0.0.1:{FreePort()}";
            await terminal.ShowAsync(cancellation, "coordinator", "init", CoordinatorPlace, "--federation", "demo", "--address",
                address, "--listen", address);
        }

        coordinator = await RunAsync("coordinator", CoordinatorPlace, cancellation);
    }

    private async ValueTask StartSiteAsync(SiteId site, CancellationToken cancellation) =>
        sites[site] = await RunAsync("site", PlaceOf(site), cancellation, "--data", Path.Combine(folder.Data, site.Value));

    private Task<HostProcess> RunAsync(string verb, string place, CancellationToken cancellation, params string[] more) =>
        HostProcess.StartAsync(Path.Combine(folder.Logs, Path.GetFileName(place) + ".log"), [verb, "run", place, .. more], cancellation);

    /// <summary>Joins a site and admits it by its six words, which its staff would read out by telephone.</summary>
    private async Task JoinAsync(SiteId site, CancellationToken cancellation)
    {
        var place = new SiteFolder(PlaceOf(site));
        if (!SiteIdentity.Exists(place.Identity))
        {
            var code = Path.Combine(place.FullName, "join-code");
            await File.WriteAllTextAsync(code, (await DemoTerminal.DoAsync(cancellation, "coordinator", "invite", CoordinatorPlace,
                site.Value)).Split('\n')[0], cancellation);
            await DemoTerminal.DoAsync(cancellation, "site", "join", place.FullName, "--code-file", code);
            File.Delete(code);

            if (!ConfinedWorker.HasSandbox)
                DurableFile.ReplaceText(place.Policy,
                    (await File.ReadAllTextAsync(place.Policy, cancellation)).Replace("confinement: required", "confinement: optional"));
        }

        await DemoTerminal.DoAsync(cancellation, "site", "policy", place.FullName, "--agreement", Agreement);
        using var client = CoordinatorVerb.CreateClient(CoordinatorPlace);
        if (!(await client.GetAsync<FederationView>("status", cancellation)).Waiting.Contains(site.Value))
            return;
        using var identity = SiteIdentity.Open(place.Identity);
        await DemoTerminal.DoAsync(cancellation, ["coordinator", "admit", CoordinatorPlace, site.Value, .. identity.Words.Split(' ')]);
        terminal.Show($"{site}: invited, joined, and admitted by its six words: \"{identity.Words}\"");
    }

    public static int FreePort()
    {
        using var listener = new TcpListener(IPAddress.Loopback, 0);
        listener.Start();
        return ((IPEndPoint)listener.LocalEndpoint).Port;
    }
}
