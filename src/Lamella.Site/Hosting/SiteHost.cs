using Microsoft.Extensions.Hosting;

namespace Lamella.Site;

/// <summary>
/// Runs a site: keeps it connected to the coordinator, and runs the agent on one thread. The <see cref="OrderRunner"/> executes the agent's
/// orders, the <see cref="StatementDispatcher"/> sends its statements. The site opens all connections itself and listens on no port.
/// </summary>
internal sealed class SiteHost : BackgroundService, ISiteAccess, ISiteConnectionEvents, IAsyncDisposable
{
    /// <summary>Name of the meter, for exporters.</summary>
    public const string MeterName = "Lamella.Site";

    /// <summary>Time between two heartbeats.</summary>
    private static readonly TimeSpan TickInterval = TimeSpan.FromSeconds(20);

    private readonly SiteComponents components;
    private readonly SiteStores stores;
    private readonly Mailbox mailbox;
    private readonly SiteAgent agent;
    private readonly EgressGate gate;
    private readonly StatementDispatcher dispatcher;
    private readonly OrderRunner runner;
    private readonly SiteMaintenance upkeep;
    private readonly HealthWatch health;
    private readonly List<LedgerEntry> arrived = [];
    private bool isDisposed;
    private DateTimeOffset? duplicatedAt;

    /// <summary>Opens the stored data. Throws if another process runs the site.</summary>
    public SiteHost(SiteComponents components)
    {
        this.components = components;
        var (folder, identity, time, log) = (components.Folder, components.Identity, components.Time, components.Log);
        Faults = new SiteFaults(log);
        stores = new SiteStores(folder, time);
        mailbox = new Mailbox(fault => Faults.Report(SiteFaults.Program, fault));
        gate = new EgressGate(identity, stores.EgressLog, components.Policies, time,
            components.Proxy);
        dispatcher = new StatementDispatcher(gate,
            (statement, file) => statement is IRunEvent sent ? components.Worker.FileOf(sent.Run, file.Sha256) : null, Faults);
        agent = new SiteAgent(new SiteAgentDependencies
        {
            Site = identity.Site,
            Signer = EcdsaP256.SignerOf(identity.Key),
            Coordinator = new LedgerOwner(EcdsaP256.SchemeName, identity.LedgerKey),
            LedgerStore = stores.Ledger,
            Outbox = new FileOutbox(folder.Outbox),
            ScoresModels = true,
            Policy = components.Policies,
            Masks = components.Worker.Pipeline.Masks,
            Budget = components.Worker.Pipeline.Budget,
            Connection = dispatcher,
            Time = time,
        })
        {
            IsPaused = folder.IsPaused,
        };
        components.Worker.Pipeline.Budget!.GetLimit = () => components.Policies.Read().Budget;
        var inbox = new Inbox(folder, gate, components.Worker.Pipeline.Steps);
        runner = new OrderRunner(components.Worker.Pipeline,
            async (order, study, stop) => components.Worker.Prepare(order, study, await inbox.FetchAsync(order, study, stop)),
            Post, (_, fault) => Faults.Record(SiteFaults.Worker, fault), log);
        runner.Serve(agent);
        StudyPurger = new StudyPurger(this, identity.Site, folder, components.Worker, time);
        upkeep = new SiteMaintenance(this, identity, gate, components.Policies, StudyPurger, Faults, time, log);
        health = new HealthWatch(log, components.Meter);
        gate.UpdateApprovals(agent.View);
    }

    /// <summary>Gets whether the site is connected to its coordinator.</summary>
    public bool IsConnected => gate.IsConnected;

    /// <summary>Gets why the site is not connected; null while it is, or before the first attempt.</summary>
    public LamellaException? Disconnection { get; private set; }

    /// <summary>Gets whether another machine has just tried to connect as this site. Read it on the agent's thread.</summary>
    internal bool HasDuplicate => components.Time.GetUtcNow() < duplicatedAt + OpenStreams.WarningTime;

