namespace Lamella.Federation;

/// <summary>
/// The state of a federation: the fold of all events in its ledger. Coordinator, sites and verifiers all use this function, so that an
/// entry that breaks the rules is found wherever the ledger is read. Immutable.
/// </summary>
internal sealed record FederationState
{
    /// <summary>Maximum number of patients of a site, so that sums cannot overflow.</summary>
    internal const long MaxPatients = 1_000_000_000;

    /// <summary>Maximum number of steps or bytes.</summary>
    private const long MaxCount = 1_000_000_000_000_000;

    /// <summary>Gets the state before the first entry.</summary>
    public static FederationState Empty { get; } = new();

    /// <summary>Gets the name of the federation.</summary>
    public string Federation { get; init; } = "";

    /// <summary>Gets the coordinator's public key.</summary>
    public string CoordinatorKey { get; init; } = "";

    /// <summary>Gets the last entry.</summary>
    public Head Head { get; init; } = Head.Empty;

    /// <summary>Gets the time of the last entry, milliseconds since 1970 UTC.</summary>
    public long Time { get; init; }

    public ImmutableSortedDictionary<SiteId, SiteState> Sites { get; init; } = ImmutableSortedDictionary<SiteId, SiteState>.Empty;

    /// <summary>Gets the studies, by the hash of their protocol.</summary>
    public ImmutableSortedDictionary<string, StudyState> Studies { get; init; } = ImmutableSortedDictionary.Create<string, StudyState>(
        StringComparer.Ordinal);

    public ImmutableSortedDictionary<RunId, RunState> Runs { get; init; } = ImmutableSortedDictionary<RunId, RunState>.Empty;

    /// <summary>Gets the questions, by their hash.</summary>
    internal ImmutableDictionary<string, QuestionState> Questions { get; private init; } = [];

    /// <summary>Gets the runs that have not ended, in the order of their requests.</summary>
    public ImmutableArray<RunId> OpenRuns { get; init; } = [];

    /// <summary>Gets the transition table of runs and rounds.</summary>
    public RoundStateMachine StateMachine { get; init; } = RoundStateMachine.Default;

    /// <exception cref="LamellaException">
    /// The entry breaks the rules (<see cref="ErrorCodes.LedgerBroken"/>; for a statement <see cref="ErrorCodes.StatementInvalid"/>).
    /// </exception>
    public FederationState Apply(LedgerEntry entry) => Apply(EventEncoding.Decode(entry.Body.AsSpan()), entry.Time, entry.ToHead());

    /// <param name="time">Its time, milliseconds since 1970 UTC.</param>
    /// <param name="head">The head after it.</param>
    public FederationState Apply(LedgerEvent e, long time, Head head) =>
        StudyTimes.Record(Fold(e, time, head), e, time) with { Head = head, Time = time };

    /// <summary>Gets a run, which must exist.</summary>
    public RunState RunOf(RunId run) => Runs.GetValueOrDefault(run) ?? throw Broken($"Unknown run: {run.ToText()}.");

    public StudyState StudyOf(RunId run) =>
        Studies.GetValueOrDefault(run.ProtocolSha256) ?? throw Broken($"Unknown study: {run.ProtocolSha256}.");

    /// <summary>Gets the status of a study: that of its worst run, if it has any.</summary>
    public StudyStatus StatusOf(StudyState study)
    {
        var runs = study.Runs.Select(r => Runs[r].Status).ToList();
        if (study.Cancellation is not null)
            return StudyStatus.Cancelled;
        if (study.IsRetired && runs.Count == 0)
            return StudyStatus.Failed;
        if (runs.Count == 0 || runs.All(r => r == RunStatus.Queued))
            return study.Answers.Values.Any(a => a is StudyApproved) ? StudyStatus.Approved : StudyStatus.Proposed;
        if (runs.Any(r => r is RunStatus.Queued or RunStatus.Running or RunStatus.Waiting))
            return StudyStatus.Running;
        return runs.Contains(RunStatus.Failed) ? StudyStatus.Failed
            : runs.Contains(RunStatus.Cancelled) ? StudyStatus.Cancelled
            : runs.Contains(RunStatus.CompletedDegraded) ? StudyStatus.CompletedDegraded
            : StudyStatus.Completed;
    }

