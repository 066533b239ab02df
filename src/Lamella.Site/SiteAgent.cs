namespace Lamella.Site;

/// <summary>
/// Makes a site's decisions: maintains its copy of the ledger, signs its statements, and executes approved orders, one at a time. Not
/// thread-safe; the host calls it on one thread.
/// </summary>
public sealed class SiteAgent
{
    /// <summary>Time between two progress reports of an order, in milliseconds. The first report is sent at once.</summary>
    private const long ReportPause = 1000;

    private readonly SiteAgentDependencies setup;
    private readonly LedgerCopy copy;
    private readonly FairQueue queue = new();
    private readonly RetrySchedule retries = new();
    private readonly ScoringScheduler scoring;
    private readonly EgressRules rules;
    private readonly SiteStatements statements;
    private readonly WorkResults results;
    private (RoundOrder Order, long Step, long Steps)? current;
    private long lastEnd = -1;
    private long reported;
    private (RunId, int)? reportedOf;
    private int edition;

    /// <summary>Opens and verifies the stored data. Call <see cref="Tick"/> to start work.</summary>
    public SiteAgent(SiteAgentDependencies setup)
    {
        this.setup = setup;
        scoring = new ScoringScheduler(setup.ScoresModels, setup.Site, order => OnAssigned(order));
        copy = new LedgerCopy(setup.LedgerStore, setup.Coordinator, setup.Site, setup.Signer.PublicKey);
        statements = new SiteStatements(setup, copy);
        rules = new EgressRules(setup.Policy, setup.Time);
        results = new WorkResults(setup, statements, rules, retries, scoring);
        statements.DropAccepted();
    }

    /// <summary>Gets the state of the federation, including the site's unsent statements.</summary>
    public FederationState View => statements.View;

    public Head Head => copy.State.Head;

    /// <summary>Gets why the site has stopped: the ledger is invalid or forked. Null while the site works.</summary>
    public LamellaException? StopReason { get; private set; }

    /// <summary>Gets the coordinator's last rejection, until the site makes another statement of the same kind; null for none.</summary>
    public LamellaException? LastRejection => statements.LastRejection;

    /// <summary>Gets why approval or policy blocked the last update; null for none.</summary>
    public LamellaException? LastBlockedUpdate => results.HeldBack;

    /// <summary>Gets the statements that are not in the ledger yet, in order.</summary>
    public IReadOnlyList<SignedStatement> Unsent => statements.Unsent;

    /// <summary>Gets the current order with its finished and total steps; null for none.</summary>
    public (RoundOrder Order, long Step, long Steps)? Current => current;

    /// <summary>
    /// Gets or sets the action that starts an order, or stops work when it gets null. After it has returned, the previous order commits
    /// nothing.
    /// </summary>
    public Action<SiteOrder?> OnAssigned { get; set; } = _ => { };

    /// <summary>Gets or sets whether new work is paused; running work continues. Call <see cref="Tick"/> after a change.</summary>
    public bool IsPaused { get; set; }

    /// <summary>Gets a study that the site has received.</summary>
    /// <exception cref="LamellaException">The study does not exist.</exception>
    public StudyState RequireStudy(string hash) => View.Studies.GetValueOrDefault(hash)
        ?? throw new LamellaException(ErrorCodes.RequestRefused, $"Unknown study: {hash}.",
            "List the studies: ./lamella site status FOLDER");

    /// <summary>Approves a study within limits.</summary>
    /// <exception cref="LamellaException">The study does not exist, or has another purpose.</exception>
    public void Approve(string study, string purpose, ImmutableArray<string> metrics, string approver, string role, long? expires,
        long minSamples, long maxSamples, string? cohort = null)
    {
        // Failed work may succeed with the new data or limits, and running work must start again with them.
        retries.Clear();
        if (current?.Order.Run.ProtocolSha256 == study)
            StopWork();
        Answer((number, seen) =>
            new StudyApproved(setup.Site, number, seen, study, purpose, metrics, approver, role, expires, minSamples, maxSamples, cohort));
    }

    public void Reject(string study, string person, string reason) =>
        Answer((number, seen) => new StudyRefused(setup.Site, number, seen, study, person, reason));

    /// <summary>Reports the result of checking a study with the site's data.</summary>
    /// <param name="code">Code of the first error; empty when there are no problems.</param>
    /// <param name="patients">Number of training patients in the smallest split; null to keep it secret.</param>
    public void SubmitCheck(string study, string code, long? patients) =>
        Submit((number, seen) => new DataChecked(setup.Site, number, seen, study, code, patients));