    /// <summary>Gets the site's errors.</summary>
    public SiteFaults Faults { get; }

    /// <summary>Purges studies.</summary>
    public StudyPurger StudyPurger { get; }

    public Task<T> RunAsync<T>(Func<SiteAgent, T> action) => mailbox.RunAsync(() =>
    {
        try
        {
            return action(agent);
        }
        finally
        {
            gate.UpdateApprovals(agent.View);
        }
    });

    public Task WhenIdleAsync(string study) => runner.WhenIdleAsync(study);

    /// <summary>Gets the site's current status.</summary>
    public Task<SiteStatus> GetStatusAsync() => RunAsync(a => SiteStatus.Of(components, this, a, gate.ClockAhead));

    /// <summary>Describes one of the site's studies, by its name or the first digits of its hash.</summary>
    /// <exception cref="LamellaException">The site has no such study.</exception>
    internal Task<SiteStudy> GetStudyAsync(string name) =>
        RunAsync(a => SiteStudy.Of(components, a, SiteStudy.Find(a.View, components.Identity.Site, name), components.Time.GetUtcNow()));

    /// <summary>Compares the egress log with the site's copy of the ledger.</summary>
    public Task<EgressAuditResult> CheckEgressAsync() => RunAsync(a => stores.CheckEgress(a, components.Identity.Site));

    /// <summary>Exports the site's copy of the ledger as text; the caller disposes the stream, which deletes its file.</summary>
    public Task<Stream> ExportLedgerAsync() =>
        LedgerText.ExportAsync(components.Folder.CreateExportFile(), (from, most) => RunAsync(a => a.ReadLedger(from, most).ToList()));

    /// <summary>Downloads a model or its totals into a file.</summary>
    internal async Task DownloadAsync(string sha256, string path, StudyProtocol protocol, CancellationToken cancellation)
    {
        var part = path + DurableFile.TemporaryExtension;
        await gate.DownloadAsync(sha256, part, UpdateLayout.GetMaxModelBytes(protocol), cancellation);
        File.Move(part, path, overwrite: true);
    }

    /// <inheritdoc cref="EgressGate.DownloadPassportAsync"/>
    internal Task DownloadPassportAsync(StudyState study, string? model, string path, CancellationToken cancellation) =>
        gate.DownloadPassportAsync(study, model, path, cancellation);

    /// <summary>Downloads a file of an encoder, or the rest of it, and checks its hash.</summary>
    internal Task DownloadWeightsAsync(WeightsFile file, string path, CancellationToken cancellation) =>
        gate.DownloadAsync(file.Sha256, path, file.Bytes, cancellation);

    /// <summary>Sends the hospital's contacts, if it has named any. Every new connection repeats this, so none are lost.</summary>
    internal void SendContacts() => Post(_ =>
    {
        if (ContactService.Read(components.Folder) is { } contacts)
            gate.Send(contacts);
    });

    public Task<Head> GetHeadAsync() => mailbox.RunAsync(() => agent.Head);

    public void OnConnected()
    {
        Disconnection = null;
        components.Log.Connected();
        Post(Tick);
        SendContacts();
    }

    public void OnDuplicate() => Post(a =>
    {
        duplicatedAt = components.Time.GetUtcNow();
        Tick(a);
    });

    public void OnDisconnected(LamellaException why)
    {
        Disconnection = why;
        Post(UpdateHealth);
    }

    public void Receive(IReadOnlyList<LedgerEntry> entries)
    {
        lock (arrived)
            arrived.AddRange(entries);
        Post(a =>
        {
            // Accept all entries that arrived during the last write at once.
            LedgerEntry[] news;
            lock (arrived)
            {
                news = [.. arrived];
                arrived.Clear();
            }

            if (news.Length == 0)
                return;
            a.Receive(news);
            if (a.StopReason is not null)
                UpdateHealth(a);
        });
    }