    internal NamedStudy NameOf(StudyState study) => new(study.Protocol.Study, study.Study, StatusOf(study));

    /// <summary>Gets the sites that a study or a question names; null if the hash is unknown.</summary>
    internal IEnumerable<SiteId>? FindSites(string hash) =>
        (Studies.GetValueOrDefault(hash)?.Protocol.Sites ?? Questions.GetValueOrDefault(hash)?.Question.Sites)?.Select(site => site.Id);

    private static LamellaException Broken(string what) =>
        new(ErrorCodes.LedgerBroken, what,
            "Do not use this copy of the ledger. Compare it with another site's: ./lamella ledger verify FILE --against OTHER");

    private static LamellaException Invalid(string what) =>
        new(ErrorCodes.StatementInvalid, what, "Restart the site; it then reads from the ledger which statements it has made.");

    private FederationState Fold(LedgerEvent e, long time, Head head)
    {
        if (e is not LedgerOpened && Head.Index < 0)
            throw Broken("A ledger must start with ledger-opened.");
        if (RetiredStudies.FindStudy(this, e) is { } retired)
            return RetiredStudies.Apply(e is SiteStatement signed ? RecordStatement(signed) : this, retired, e, time);
        if (e is SiteStatement statement)
            return RecordStatement(statement).ApplyStatement(statement, time);
        return e switch
        {
            LedgerOpened opened when Head.Index < 0 => this with { Federation = opened.Federation, CoordinatorKey = opened.PublicKey },
            SiteEnrolled enrolled => Enrol(enrolled, time),
            SiteRemoved removed => WithSite(SiteOf(removed.Site) with { RemovalReason = removed.Reason }),
            SiteSuspected suspected => WithSite(SiteOf(suspected.Site) with { SuspicionReason = suspected.Reason }),
            SiteReturned returned => WithSite(SiteOf(returned.Site) with { SuspicionReason = null }),
            StatementRefused or StorageRecovered => this,
            StudyProposed proposed => Propose(proposed, time),
            QuestionAsked asked => Ask(asked, time),
            StudyCancelled cancelled => WithStudy(StudyNamed(cancelled.Study) is { Cancellation: null } study
                ? study with { Cancellation = cancelled } : throw Broken("The study is already cancelled.")),
            TissueAsked asked => AskTissue(asked),
            RunQueued queued => Queue(queued),
            AttemptOpened attempt => WithStudy(AttemptReducer.Open(StudyNamed(attempt.Study), attempt, this, time)),
            _ => FoldRun(e, time, head),
        };
    }

    private FederationState FoldRun(LedgerEvent e, long time, Head head) => e switch
    {
        RunOpened o => WithRun(RunReducer.Open(Step(o.Run, RunStep.Open), o, this, time)),
        RoundOpened o => WithRun(RunReducer.OpenRound(Step(o.Run, RunStep.OpenRound), o, StudyOf(o.Run))),
        SitesSelected o => WithRun(RunReducer.Select(Step(o.Run, RunStep.SelectSites), o, this, time)),
        ModelPublished o => WithRun(RunReducer.Publish(Step(o.Run, RunStep.PublishModel), o, head, time)),
        RunRestarted o => WithRun(AttemptReducer.Restart(Step(o.Run, RunStep.Restart), o, StudyOf(o.Run))),
        SiteStarted o => WithRun(RunReducer.Move(Step(o.Run, RunStep.StartSite), o.Round, o.Site, RunStep.StartSite, "")),
        SiteExcluded o => WithRun(RunReducer.Move(Step(o.Run, RunStep.ExcludeSite), o.Round, o.Site, RunStep.ExcludeSite, o.Reason)),
        UpdateAccepted o => WithRun(RunReducer.Accept(Step(o.Run, RunStep.AcceptUpdate), o, StudyOf(o.Run), time)),
        UpdateRejected o => WithRun(RunReducer.Reject(Step(o.Run, RunStep.RejectUpdate), o)),
        UpdateLate o => WithRun(RunReducer.ResolveLate(Step(o.Run, RunStep.ResolveLate), o)),
        RunWaiting o => WithRun(Step(o.Run, RunStep.Wait) with { WaitingReason = o.Reason, Status = RunStatus.Waiting }),
        RunContinued o => WithRun(Step(o.Run, RunStep.Continue) with { WaitingReason = "", Status = RunStatus.Running }),
        RoundClosed o => WithRun(RunReducer.Close(Step(o.Run, RunStep.Close), o, this, time)),
        RoundAggregated o => WithRun(RunReducer.Aggregate(Step(o.Run, RunStep.Aggregate), o, StudyOf(o.Run))),
        RoundRecorded o => WithRun(RunReducer.Record(Step(o.Run, RunStep.Record), o, StudyOf(o.Run))),
        RunEnded o => WithRun(RunReducer.End(Step(o.Run, RunStep.End), o,
            StudyOf(o.Run)) with
        { EndIndex = Head.Index + 1, EndTime = time }) with
        { OpenRuns = OpenRuns.Remove(o.Run) },
        _ => throw Broken($"A {e.GetType().Name} is not allowed here."),
    };

