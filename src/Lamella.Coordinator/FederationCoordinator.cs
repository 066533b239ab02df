namespace Lamella.Coordinator;

/// <summary>
/// Coordinates a federation: appends requests and sites' statements to the ledger, and advances every run. Not thread-safe; the host calls
/// it on one thread. Everything that a restart needs is in the ledger.
/// </summary>
/// <remarks>
/// All waiting inputs and their consequences share one flush, so a crash leaves no half of a chain of entries. Nothing is answered,
/// sent or deleted before it, or sites could sign entries that a crash takes back. No timer gathers inputs, since it would delay
/// each.
/// </remarks>
internal sealed class FederationCoordinator
{
    private readonly CoordinatorDependencies setup;
    private readonly CoordinatorLedger ledger;
    private readonly JobTracker jobs;
    private readonly RoundRunner runner;
    private readonly SiteProgress progress;
    private readonly EntryPusher pusher;
    private readonly StatementReceiver receiver;
    private readonly Dictionary<RunId, LamellaException> stuck = [];
    private bool collectDue, isGathering;

    /// <summary>Opens the ledger. Call <see cref="Tick"/> to start work.</summary>
    public FederationCoordinator(CoordinatorDependencies setup)
    {
        this.setup = setup;
        ledger = new CoordinatorLedger(setup.Store, setup.Signer, setup.Time, setup.InitialState)
        {
            EventAppended = OnEventAppended,
        };
        jobs = new JobTracker(setup.Jobs);
        runner = new RoundRunner(ledger, setup.Rules, setup.Blobs, jobs);
        progress = new SiteProgress(ledger, setup.Time);
        pusher = new EntryPusher(ledger, setup.Connections);
        receiver = new StatementReceiver(ledger, setup.Scheme, setup.Blobs);
        ledger.Replay();
        if (ledger.State.Head.Index < 0)
            ledger.Append(new LedgerOpened(setup.Federation, setup.Scheme.Name, setup.Signer.PublicKey));
    }

    public FederationState State => ledger.State;

    /// <summary>Gets the error that pauses everything; null when nothing is paused.</summary>
    public LamellaException? Paused { get; private set; }

    /// <summary>Gets the reply to a statement that was not stored because of <see cref="Paused"/>.</summary>
    public StatementReply PausedReply => new(StatementReplyKind.RetryLater, 0, Paused!.Code, Paused.Fault);

    /// <summary>Gets when the pause began, milliseconds since 1970 UTC.</summary>
    private long PausedSince { get; set; }

    /// <summary>Gets the runs that are blocked by a file, with the error. Each tick tries them again.</summary>
    public IReadOnlyDictionary<RunId, LamellaException> StuckRuns => stuck;

    /// <summary>Gets the work that each site last reported.</summary>
    public IReadOnlyDictionary<SiteId, WorkProgress> WorkInProgress => progress.Work;

    /// <summary>Enrols a site, or changes its key.</summary>
    public void Enrol(SiteId site, string publicKey) => Ask(new SiteEnrolled(site, publicKey));

    /// <summary>Revokes a site.</summary>
    public void Remove(SiteId site, string reason) => Ask(new SiteRemoved(site, reason));

    /// <summary>Proposes a study to the sites in its protocol.</summary>
    public void Propose(StudyProtocol protocol, string purpose, string person) => Ask(CreateProposal(protocol, purpose, person));

    /// <exception cref="LamellaException">The protocol has a retired key.</exception>
    internal static StudyProposed CreateProposal(StudyProtocol protocol, string purpose, string person)
    {
        RequireCurrent(protocol);
        return new(ProtocolEncoding.Hash(protocol), ProtocolEncoding.EncodeText(protocol), purpose, SiteMetrics.AskedBy(protocol), person);
    }

    /// <exception cref="LamellaException">The protocol has a retired key.</exception>
    internal static void RequireCurrent(StudyProtocol protocol)
    {
        if (RetiredKeys.FindForRun(protocol) is { } key)
            throw new LamellaException(ErrorCodes.RequestRefused, $"The protocol has a retired setting: {key.Name}.", key.Remedy);
    }

    /// <summary>Cancels a study and its open runs.</summary>
    public void Cancel(string study, string person, string reason) => Ask(new StudyCancelled(study, person, reason));

    /// <summary>Queues a run; it starts when enough sites have approved the study.</summary>
    public void Queue(RunId run, string person) => Ask(new RunQueued(run, person));

    /// <summary>Receives a site's statement. The files that it names are already in the blob store.</summary>
    public StatementReply Receive(SiteId site, ReadOnlyMemory<byte> body, ReadOnlyMemory<byte> signature)
    {
        StatementReply? reply = null;
        var isDone = Do(() =>
        {
            reply = receiver.Accept(site, body.Span, signature.Span);
            if (reply.Kind == StatementReplyKind.Accepted)
                progress.RecordContact(site);
        });
        return isDone ? reply! : PausedReply;
    }

    /// <summary>Receives a site's heartbeat.</summary>
    public void Receive(SiteReport report) => Do(() =>
    {
        if (!ledger.State.Sites.TryGetValue(report.Site, out var standing) || standing.IsRemoved)
            return;
        if (report.Head.Index < -1 || report.Head.Index > ledger.State.Head.Index
            || ledger.GetHashAt(report.Head.Index) != report.Head.Hash)
        {
            ForkedAt(report);
            return;
        }

        pusher.Repeat(report.Site, report.Head);
        if (report.Work is { } work)
            progress.Record(report.Site, work);
    });

