using Microsoft.Extensions.Logging.Abstractions;

namespace Lamella.Faults;

/// <summary>A simulated site: the production agent and pipeline on a simulated disk, with toy training; it dies and restarts.</summary>
internal sealed class SiteNode : ICoordinatorConnection
{
    private const int Steps = 10;

    private static readonly TimeSpan TickInterval = TimeSpan.FromMinutes(1), FetchAgain = TimeSpan.FromMinutes(2),
        RestartAfter = TimeSpan.FromSeconds(40);

    private readonly SimulatedFederation federation;
    private readonly TimeSpan stepTime;
    private SiteAgent? agent;
    private Action? stopWork;
    private long life;
    private int deviations;
    private bool hasLeft;

    public SiteNode(SiteId site, long samples, SimulatedFederation federation, TimeSpan stepTime)
    {
        (Site, Samples, this.federation, this.stepTime) = (site, samples, federation, stepTime);
        Signer = SimulatedSignatures.SignerOf(site.Value);
        Disk = new SimulatedDisk(isDurable => federation.Log.Count(isDurable ? FaultKind.SiteCrash : FaultKind.TornWrite));
    }

    public SiteId Site { get; }

    public ISigner Signer { get; private set; }

    public long Samples { get; }

    public SimulatedDisk Disk { get; }

    public TimeSpan Skew { get; set; }

    public bool IsSlow { get; set; }

    /// <summary>Gets or sets how it lies; null: not at all.</summary>
    public int? Lie { get; set; }

    public bool WorkFails { get; set; }

    /// <summary>Gets or sets whether its work gives other bytes each time.</summary>
    public bool WorkDiffers { get; set; }

    /// <summary>Gets or sets whether it dies when its next update is masked and recorded, and not yet signed for.</summary>
    public bool DiesAfterMasking { get; set; }

    /// <summary>Gets or sets the number of patients who have withdrawn consent.</summary>
    public int Withdrawals { get; set; }

    /// <summary>It holds its approval back.</summary>
    public bool IsWithholdingApproval { get; set; }

    public bool IsUp => agent is not null;

    public SiteAgent? Agent => agent;

    /// <summary>Whether an order is being worked on.</summary>
    public bool IsAtWork => agent?.Current is not null;

    private TimeSpan StepTime => IsSlow ? 20 * stepTime : stepTime;

    /// <summary>Lets the time of an order's work pass.</summary>
    /// <exception cref="LamellaException">The work fails.</exception>
    public async Task TakeStepsAsync(Action<JobProgress> progress, CancellationToken cancellation)
    {
        for (var step = 1; step <= Steps; step++)
        {
            await federation.Time.DelayAsync(StepTime, cancellation);
            progress(new JobProgress(step, Steps, 0));
        }

        await federation.Time.DelayAsync(StepTime, cancellation);
        if (WorkFails)
        {
            federation.Log.Count(FaultKind.WorkFails);
            throw new LamellaException(ErrorCodes.WorkerDied, "The simulated worker died.", "Wait.");
        }
    }

    /// <summary>Gets by how much the next result differs from what the same work usually gives.</summary>
    public float NextDeviation() => WorkDiffers ? ++deviations / 1024f : 0;

    public void Start()
    {
        if (IsUp || hasLeft)
            return;
        var mine = ++life;
        Disk.Restart();
        var masks = new SiteMasks(Site, new DiskMaskStore(Disk, federation.Bug));
        RunGuarded(() => agent = new SiteAgent(new SiteAgentDependencies
        {
            Site = Site,
            Signer = Signer,
            Coordinator = LedgerOwner.Of(SimulatedSignatures.Scheme, SimulatedSignatures.SignerOf("coordinator")),
            LedgerStore = new DiskEventStore(Disk),
            Outbox = new DiskOutbox(Disk),
            Masks = masks,
            Connection = this,
            Time = federation.Time.ClockOf(() => Skew),
        }), starting: true);
        if (agent is null)
            return;
        var files = new DiskSiteFiles(Disk, cutsUpdates: () => Lie is 1);
        var pipeline = new UpdatePipeline(new ReleaseRegister(SiteFolder.Locate(Site.Value), files), files, masks);
        var runner = new OrderRunner(pipeline, PrepareAsync,
            act => federation.Time.After(TimeSpan.Zero, () => RunIn(mine, act)), OnEnded, NullLogger.Instance);
        runner.Serve(agent);
        stopWork = runner.Stop;
        DoBeat(mine);
    }