    /// <summary>Checks the number of a statement; they have no gaps.</summary>
    private FederationState RecordStatement(SiteStatement statement)
    {
        var site = SiteOf(statement.Site);
        if (site.IsRemoved)
            throw Invalid($"The identity of {statement.Site} was revoked.");
        if (statement.Number != site.StatementCount + 1)
            throw Invalid($"{statement.Site} must continue with statement {site.StatementCount + 1}, not {statement.Number}.");
        return WithSite(site with { StatementCount = statement.Number, LastSeenHead = statement.Seen });
    }

    private FederationState ApplyStatement(SiteStatement statement, long time)
    {
        switch (statement)
        {
            case HeadSeen:
                return this;
            case StudyApproved approved:
                if (StudyNamed(approved.Study).Proposal.Purpose != approved.Purpose)
                    throw Invalid($"{approved.Site} approves a purpose that was not proposed.");
                if (approved.LeastSamples < 1 || approved.MostSamples < approved.LeastSamples || approved.MostSamples > MaxPatients)
                    throw Invalid($"{approved.Site} approves {approved.LeastSamples} to {approved.MostSamples} samples.");
                return Answer(approved.Study, approved, time);
            case StudyRefused refused:
                return Answer(refused.Study, refused, time);
            case ChangeRequested request:
                return RecordRequest(request);
            case RecipientApproved allowed:
                if (RecipientRules.GetRejectionReason(this, allowed) is { } fault)
                    throw Invalid($"The recipient cannot be approved: {fault}.");
                var trained = StudyNamed(allowed.Study);
                return WithStudy(trained with { Recipients = trained.Recipients.Add((allowed.Site, allowed.Recipient)) });
            case ApprovalRevoked revoked:
                return Answer(revoked.Study, revoked, time);
            case MaskKeyOffered key:
                return WithStudy(AttemptReducer.Offer(StudyNamed(key.Study), key, SiteOf(key.Site).PublicKey));
            case QuestionAnswered answer:
                return Questions.GetValueOrDefault(answer.Study) is { } question && question.Accepts(answer)
                    ? WithQuestion(question.Add(answer, time, Questions.Values))
                    : throw Invalid($"{answer.Site}'s answer fits no question that names it.");
            case DataChecked tried:
                var study = StudyNamed(tried.Study);
                if (study.Protocol.Sites.All(s => s.Id != tried.Site) || tried.TrainingPatients > MaxPatients)
                    throw Invalid($"{tried.Site} checked a study that does not name it, or reports too many patients.");
                return this
                    with
                { Studies = Studies.SetItem(study.Study, study with { Checks = study.Checks.SetItem(tried.Site, tried) }) };
            case UpdateSubmitted update:
                if (!IsPossible(update))
                    throw Invalid($"{update.Site}'s update contains an invalid count.");
                var submitted = ApplyRoundStatement(update.Run, update.Round, update.Site, RunStep.SubmitUpdate,
                    run => RunReducer.Submit(run, update), run => RunReducer.SubmitLate(run, update));
                if (StudyOf(update.Run) is var resumed && resumed.Failures.ContainsKey(update.Site))
                    submitted = submitted.WithStudy(resumed with { Failures = resumed.Failures.Remove(update.Site) });
                var updated = submitted.StudyOf(update.Run);
                var isCharged = update.Round > 0 && updated.Plan.HasGuarantee(update.Site);
                return isCharged ? submitted.WithStudy(AttemptReducer.Count(updated, update)) : submitted;
            case WorkFailed failed:
                var step = failed.Final ? RunStep.ExcludeSite : RunStep.FailSite;
                var moved = ApplyRoundStatement(failed.Run, failed.Round, failed.Site, step, run =>
                    RunReducer.Move(run, failed.Round, failed.Site, step, $"{failed.Code}; the site's own record says more"), run => run);
                return failed.Code == ErrorCodes.AttemptEnded ? moved
                    : moved.WithStudy(StudyOf(failed.Run)
                    with
                    { Failures = StudyOf(failed.Run).Failures.SetItem(failed.Site, failed.Code) });
            case ModelScored scored:
                var over = Runs.GetValueOrDefault(scored.Run) ?? throw Invalid($"Unknown run: {scored.Run.ToText()}.");
                if (ScoreRules.GetRejectionReason(over, StudyOf(scored.Run), SiteOf(scored.Site), scored, time) is { } why)
                    throw Invalid($"{scored.Site}'s score is invalid: {why}.");
                return WithRun(over with { Scores = over.Scores.Add(scored) });
            case OwnModelSent sent:
                return AddSentModel(sent, time);
            case OwnModelsTested tested:
                return AddOwnModelTest(tested, time);
            case TissueReported report:
                return RecordTissueTurn(report);
            case TilesReviewed reviewed:
                return AddTileCounts(reviewed, time);
            default:
                throw Broken($"A {statement.GetType().Name} is not allowed here.");
        }
    }

