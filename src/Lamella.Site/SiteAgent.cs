namespace Lamella.Site;

/// <summary>
/// Makes a site's decisions, each by one of its parts: follows the ledger, signs statements, and schedules approved orders, one at a time.
/// Not thread-safe; the host calls it on one thread.
/// </summary>
internal sealed class SiteAgent
{
    private readonly SiteAgentDependencies setup;
    private readonly LedgerCopy copy;
    private readonly SiteStatements statements;
    private readonly LedgerFollower ledger;
    private readonly TrainingScheduler training;
    private readonly ScoringScheduler scoring;
    private readonly Heartbeats heartbeats;
    private readonly EgressRules rules;
    private readonly WorkResults results;
    private readonly AttemptFollower attempts;

    /// <summary>The number of exclusions that are entered, but not yet stored.</summary>
    private int openExclusions;

    /// <summary>Opens and verifies the stored data. Call <see cref="Tick"/> to start work.</summary>
    public SiteAgent(SiteAgentDependencies setup)
    {
        this.setup = setup;
        copy = new LedgerCopy(setup.LedgerStore, setup.Coordinator, setup.Site, setup.Signer.PublicKey);
        statements = new SiteStatements(setup, copy);
        ledger = new LedgerFollower(setup.Site, copy, statements);
        training = new TrainingScheduler(setup.Site, setup.Policy, order => OnAssigned(order)) { AmendOrder = setup.AmendOrder };
        scoring = new ScoringScheduler(setup.ScoresModels, setup.Site, setup.Policy, order => OnAssigned(order));
        heartbeats = new Heartbeats(setup, copy, training);
        rules = new EgressRules(setup.Policy, setup.Time);
        results = new WorkResults(setup, statements, rules, training.Retries, scoring);
        attempts = new AttemptFollower(setup, statements, training.Retries);
        statements.DropAccepted();
    }

    /// <summary>Gets the state of the federation, including the site's unsent statements.</summary>
    public FederationState View => statements.View;

    public Head Head => copy.State.Head;

    /// <summary>Gets why the site has stopped: the ledger is invalid or forked. Null while the site works.</summary>
    public LamellaException? StopReason => ledger.StopReason;

    /// <summary>Gets the coordinator's last rejection, until the site makes another statement of the same kind; null for none.</summary>
    public LamellaException? LastRejection => statements.LastRejection;

    /// <summary>Gets why approval or policy blocked the last update; null for none.</summary>
    public LamellaException? LastBlockedUpdate => results.HeldBack;

    /// <summary>Gets the statements that are not in the ledger yet, in order.</summary>
    public IReadOnlyList<SignedStatement> Unsent => statements.Unsent;