    /// <summary>Receives the result of a job.</summary>
    public void CompleteJob(CoordinatorJob job, CoordinatorJobResult result)
    {
        if (!jobs.Complete(job))
            return;
        if (result is JobFailed { Code: ErrorCodes.DiskFull } full)
        {
            Pause(new LamellaException(full.Code, full.Reason, "The run continues when the problem is solved."));
            return;
        }

        if (result is JobFailed { Code: not (ErrorCodes.TrainingDiverged or ErrorCodes.SumInvalid) } failed)
        {
            // Only this run is blocked; the next tick tries it again.
            stuck[job.Run] = new LamellaException(failed.Code, failed.Reason, "The run continues when the problem is solved.");
            return;
        }

        // If the result cannot be stored, the job is repeated and has the same result.
        Do(() => Apply(job, result));
    }

    /// <summary>Checks which sites are silent, and retries what was blocked. Hosts call it about every 30 seconds.</summary>
    public void Tick() => Do(() =>
    {
        stuck.Clear();
        progress.SuspectSilentSites();
    });

    /// <summary>Sends a site the entries that it does not have yet.</summary>
    public void OnSiteConnected(SiteId site, Head head)
    {
        pusher.Start(site, head);
        Receive(new SiteReport(site, head, null));
    }

    /// <summary>
    /// Stores statements, reports and successful jobs that an action passes on, and all that follows from them, in one flush. The replies
    /// to the statements are valid only if this succeeds, and must not be sent before.
    /// </summary>
    /// <returns>Whether everything was stored; otherwise nothing was, and <see cref="Paused"/> has the reason.</returns>
    public bool InOneFlush(Action receive)
    {
        var isDone = OrPause(() =>
        {
            ledger.RefreshClock();
            isGathering = true;
            try
            {
                ledger.AppendInBatch(() =>
                {
                    if (Paused is { } before)
                        ledger.Append(new StorageRecovered(before.Code, PausedSince));
                    receive();
                });
            }
            catch
            {
                jobs.DiscardQueued();
                throw;
            }
            finally
            {
                isGathering = false;
            }

            Paused = null;
            jobs.StartQueued();
        });

        // Reading works when the disk is full, but not when the database is unreachable.
        OrPause(pusher.Push);

        // Deleting large files takes time, so the sites get the next round first.
        if (isDone)
            OrPause(Collect);
        return isDone;
    }

    /// <summary>Gets whether an error pauses everything.</summary>
    internal static bool IsPausing(Exception fault) =>
        fault is LamellaException { Code: ErrorCodes.DiskFull or ErrorCodes.StorageUnavailable };

    /// <summary>Appends a request of a person, or throws the reason why it is not allowed.</summary>
    internal void Ask(LedgerEvent e)
    {
        if (Paused is not null)
            Tick();
        if (Paused is { } paused)
            throw paused;
        try
        {
            ledger.RefreshClock();
            ledger.Append(e);
        }
        catch (LamellaException fault) when (fault.Code is ErrorCodes.LedgerBroken or ErrorCodes.StatementInvalid)
        {
            // The ledger is valid; only the request broke a rule.
            throw new LamellaException(ErrorCodes.RequestRefused, fault.Fault, "Check the ledger: ./lamella ledger show FOLDER", fault);
        }

        Do(() => { });
    }

    /// <summary>
    /// Runs an action and everything that follows from it, and stores the result in one flush. A full disk or an unreachable database
    /// pauses everything; nothing is stored in part.
    /// </summary>
    /// <returns>Whether the action succeeded.</returns>
    private bool Do(Action action)
    {
        if (!isGathering)
            return InOneFlush(() => Do(action));
        action();
        Advance();
        return true;
    }

    private bool OrPause(Action action)
    {
        try
        {
            action();
            return true;
        }
        catch (LamellaException fault) when (IsPausing(fault))
        {
            Pause(fault);
            return false;
        }
    }

    private void Apply(CoordinatorJob job, CoordinatorJobResult result) =>
        JobResultHandler.Apply(ledger, job, result, setup.Rules, ledger.Now);

    private void OnEventAppended(LedgerEvent e, FederationState state)
    {
        // Only these events make files unnecessary.
        collectDue |= e is RoundRecorded or RunEnded;
        pusher.Record(e, state.Head.Index);
        setup.OnEventAppended?.Invoke(e, state);
    }

    private void Advance()
    {
        long before;
        do
        {
            before = ledger.State.Head.Index;
            foreach (var run in ledger.State.OpenRuns.Where(r => !stuck.ContainsKey(r)))
                runner.Advance(run, ledger.Now);
            foreach (var run in ledger.State.Runs.Values.Where(
                r => r.Phase == RunPhase.Ended && !r.LateUpdates.IsEmpty && !stuck.ContainsKey(r.Run)))
                runner.SetLateUpdatesAside(run.Run);
            foreach (var (job, result) in jobs.RunShortJobs())
                Apply(job, result);
        }
        while (ledger.State.Head.Index != before);

        progress.ExpectWork();
    }

    private void Collect()
    {
        if (!collectDue || !jobs.IsEmpty)
            return;
        BlobCollector.Collect(setup.Blobs, Reachable);
        collectDue = false;
    }

    /// <summary>Lists the files in use. Received files are kept until a statement names them.</summary>
    private HashSet<string> Reachable() =>
    [
        .. ledger.State.Runs.Values.SelectMany(r => r.GetReferencedBlobs()),
        .. ledger.State.Studies.Values.Where(s => s.Cancellation is null).SelectMany(s => s.Protocol.Start?.Files ?? []),
        .. setup.GetPendingBlobs?.Invoke() ?? [],
    ];

    private void ForkedAt(SiteReport report) => receiver.RecordRejectionOnce(
        report.Site, ErrorCodes.LedgerForked, $"its copy has an entry {report.Head.Index} that this ledger does not have");

    private void Pause(LamellaException fault)
    {
        if (Paused is null)
            PausedSince = ledger.Now;
        Paused = fault;
    }
}