    private FederationState AddSentModel(OwnModelSent sent, long time)
    {
        var run = Runs.GetValueOrDefault(sent.Run) ?? throw Invalid($"Unknown run: {sent.Run.ToText()}.");
        if (OwnModelRules.GetRejectionReason(this, run, sent, time) is { } reason)
            throw Invalid($"{sent.Site}'s own model is invalid: {reason}.");
        return WithRun(run with { SentModels = run.SentModels.Add(sent) });
    }

    private FederationState AddOwnModelTest(OwnModelsTested tested, long time)
    {
        var run = Runs.GetValueOrDefault(tested.Run) ?? throw Invalid($"Unknown run: {tested.Run.ToText()}.");
        if (OwnModelRules.GetRejectionReason(this, run, tested, time) is { } reason)
            throw Invalid($"{tested.Site}'s test of own models is invalid: {reason}.");
        return WithRun(run with { OwnModelTests = run.OwnModelTests.Add(tested) });
    }

    /// <summary>Checks that counts can be summed over all sites.</summary>
    private static bool IsPossible(UpdateSubmitted update) =>
        update.Samples is >= 0 and <= MaxPatients && update.HoldoutSamples is >= 0 and <= MaxPatients
        && new[] { update.Bytes, update.FirstStep, update.Steps, update.BytesReceived }.All(n => n is >= 0 and <= MaxCount);

    /// <summary>Applies a site's statement about a round, in time or late.</summary>
    private FederationState ApplyRoundStatement(RunId id, int round, SiteId site, RunStep step, Func<RunState, RunState> inTime,
        Func<RunState, RunState> late)
    {
        var run = Runs.GetValueOrDefault(id) ?? throw Invalid($"Unknown run: {id.ToText()}.");
        var isOpen = StateMachine.CanTake(run.Phase, step) && run.CurrentRound!.Round == round
            && run.CurrentRound.Sites.TryGetValue(site, out var inRound) && SiteStages.Allows(inRound.Stage, step);
        return WithRun(isOpen ? inTime(Step(id, step))
            : late(Step(id, RunStep.SubmitLate)) with { LastLateRounds = run.LastLateRounds.SetItem(site, round) });
    }

