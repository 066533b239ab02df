using System.Threading.Channels;

namespace Lamella.Simulation;

/// <summary>
/// Runs a coordinator and its sites in one process, with the production engine, ledger and file stores; only the connections are method
/// calls. Everything except training and aggregation runs on one thread, in the order of a queue. Many fields: it stands in for the
/// hosts of all sites and of the coordinator.
/// </summary>
internal sealed class InProcessFederation : IJobRunner, ISiteConnections, IAsyncDisposable
{
    /// <summary>Purpose of simulated studies.</summary>
    private const string Purpose = "simulation";

    private readonly Channel<Action> queue = Channel.CreateUnbounded<Action>(new UnboundedChannelOptions { SingleReader = true });
    private readonly Dictionary<RunId, List<RoundOutcome>> outcomes = [];
    private readonly Dictionary<RunId, TaskCompletionSource<FinishedRun>> waiting = [];
    private readonly Dictionary<RunId, Action<RoundOutcome>> listeners = [];
    private readonly SortedDictionary<SiteId, InProcessSite> sites = [];
    private readonly HashSet<string> incoming = [];
    private readonly TaskCompletionSource<FederationState> scored = new(TaskCreationOptions.RunContinuationsAsynchronously);
    private readonly SqliteEventStore store;
    private readonly RoundJobExecutor jobs;
    private readonly FederationCoordinator coordinator;
    private readonly TrainingPlan trainingPlan;
    private readonly long[] trainingPatients;
    private readonly ModelContext context;
    private readonly Task loop;
    private Exception? broken;
    private bool awaitsScores;

    /// <summary>Opens the folder's federation; if it is new, proposes the study and approves it for the sites.</summary>
    /// <param name="folder">Ledger and blobs.</param>
    /// <param name="samples">Minimum and maximum number of training patients of each site over all seeds.</param>
    /// <param name="work">Does the sites' work.</param>
    /// <param name="policy">The policy of every site; null allows everything.</param>
    /// <param name="context">What the protocol's model needs from its study; null if the ledger has the whole study.</param>
    public InProcessFederation(string folder, StudyProtocol protocol, IReadOnlyDictionary<SiteId, (long Least, long Most)> samples,
        ISimulatedWork work, TimeProvider time, SitePolicy? policy = null, ModelContext? context = null)
    {
        Directory.CreateDirectory(folder);
        trainingPlan = protocol.Plan;
        trainingPatients = [.. protocol.MainSites.Select(site => samples.GetValueOrDefault(site).Most)];
        this.context = context ?? new ModelContext();
        Blobs = new FileBlobStore(Path.Combine(folder, "blobs"));
        jobs = new RoundJobExecutor(Blobs);
        store = new SqliteEventStore(Path.Combine(folder, "ledger.db"));
        coordinator = new FederationCoordinator(new CoordinatorDependencies
        {
            Federation = protocol.Study,
            Store = store,
            Blobs = Blobs,
            Signer = SimulatedSignatures.SignerOf("coordinator"),
            Scheme = SimulatedSignatures.Scheme,
            Jobs = this,
            Connections = this,
            Time = time,
            OnEventAppended = OnEventAppended,
            GetPendingBlobs = () => incoming,
        });
        foreach (var site in samples.Keys)
        {
            var policies = policy is null ? null : SitePolicies.ForSimulation(policy, site, time);
            sites[site] = new InProcessSite(site, this, work, policies, time);
        }

        loop = Task.Run(LoopAsync);
        Post(() => Begin(protocol, samples, [.. SiteMetrics.AskedBy(protocol).Where(m => policy?.Metrics.Contains(m) ?? true)]));
    }

    /// <summary>Gets the store of models and updates.</summary>
    public IBlobStore Blobs { get; }

    public StepChecker Steps { get; } = new();

    /// <summary>Gets the coordinator; use it only on the queue's thread.</summary>
    public FederationCoordinator Coordinator => coordinator;

    /// <summary>Copies a file into the store.</summary>
    public void Import(string path)
    {
        using var writer = Blobs.Create();
        using (var file = File.OpenRead(path))
            file.CopyTo(writer);
        writer.Commit();
    }

    /// <summary>Runs the rest of a run.</summary>
    /// <param name="finished">
    /// Receives each training round of this run, including earlier ones; the models before and after the last one still exist.
    /// </param>
    public async Task<FinishedRun> RunAsync(RunId run, Action<RoundOutcome> finished, CancellationToken cancellation)
    {
        var result = new TaskCompletionSource<FinishedRun>(TaskCreationOptions.RunContinuationsAsynchronously);
        Post(() =>
        {
            waiting[run] = result;
            foreach (var outcome in outcomes.GetValueOrDefault(run) ?? [])
                finished(outcome);
            listeners[run] = finished;
            if (!coordinator.State.Runs.ContainsKey(run))
                coordinator.Queue(run, Purpose);
            CompleteIfEnded(run);
        });
        return await result.Task.WaitAsync(cancellation);
    }

    /// <summary>Finds the strategy of a run. The ledger's copy of the protocol lacks the code of a program's own one.</summary>
    public IFederatedStrategy FindStrategy(RunId run)
    {
        var method = trainingPlan[run.Strategy];
        return method.Custom is { } custom ? CustomStrategy.ScaleFor(custom, trainingPatients) : method.Strategy;
    }

    /// <summary>Runs an action on the federation's thread.</summary>
    public void Post(Action action) => queue.Writer.TryWrite(action);