    /// <summary>Stops the site until <see cref="Return"/>.</summary>
    public void Leave()
    {
        hasLeft = true;
        Kill();
    }

    public void Return(ISigner key)
    {
        (hasLeft, Signer) = (false, key);
        Start();
    }

    public void Kill()
    {
        if (!IsUp)
            return;
        Crash();
    }

    /// <summary>Does something in the process, if it lives; a crash inside ends it.</summary>
    public void RunGuarded(Action act, bool starting = false)
    {
        if (!IsUp && !starting)
            return;
        try
        {
            act();
        }
        catch (SimulatedCrash)
        {
            Crash();
        }
        catch (LamellaException fault) when (fault.Code == ErrorCodes.DiskFull)
        {
            // What a person asks on a full disk is asked again later.
        }
    }

    public void Receive(IReadOnlyList<LedgerEntry> entries) => RunGuarded(() =>
    {
        agent!.Receive(entries);
        ApproveWhatIsNew();
    });

    public void Send(SiteReport report) => federation.Network.Send(Site, () => federation.Coordinator.Receive(report));

    public void Send(SignedStatement statement)
    {
        var update = statement.Statement as UpdateSubmitted;
        var file = update is null ? null : Disk.Blobs.GetValueOrDefault(update.Update);
        if (file is not null)
            federation.Truth.CheckLeaving(Site, file);
        federation.Network.Send(Site, () => federation.Coordinator.Receive(Site, statement, file,
            reply => federation.Network.Send(Site, () => RunGuarded(() => agent!.Receive(statement.Statement.Number, reply)))));
    }

    private void DoBeat(long mine) => federation.Time.After(TickInterval, () =>
    {
        if (mine != life)
            return;
        RunGuarded(() =>
        {
            agent!.Tick();
            ApproveWhatIsNew();
        });
        DoBeat(mine);
    });

    private void ApproveWhatIsNew()
    {
        if (IsWithholdingApproval || agent is null || agent.StopReason is not null)
            return;
        foreach (var study in agent.View.Studies.Values.Where(NeedsApproval).ToList())
            agent.Approve(study.Study, study.Proposal.Purpose, study.Proposal.Metrics, "Dr Simulated", "data steward", null,
                Samples, Samples);
    }

    private bool NeedsApproval(StudyState study) => !study.Answers.TryGetValue(Site, out var answer) || Reapprovals.IsAutomatic(answer)
        || (answer is StudyApproved && AttemptRules.GetUncoveredReason(study, Site) is not null);

    private async Task<IOrderWork> PrepareAsync(SiteOrder order, StudyState study, CancellationToken cancellation)
    {
        var round = (RoundOrder)order;
        var masks = round.Attempt.Run!.Masks!;
        var files = new Dictionary<string, byte[]>();
        string?[] needed = [.. masks.GetPreviousFiles(), round.ModelSha256, round.ControlSha256, round.AggregatesSha256];
        foreach (var sha256 in needed.OfType<string>())
            files[sha256] = await FetchAsync(sha256, cancellation);
        return new ToyWork(this, federation, round, files);
    }

    /// <summary>A file comes over the line; what is lost is asked for again.</summary>
    private async Task<byte[]> FetchAsync(string sha256, CancellationToken cancellation)
    {
        var arrival = new TaskCompletionSource<byte[]?>();
        while (!arrival.Task.IsCompleted)
        {
            federation.Network.Send(Site, () => federation.Coordinator.Fetch(sha256,
                bytes => federation.Network.Send(Site, () => arrival.TrySetResult(bytes))));
            await Task.WhenAny(arrival.Task, federation.Time.DelayAsync(FetchAgain, cancellation));
            cancellation.ThrowIfCancellationRequested();
        }

        return await arrival.Task ?? throw new LamellaException(ErrorCodes.CallerRefused, "The file is gone.", "Wait.");
    }

    /// <summary>Acts on the agent, if the process that asked for it still lives.</summary>
    private void RunIn(long process, Action<SiteAgent> act)
    {
        if (process == life)
            RunGuarded(() => act(agent!));
    }

    private void OnEnded(SiteOrder order, Exception? fault)
    {
        if (fault is SimulatedCrash)
            Crash();
        else if (fault is not (null or LamellaException))
            federation.Truth.Violations.Add($"the work of {Site} fell over: {fault}");
    }

    private void Crash()
    {
        federation.Log.Write($"{Site} dies");
        agent = null;
        life++;
        stopWork?.Invoke();
        federation.Time.After(RestartAfter, () =>
        {
            federation.Log.Write($"{Site} starts again");
            Start();
        });
    }
}