    private RunState Step(RunId id, RunStep step)
    {
        var run = RunOf(id);
        return run with { Phase = StateMachine.GetNext(run.Phase, step) };
    }

    /// <summary>Enrols a site. A new key ends all approvals, because nobody can prove that the same people have both keys.</summary>
    private FederationState Enrol(SiteEnrolled enrolled, long time)
    {
        if (Sites.GetValueOrDefault(enrolled.Site) is not { } known)
            return WithSite(new SiteState(enrolled.Site, enrolled.PublicKey));
        if (known.PublicKey == enrolled.PublicKey)
            return WithSite(known with { RemovalReason = null });
        var index = Head.Index + 1;
        var studies = Studies.SetItems(
            Studies.Values.Select(s => KeyValuePair.Create(s.Study, Reapprovals.Replace(s, enrolled.Site, index, time))));
        return (this with { Studies = studies }).WithSite(known with
        {
            PublicKey = enrolled.PublicKey,
            RemovalReason = null,
            KeyReplacedAt = time,
            KeyChangeIndex = index,
            Replaced = known,
        });
    }

    private FederationState Ask(QuestionAsked asked, long time) => !Questions.ContainsKey(asked.Study)
        && ProtocolEncoding.HashText(asked.Protocol) == asked.Study && StudyQuestion.Decode(asked.Protocol) is { } question
            ? WithQuestion(new QuestionState(asked.Study, question, asked.Purpose, asked.AskedBy, time, []))
            : throw Broken("The question is invalid, or was asked already.");

    private FederationState AskTissue(TissueAsked asked)
    {
        var study = StudyNamed(asked.Study);
        if (TileReviewRules.GetRejectionReason(this, study, asked) is { } reason)
            throw Broken(reason);
        return WithStudy(TileReviewRules.Ask(this, study, asked));
    }

    private FederationState AddTileCounts(TilesReviewed reviewed, long time)
    {
        if (!Runs.ContainsKey(reviewed.Run))
            throw Invalid($"Unknown run: {reviewed.Run.ToText()}.");
        if (TileReviewRules.GetRejectionReason(this, SiteOf(reviewed.Site), reviewed, time) is { } reason)
            throw Invalid($"{reviewed.Site}'s counts of tiles are invalid: {reason}.");
        var study = StudyOf(reviewed.Run);
        return WithStudy(study with { TileReviews = study.TileReviews.SetItem(reviewed.Site, reviewed) });
    }

    private FederationState RecordTissueTurn(TissueReported report)
    {
        var study = StudyNamed(report.Study);
        if (study.Protocol.Sites.All(s => s.Id != report.Site) || TissueQuestion.Of(study) is null)
            throw Invalid($"The study asks {report.Site} for no tissue review.");
        return WithStudy(study with { TissueReports = study.TissueReports.SetItem(report.Site, report) });
    }

    private FederationState Propose(StudyProposed proposed, long time)
    {
        if (ProtocolEncoding.GetReadError(proposed.Protocol) is { } unreadable)
            throw Broken(unreadable);
        var protocol = ProtocolEncoding.Decode(Encoding.UTF8.GetBytes(proposed.Protocol));
        if (ProtocolEncoding.Hash(protocol) != proposed.Study)
            throw Broken($"The hash of the proposed protocol is not {proposed.Study}.");

        if (protocol is not
            {
                Strategies.IsDefaultOrEmpty: false, Seeds.IsDefaultOrEmpty: false, Sites.IsDefaultOrEmpty: false,
                Training: { Rounds: >= 0, Batch: > 0, Accumulate: > 0 }
            }
            || (protocol.Training.Rounds == 0 && !protocol.IsEvaluation)
            || protocol.Strategies.Select(s => s.Name).Distinct(StringComparer.Ordinal).Count() < protocol.Strategies.Length)
            throw Broken("The proposed protocol has no strategy, seed, site, round or batch, or a strategy twice.");

        if (!StudyModels.AreValid(protocol))
            throw Broken("The proposed protocol's models do not match its strategies, or it names no primary model.");
        if (protocol.Start?.Files.All(EventValidator.IsHash) is false)
            throw Broken("The proposed protocol does not name its model by a hash.");
        if (!protocol.IsRetired)
            RequireRecipe(protocol, proposed);
        if (!protocol.IsRetired && RecipientRules.ListMissing(this, protocol).Any())
            throw Broken("A hospital that trained the model has not approved all its recipients.");
        if (Studies.ContainsKey(proposed.Study))
            throw Broken("The study is already proposed.");
        return WithStudy(new StudyState(proposed.Study, protocol, proposed)
        {
            ModelRuns = FindRuns(protocol.Start),
            Updated = UpdatedStudy.Find(this, protocol.Updates),
            ProposedAt = time,
        });
    }