    /// <summary>Gets the current order with its finished and total steps; null for none.</summary>
    public (RoundOrder Order, long Step, long Steps)? Current => training.Current;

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
            new NextStep("List the studies", "site status"));

    /// <summary>Approves a study within limits.</summary>
    /// <exception cref="LamellaException">The study does not exist, or has another purpose.</exception>
    public void Approve(string study, string purpose, ImmutableArray<string> metrics, string approver, string role, long? expires,
        long minSamples, long maxSamples, string? cohort = null, string? receivingKey = null, bool sendsOwnModel = false)
    {
        // Failed work may succeed with the new data or limits, and running work must start again with them.
        training.Retries.Clear();
        if (Current?.Order.Run.ProtocolSha256 == study)
            training.Stop();
        Answer((number, seen) =>
            new StudyApproved(setup.Site, number, seen, study, purpose, metrics, approver, role, expires, minSamples, maxSamples, cohort)
            {
                ReceivingKey = receivingKey,
                SendsOwnModel = sendsOwnModel ? true : null,
            });
    }

    public void Reject(string study, string person, string reason) =>
        Answer((number, seen) => new StudyRefused(setup.Site, number, seen, study, person, reason));

    /// <summary>Asks for a change to a study, without deciding on it.</summary>
    public void RequestChange(string study, string person, string reason) =>
        Answer((number, seen) => new ChangeRequested(setup.Site, number, seen, study, person, reason));

    /// <summary>Lets another hospital receive a study's models, to test them.</summary>
    public void ApproveRecipient(string study, SiteId recipient, string person) =>
        Answer((number, seen) => new RecipientApproved(setup.Site, number, seen, study, recipient, person));

    /// <summary>Gets whether the coordinator has rejected the site's last request for a change, which was about a study.</summary>
    internal bool IsRequestRejected(string study) => statements.Rejected is ChangeRequested request && request.Study == study;

    /// <summary>Reports the result of checking a study with the site's data.</summary>
    /// <param name="code">Code of the first error; empty when there are no problems.</param>
    /// <param name="patients">Number of training patients in the smallest split; null to keep it secret.</param>
    public void SubmitCheck(string study, string code, long? patients)
    {
        Append((number, seen) => new DataChecked(setup.Site, number, seen, study, code, patients));
        Advance();
    }

    /// <summary>Sends what tissue pathologists saw in the tiles that decide a model's results.</summary>
    /// <param name="register">Registers the counts as released, before they leave.</param>
    /// <exception cref="LamellaException">Approval or policy do not allow it.</exception>
    public void SubmitTileCounts(RunId run, TileCounts counts, Action register) => Answer((number, seen) =>
    {
        RequireTileCountsAllowed(run);
        register();
        return new TilesReviewed(setup.Site, number, seen, run, counts);
    });

    /// <summary>Checks that counts about a run may leave. That does not depend on their numbers, so it is known before a review.</summary>
    /// <exception cref="LamellaException">Approval or policy do not allow it.</exception>
    internal void RequireTileCountsAllowed(RunId run)
    {
        var statement = new TilesReviewed(setup.Site, Number: 0, Head, run, new TileCounts(0, 0, null, []));
        if (rules.GetBlockingReason(View, statement) is not { } refusal)
            return;
        var allow = new NextStep("The policy must list tile-counts under metrics, and record the consortium's agreement. To record it",
            "site policy", "FOLDER --agreement TITLE")
        {
            OnPage = "They leave only if the page Policy allows them, and records the consortium's agreement.",
        };
        var approve = new NextStep("Approve the study again, with these counts", "site approve", "--help")
        {
            OnPage = "A data steward can choose 'Decide again' on the study's page.",
        };
        throw new LamellaException(refusal.Code, $"Counts of tissue cannot be sent: {refusal.Reason}.",
            refusal.Code == ErrorCodes.PolicyRefused ? allow : approve);
    }

    /// <summary>Says who has a study's tissue review now, unless the ledger knows it.</summary>
    internal void ReportTissue(string study, TissueTurn turn)
    {
        Append((number, seen) => new TissueReported(setup.Site, number, seen, study, turn));
        Advance();
    }

    /// <summary>Answers a question with noisy counts, or declines it with a reason.</summary>
    /// <param name="book">Books the counts against the privacy budget, before they can leave.</param>
    internal void AnswerQuestion(string question, string person, string reason, QuestionCounts? counts, Action book) =>
        Answer((number, seen) =>
        {
            book();
            return new QuestionAnswered(setup.Site, number, seen, question, person, reason, counts);
        });

    /// <summary>Revokes the approval of a study. Its work stops before this method returns, even without a connection.</summary>
    public void Revoke(string study, string person, string reason) =>
        Answer((number, seen) => new ApprovalRevoked(setup.Site, number, seen, study, person, reason));

    /// <summary>Holds back all that rests on patients, while the site looks for a patient who is to be excluded.</summary>
    public void BeginExclusion() => openExclusions++;

    /// <summary>Lets work go on after <see cref="BeginExclusion"/>.</summary>
    /// <param name="isStored">Whether a patient was excluded. Work that began with her is then dropped.</param>
    public void EndExclusion(bool isStored)
    {
        try
        {
            if (isStored)
            {
                training.Stop();
                scoring.Stop();
                results.WithdrawUpdates();
            }
        }
        finally
        {
            openExclusions--;
        }

        Advance();
    }

    /// <summary>Accepts entries from the coordinator.</summary>
    public void Receive(IReadOnlyList<LedgerEntry> entries)
    {
        if (StopReason is not null)
            return;

        // Request missing entries now, not at the next tick.
        if (ledger.Accept(entries))
            heartbeats.Send();
        Respond();
    }

    /// <summary>Handles the coordinator's reply to a statement.</summary>
    public void Receive(long number, StatementReply reply)
    {
        if (reply.Kind != StatementReplyKind.Rejected || Unsent is not [var first, ..] || first.Statement.Number != number)
            return;

        // Nobody needs a warning if the site's own ledger shows that the statement came too late, or if it only said whose turn it is.
        if (first.Statement is not TissueReported && !StatementRules.CanBeOvertaken(copy.State, first.Statement))
            statements.RecordRejection(first.Statement, reply.Reason);

        // A hospital's no is valid at this site in any case; the next tick sends it again.
        if (ledger.EndsApproval(first.Statement))
            return;
        results.Drop(first);
        Advance();
    }

    /// <summary>Reports progress of the current order.</summary>
    public void ReportProgress(RoundOrder order, long step, long steps)
    {
        if (training.RecordProgress(order, step, steps))
            heartbeats.SendProgress(order);
    }

    public void Complete(RoundOrder order, WorkResult result)
    {
        if (!training.Complete(order))
            return;
        var hasFailed = SiteRules.IsStillUseful(View, order, setup.Site, setup.Now()) && results.Report(order, result);
        Advance();
        if (hasFailed)
            training.Retries.RecordFailure(order.Run, order.Round, setup.Now());
    }

    /// <summary>Reports the scores of the current scoring order, one for each requested arm.</summary>
    public void SubmitScores(ScoreOrder order, IReadOnlyList<SiteScore> scores) => Submit(order, () => results.Report(order, scores));

    /// <summary>Sends the encrypted own model of the current scoring order.</summary>
    public void SubmitOwnModel(ScoreOrder order, string file)
    {
        var bytes = OwnModelRules.GetFileLength(View.StudyOf(order.Run), order.Run, order.Recipients.Length);
        Submit(order, () => results.Sign(order,
            [(number, seen) => new OwnModelSent(setup.Site, number, seen, order.Run, file, bytes, order.Recipients)]));
    }

    /// <summary>Reports the figures of the own models that the current scoring order has tested.</summary>
    public void SubmitRivals(ScoreOrder order, ImmutableArray<RivalFigure> figures) =>
        Submit(order, () => results.Sign(order, [(number, seen) => new OwnModelsTested(setup.Site, number, seen, order.Run, figures)]));

    /// <summary>Records that the current scoring order failed. It is repeated later; the error stays at the site.</summary>
    public void FailScoring(ScoreOrder order)
    {
        if (!scoring.Complete(order))
            return;
        scoring.RecordFailure(order.Run, setup.Now());
        Advance();
    }

    /// <summary>Sends a heartbeat and unsent statements. Hosts call it about every 30 seconds, and after each reconnect.</summary>
    public void Tick()
    {
        heartbeats.Send();
        CommitCopy();
        Respond();
    }

    /// <summary>Stores accepted ledger entries durably; if the disk is full, the next tick tries again.</summary>
    public void CommitCopy() => ledger.Commit();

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
        if (StopReason is not null || Unsent is not [var next, ..] || attempts.IsObsolete(next))
            return;
        if (openExclusions > 0 && next.Statement is UpdateSubmitted or ModelScored or OwnModelSent or OwnModelsTested)
            return;
        setup.Connection.Send(next);
    }

    /// <summary>Ends the current scoring order, and reports its result if that is still asked for.</summary>
    private void Submit(ScoreOrder order, Action report)
    {
        if (!scoring.Complete(order))
            return;
        if (SiteRules.GetScoreOrders(View, setup.Site, setup.Now()).Any(o => o.Run == order.Run))
            report();
        Advance();
    }

    /// <summary>Appends a person's decision.</summary>
    /// <exception cref="LamellaException">The ledger would reject the decision.</exception>
    private void Answer(Func<long, Head, SiteStatement> create)
    {
        if (Append(create) is { } refusal)
            throw new LamellaException(ErrorCodes.RequestRefused, $"Nothing was changed: {refusal}.",
                new NextStep("Check the study's status", "site status"));
        Advance();
    }

    /// <summary>Signs and stores a statement; returns the reason if the ledger would reject it.</summary>
    private string? Append(Func<long, Head, SiteStatement> create) => StopReason is { } stopped ? throw stopped : statements.Append(create);

    /// <summary>Acts on the ledger's current state.</summary>
    private void Respond()
    {
        if (StopReason is null)
        {
            ledger.Respond();
            Advance();
            return;
        }

        training.Stop();
        scoring.Stop();
    }

    /// <summary>Starts and stops work, and sends what waits.</summary>
    private void Advance()
    {
        if (StopReason is not null)
            return;
        if (!copy.IsBehind)
            attempts.Respond();
        var now = setup.Now();
        var mayBegin = !IsPaused && !copy.IsBehind && openExclusions == 0;
        if (training.ChooseNext(View, mayBegin, now) is { } next)
        {
            scoring.Stop();
            training.Start(next);
        }

        scoring.Advance(View, isTraining: Current is not null || !mayBegin, now);
        results.WithdrawBlocked();
        SendNextStatement();
    }
}