    /// <summary>Sends what tissue pathologists saw in the tiles that decide a model's results.</summary>
    /// <param name="register">Registers the counts as released, before they leave.</param>
    /// <exception cref="LamellaException">Approval or policy do not allow it.</exception>
    public void SubmitTileCounts(RunId run, TileCounts counts, Action register) => Answer((number, seen) =>
    {
        var statement = new TilesReviewed(setup.Site, number, seen, run, counts);
        if (rules.GetBlockingReason(View, statement) is var (code, reason))
            throw new LamellaException(code, $"The counts of tiles were not sent: {reason}.",
                "To allow it, list tile-counts under metrics in the site's policy.yaml, and approve the study with it.");
        register();
        return statement;
    });

    /// <summary>Revokes the approval of a study. Its work stops before this method returns, even without a connection.</summary>
    public void Revoke(string study, string person, string reason) =>
        Answer((number, seen) => new ApprovalRevoked(setup.Site, number, seen, study, person, reason));

    /// <summary>Accepts entries from the coordinator.</summary>
    public void Receive(IReadOnlyList<LedgerEntry> entries)
    {
        if (StopReason is not null)
            return;
        try
        {
            var news = copy.Accept(entries);
            statements.Refresh();
            for (var i = 0; i < news.Count; i++)
            {
                if (news[i] is RunEnded over && copy.State.StudyOf(over.Run).Answers.ContainsKey(setup.Site))
                    lastEnd = Head.Index - news.Count + 1 + i;
            }

            // Request the missing entries now, not at the next tick.
            if (copy.IsBehind && news.Count > 0)
                Report();
        }
        catch (LamellaException fault) when (fault.Code is ErrorCodes.LedgerBroken or ErrorCodes.LedgerForked or ErrorCodes.SiteReplaced
            or ErrorCodes.LedgerUnreadable or ErrorCodes.StatementInvalid)
        {
            StopReason = fault;
            StopWork();
            scoring.Stop();
            return;
        }
        catch (LamellaException fault) when (fault.Code is ErrorCodes.DiskFull)
        {
            // No entry was accepted; the coordinator sends them again after the next report.
        }

        ProcessLedgerChanges();
        Advance();
    }

    /// <summary>Handles the coordinator's reply to a statement.</summary>
    public void Receive(long number, StatementReply reply)
    {
        if (reply.Kind != StatementReplyKind.Rejected || Unsent.Count == 0 || Unsent[0].Statement.Number != number)
            return;
        statements.RecordRejection(Unsent[0].Statement, reply.Reason);
        switch (Unsent[0].Statement)
        {
            case StudyRefused or ApprovalRevoked when IsApproved(Unsent[0].Statement):
                // The statement is valid at this site in any case; the next tick sends it again.
                return;
            case ModelScored scored:
                scoring.RecordFailure(scored.Run, Now());
                break;
            case UpdateSubmitted update:
                retries.RecordFailure(update.Run, update.Round, Now());
                break;
        }

        var refused = Unsent[0];
        statements.Remove(s => ReferenceEquals(s, refused));
        Advance();
    }

    /// <summary>Reports progress of the current order.</summary>
    public void ReportProgress(RoundOrder order, long step, long steps)
    {
        if (current?.Order != order)
            return;
        current = (order, step, steps);
        if (reportedOf != (order.Run, order.Round) || Now() >= reported + ReportPause)
            Report();
    }

    public void Complete(RoundOrder order, WorkResult result)
    {
        if (current?.Order != order)
            return;
        current = null;
        var hasFailed = SiteRules.IsStillUseful(View, order, setup.Site, Now()) && results.Report(order, result);
        Advance();
        if (hasFailed)
            retries.RecordFailure(order.Run, order.Round, Now());
    }

    /// <summary>Reports the scores of the current scoring order, one for each requested arm.</summary>
    public void SubmitScores(ScoreOrder order, IReadOnlyList<SiteScore> scores)
    {
        if (!scoring.Complete(order))
            return;
        if (SiteRules.GetScoreOrders(View, setup.Site, Now()).Any(o => o.Run == order.Run))
            results.Report(order, scores);
        Advance();
    }

    /// <summary>Records that the current scoring order failed. It is repeated later; the error stays at the site.</summary>
    public void FailScoring(ScoreOrder order)
    {
        if (!scoring.Complete(order))
            return;
        scoring.RecordFailure(order.Run, Now());
        Advance();
    }

    /// <summary>Sends a heartbeat and unsent statements. Hosts call it about every 30 seconds, and after each reconnect.</summary>
    public void Tick()
    {
        Report();
        CommitCopy();
        if (StopReason is null)
            ProcessLedgerChanges();
        Advance();
    }

    /// <summary>Stores accepted ledger entries durably; if the disk is full, the next tick tries again.</summary>
    public void CommitCopy()
    {
        try
        {
            copy.Commit();
        }
        catch (LamellaException fault) when (fault.Code is ErrorCodes.DiskFull)
        {
        }
    }

    /// <summary>Reads the site's copy of the ledger, after storing it durably.</summary>
    /// <param name="from">The first entry.</param>
    /// <param name="maxCount">Maximum number of entries.</param>
    public IEnumerable<LedgerEntry> ReadLedger(long from = 0, int maxCount = int.MaxValue)
    {
        CommitCopy();
        return setup.LedgerStore.Read(from, maxCount);
    }