    private static void RequireRecipe(StudyProtocol protocol, StudyProposed proposed)
    {
        if (MaskRequirements.FindConflicts(protocol).FirstOrDefault() is { } conflict)
            throw Broken($"The proposed protocol is invalid: {conflict.Fault}");

        // Earlier releases asked for exact totals in fewer studies.
        var asked = SiteMetrics.AskedBy(protocol);
        var isOlder = protocol.HasOlderTotals && proposed.Metrics.SequenceEqual(asked.Remove(SiteMetrics.ExactTotals));
        if (!isOlder && !proposed.Metrics.SequenceEqual(asked))
            throw Broken("The proposal does not ask for the figures that its protocol needs.");
    }

    /// <summary>Finds the runs that ended with a model, and those that trained the models from which they started.</summary>
    internal ImmutableArray<RunId> FindRuns(StartSpec? start) => start is null ? []
        : [.. Runs.Values.Where(r => r.IsScorable && (r.Model == start.Model || r.Model == start.Origin))
            .SelectMany(r => StudyOf(r.Run).ModelRuns.Prepend(r.Run)).Distinct()];

    public FederationState Queue(RunQueued queued)
    {
        var study = StudyOf(queued.Run);
        if (study.Cancellation is not null || Runs.ContainsKey(queued.Run)
            || study.Protocol.Strategies.All(s => s.Name != queued.Run.Strategy))
            throw Broken($"Run {queued.Run.ToText()} is not possible: it exists already, its study was cancelled, or the protocol has no "
                + "such strategy.");
        return WithStudy(study with { Runs = study.Runs.Add(queued.Run) })
            with
        { Runs = Runs.Add(queued.Run, new RunState(queued.Run)), OpenRuns = OpenRuns.Add(queued.Run) };
    }

    private FederationState Answer(string study, SiteStatement answer, long time)
    {
        var state = StudyNamed(study);
        if (state.Protocol.Sites.All(s => s.Id != answer.Site))
            throw Invalid($"The study does not name {answer.Site}.");
        return WithStudy(Reapprovals.Answer(AttemptReducer.Answer(state, answer, time), answer));
    }

    private FederationState RecordRequest(ChangeRequested request)
    {
        var study = StudyNamed(request.Study);
        if (study.Protocol.Sites.All(s => s.Id != request.Site))
            throw Invalid($"The study does not name {request.Site}.");
        return WithStudy(study with { ChangeRequests = study.ChangeRequests.SetItem(request.Site, request) });
    }

    private StudyState StudyNamed(string study) => Studies.GetValueOrDefault(study) ?? throw Invalid($"Unknown study: {study}.");

    private SiteState SiteOf(SiteId site) => Sites.GetValueOrDefault(site) ?? throw Broken($"Unknown site: {site}.");

    private FederationState WithSite(SiteState site) => this with { Sites = Sites.SetItem(site.Site, site) };

    public FederationState WithStudy(StudyState study) => this with { Studies = Studies.SetItem(study.Study, study) };

    private FederationState WithQuestion(QuestionState asked) => this with { Questions = Questions.SetItem(asked.Hash, asked) };

    public FederationState WithRun(RunState run) => this with { Runs = Runs.SetItem(run.Run, run) };
}