    /// <summary>Tells a site's order whether its model is the primary one. A ledger with one model always takes it for that.</summary>
    public RoundOrder AddPrimary(RoundOrder order)
    {
        if (context.IsPrimary || order.Attempt is not { Exact: { } exact } attempt)
            return order;
        return order with { Attempt = attempt with { Exact = exact with { IsPrimary = false } } };
    }

    /// <summary>Waits until the sites have scored the models of all ended runs.</summary>
    public Task<FederationState> WhenScoredAsync(CancellationToken cancellation)
    {
        Post(() => awaitsScores = true);
        return scored.Task.WaitAsync(cancellation);
    }

    /// <summary>Stores a site's file, which is in transfer until a statement names it.</summary>
    public void Upload(string sha256, MemoryStream content)
    {
        incoming.Add(sha256);
        if (Blobs.Contains(sha256))
            return;
        using var writer = Blobs.Create();
        content.WriteTo(writer);
        writer.Commit();
    }

    /// <summary>Marks a file as named by an accepted statement.</summary>
    public void ReleaseBlob(string sha256) => incoming.Remove(sha256);

    /// <summary>Reports a fatal error to everyone who waits.</summary>
    public void Fail(Exception fault) => Post(() =>
    {
        broken ??= fault;
        foreach (var result in waiting.Values)
            result.TrySetException(broken);
    });

    public void Start(CoordinatorJob job, RunPlan plan, RunState run) => _ = Task.Run(() =>
    {
        try
        {
            var regression = job is PrepareRun ? context.ReadRegression?.Invoke(plan.Run.Seed) : null;
            var result = jobs.Execute(job, plan with { Strategy = FindStrategy(plan.Run), Regression = regression }, run);
            Post(() => coordinator.CompleteJob(job, result));
        }
        catch (Exception fault)
        {
            Fail(fault);
        }
    });

    public void Send(SiteId site, IReadOnlyList<LedgerEntry> entries) => Post(() => sites.GetValueOrDefault(site)?.Agent.Receive(entries));

    public async ValueTask DisposeAsync()
    {
        var stopping = new TaskCompletionSource<Task>(TaskCreationOptions.RunContinuationsAsynchronously);
        Post(() => stopping.SetResult(Task.WhenAll(sites.Values.Select(site => site.DisposeAsync().AsTask()))));
        await await stopping.Task;
        queue.Writer.TryComplete();
        await loop;
        store.Dispose();
    }

    /// <param name="metrics">The metrics that the sites approve.</param>
    private void Begin(StudyProtocol protocol, IReadOnlyDictionary<SiteId, (long Least, long Most)> samples, ImmutableArray<string> metrics)
    {
        var study = ProtocolEncoding.Hash(protocol);
        foreach (var site in samples.Keys.Where(s => !coordinator.State.Sites.ContainsKey(s)))
            coordinator.Enrol(site, SimulatedSignatures.SignerOf(site.Value).PublicKey);
        if (!coordinator.State.Studies.ContainsKey(study))
            coordinator.Propose(protocol, Purpose, Purpose);
        foreach (var (id, site) in sites)
            coordinator.OnSiteConnected(id, Head.Empty);
        Post(() =>
        {
            foreach (var (id, (least, most)) in samples)
            {
                var approval = coordinator.State.Studies[study].ApprovalOf(id, 0);
                if (approval is null || approval.LeastSamples > least || approval.MostSamples < most
                    || !approval.Metrics.SequenceEqual(metrics))
                    sites[id].Agent.Approve(study, Purpose, metrics, Purpose, Purpose, null, least, most);
            }
        });
    }

    private void OnEventAppended(LedgerEvent e, FederationState state)
    {
        switch (e)
        {
            case RoundRecorded { Round: > 0 } recorded when state.RunOf(recorded.Run).LastOutcome is { } outcome
                && outcome.Round == recorded.Round:
                if (!outcomes.TryGetValue(recorded.Run, out var list))
                    outcomes[recorded.Run] = list = [];
                outcome.AddTo(list);
                listeners.GetValueOrDefault(recorded.Run)?.Invoke(outcome);
                break;
            case RunEnded ended:
                Post(() => CompleteIfEnded(ended.Run));
                break;
        }
    }

    private void CompleteIfEnded(RunId run)
    {
        if (broken is not null)
            waiting.GetValueOrDefault(run)?.TrySetException(broken);
        if (coordinator.State.Runs.GetValueOrDefault(run) is not { Phase: RunPhase.Ended } ended)
            return;

        var finished = new FinishedRun(ended.Status, ended.Reason, ended.Model, outcomes.GetValueOrDefault(run) ?? [], ended.Masks?.Fits);
        var rescaling = StudyTally.ReadRescaling(coordinator.State.StudyOf(run), ended);
        waiting.GetValueOrDefault(run)?.TrySetResult(finished with { Rescaling = rescaling });
    }

    private async Task LoopAsync()
    {
        await foreach (var act in queue.Reader.ReadAllAsync())
        {
            try
            {
                act();
            }
            catch (Exception fault)
            {
                Fail(fault);
            }

            // A person watches a simulation: a full disk or a damaged file stops it with the reason.
            if ((coordinator.Paused ?? coordinator.StuckRuns.Values.FirstOrDefault()) is { } paused)
                Fail(paused);
            if (awaitsScores)
                CompleteIfScored();
        }
    }

    private void CompleteIfScored()
    {
        if (broken is not null)
            scored.TrySetException(broken);
        else if (sites.Keys.All(site => SiteRules.GetScoreOrders(coordinator.State, site, coordinator.State.Time).IsEmpty))
            scored.TrySetResult(coordinator.State);
    }
}