    /// <summary>Removes statements from the outbox that are in the ledger; otherwise the next statement does this.</summary>
    public void TrimOutbox() => statements.Compact();

    /// <summary>Sends the first statement that is not in the ledger yet, unless it is being sent.</summary>
    public void SendNextStatement()
    {
        if (StopReason is null && Unsent.Count > 0)
            setup.Connection.Send(Unsent[0]);
    }

    private long Now() => setup.Time.GetUtcNow().ToUnixTimeMilliseconds();

    private void Report()
    {
        (reported, reportedOf) = (Now(), current is { } at && at.Step > 0 ? (at.Order.Run, at.Order.Round) : null);
        setup.Connection.Send(
            new SiteReport(setup.Site, Head, current is { } c ? new WorkProgress(c.Order.Run, c.Order.Round, c.Step, c.Steps) : null));
    }

    /// <summary>Gets whether the ledger still contains an approval that a statement rejects or revokes.</summary>
    private bool IsApproved(SiteStatement no) =>
        copy.State.Studies.GetValueOrDefault((no as StudyRefused)?.Study ?? ((ApprovalRevoked)no).Study)
            ?.Answers.GetValueOrDefault(setup.Site) is StudyApproved;

    /// <summary>Appends a person's decision.</summary>
    /// <exception cref="LamellaException">The ledger would reject the decision.</exception>
    private void Answer(Func<long, Head, SiteStatement> create)
    {
        if (Append(create) is { } refusal)
            throw new LamellaException(ErrorCodes.RequestRefused, $"Nothing was changed: {refusal}.",
                "Check the study's status: ./lamella site status FOLDER");
        Advance();
    }

    private void Submit(Func<long, Head, SiteStatement> create)
    {
        Append(create);
        Advance();
    }

    /// <summary>Signs and stores a statement; returns the reason if the ledger would reject it.</summary>
    private string? Append(Func<long, Head, SiteStatement> create) => StopReason is { } stopped ? throw stopped : statements.Append(create);

    /// <summary>Acts on the ledger's current state; if the disk is full, the next tick tries again.</summary>
    private void ProcessLedgerChanges()
    {
        try
        {
            statements.DropAccepted();

            // Only once for each ended run: a restored copy finds the earlier statement in the ledger.
            if (!copy.IsBehind && lastEnd > (View.Sites.GetValueOrDefault(setup.Site)?.LastSeenHead?.Index ?? -1))
                Submit((number, seen) => new HeadSeen(setup.Site, number, seen));
            foreach (var (study, partner) in copy.IsBehind ? [] : SiteRules.GetOutdatedApprovals(View, setup.Site))
                Revoke(study, "the site's program",
                    $"{partner} has another key since this site approved; ask its people, then approve again");
        }
        catch (LamellaException fault) when (fault.Code is ErrorCodes.DiskFull)
        {
        }
    }

    private void Advance()
    {
        if (StopReason is not null)
            return;
        var now = Now();

        // A changed policy takes effect at once, also for waiting orders.
        if (setup.Policy?.Version is { } known && known != edition)
        {
            edition = known;
            retries.Clear();
        }

        if (current is { } c && !SiteRules.IsStillUseful(View, c.Order, setup.Site, now))
            StopWork();
        var mayBegin = !IsPaused && !copy.IsBehind;
        if (current is null && mayBegin && queue.TakeNext(SiteRules.GetRoundOrders(View, setup.Site, now).Where(o =>
            retries.CanRetry(o.Run, o.Round, now) && !HasEnded(o.Run) && setup.Policy?.CanTrain(View.StudyOf(o.Run), o.Run) is not false),
            o => o.Run.ProtocolSha256) is { } next)
        {
            scoring.Stop();
            current = (next, 0, 0);
            OnAssigned(next);
        }

        scoring.Advance(View, isTraining: current is not null || !mayBegin, HasEnded,
            run => setup.Policy?.CanScore(View.StudyOf(run), run) is not false, now);
        Withdraw(now);
        SendNextStatement();
    }

    /// <summary>Removes unsent statements that approval or policy no longer allow, and renumbers the others.</summary>
    private void Withdraw(long now)
    {
        foreach (var withdrawn in statements.Remove(s => rules.GetBlockingReason(View, s.Statement) is not null))
        {
            setup.Connection.OnWithdrawn(withdrawn);
            if (withdrawn.Statement is ModelScored scored)
                scoring.RecordFailure(scored.Run, now);
        }
    }

    /// <summary>Gets whether the study of a run was purged.</summary>
    private bool HasEnded(RunId run) => setup.Policy?.HasEnded(View.StudyOf(run)) is true;

    private void StopWork()
    {
        if (current is not null)
            OnAssigned(null);
        current = null;
    }
}