    public void Receive(long number, StatementReply reply)
    {
        if (reply.Kind == StatementReplyKind.FileMissing)
        {
            dispatcher.ResendFile();
            return;
        }

        if (reply.Kind != StatementReplyKind.Accepted)
            dispatcher.Retry();
        Post(a =>
        {
            a.Receive(number, reply);
            if (reply.Kind == StatementReplyKind.Rejected)
                UpdateHealth(a);
        });
    }

    /// <summary>Stops the site. May be called several times, because the service provider disposes it once for each registration.</summary>
    public async ValueTask DisposeAsync()
    {
        if (Interlocked.Exchange(ref isDisposed, true))
            return;
        await StopAsync(CancellationToken.None);
        mailbox.Post(agent.CommitCopy);
        await mailbox.DisposeAsync();
        await runner.DisposeAsync();
        await dispatcher.DisposeAsync();
        StudyPurger.Dispose();
        gate.Dispose();
        stores.Dispose();
        Dispose();
    }

    protected override async Task ExecuteAsync(CancellationToken stoppingToken)
    {
        var (site, coordinator) = (components.Identity.Site, components.Identity.Address);
        components.Log.Started(site, coordinator, components.Worker.Description);
        if (SiteSettings.DescribeIgnoredProxy(components.Proxy is not null) is { } ignored)
            components.Log.ProxyIgnored(ignored);
        using var stopping = stoppingToken.Register(() => components.Log.Stopping(site));
        await Task.WhenAll(RunConnectionAsync(stoppingToken), RepeatAsync(TickAsync, stoppingToken),
            RepeatAsync(() => upkeep.RunAsync(stoppingToken), stoppingToken), RepeatAsync(ReleaseWorkersAsync, stoppingToken));
    }

    private async Task RunConnectionAsync(CancellationToken cancellation)
    {
        try
        {
            await gate.RunAsync(this, cancellation);
        }
        catch (LamellaException fault) when (fault.Code == ErrorCodes.CallerRefused)
        {
            // The coordinator refused this site; Disconnection contains the reason.
            runner.Stop();
        }
    }

    /// <summary>Runs an action at every tick. A tick during the action is not lost: the action then runs once more.</summary>
    private async Task RepeatAsync(Func<Task> action, CancellationToken cancellation)
    {
        using var timer = new PeriodicTimer(TickInterval, components.Time);
        try
        {
            while (await timer.WaitForNextTickAsync(cancellation))
                await action();
        }
        catch (OperationCanceledException)
        {
        }
    }

    /// <summary>Queues an action for the agent, and updates the gate's approvals after it.</summary>
    private void Post(Action<SiteAgent> act) => mailbox.Post(() =>
    {
        act(agent);
        gate.UpdateApprovals(agent.View);
    });

    private Task TickAsync() => Faults.RunAsync(SiteFaults.Program, () => RunAsync(a =>
    {
        Tick(a);
        return true;
    }));

    /// <summary>Frees the memory, or the place on the cluster, that the workers of finished studies hold.</summary>
    private async Task ReleaseWorkersAsync()
    {
        try
        {
            await components.Worker.ReleaseFinishedAsync(() => mailbox.RunAsync(ListUnfinishedStudies));
        }
        catch (Exception fault) when (fault is IOException or LamellaException)
        {
            Faults.Report(SiteFaults.Program, fault);
        }
    }

    private List<string> ListUnfinishedStudies()
    {
        var unscored = SiteRules.GetScoreOrders(agent.View, components.Identity.Site, agent.View.Time).Select(order => order.Run);
        return [.. agent.View.OpenRuns.Concat(unscored).Select(run => run.ProtocolSha256)];
    }

    /// <summary>Sends unanswered messages again.</summary>
    private void Tick(SiteAgent a)
    {
        try
        {
            a.IsPaused = components.Folder.IsPaused;
            dispatcher.Retry();
            a.Tick();
        }
        finally
        {
            UpdateHealth(a);
        }
    }

    private void UpdateHealth(SiteAgent a) => health.Update(SiteHealth.Of(components, this, a, gate.ClockAhead));
}
