namespace Lamella.Federation;

/// <summary>Finds whom studies and questions wait for. It reads the ledger's state, so coordinator and sites find the same.</summary>
/// <remarks>
/// E-mails follow from this state too, because a queue of events would deliver tasks that are already done. Only the coordinator
/// sends them, so hospitals need no second opening in their firewalls. Addresses stay out of the ledger, which never deletes. No
/// message quotes a refusal, whose text could describe patients.
/// </remarks>
/// <param name="now">Milliseconds since 1970 UTC.</param>
internal sealed class StudyWaits(FederationState state, long now)
{
    /// <summary>After so long, a researcher has evidently given up a question.</summary>
    public static readonly TimeSpan QuestionPatience = TimeSpan.FromDays(30);

    /// <summary>A round that is younger needs no explanation.</summary>
    private static readonly TimeSpan ShortRound = TimeSpan.FromMinutes(1);

    /// <summary>Gets the sites without a connection, which the coordinator knows minutes before the ledger does.</summary>
    public IReadOnlyCollection<SiteId> Lost { get; init; } = [];

    /// <summary>Lists all waits, the longest first.</summary>
    public List<StudyWait> ListAll()
    {
        var all = state.Questions.Values.SelectMany(List).Concat(state.Studies.Values.SelectMany(List));
        return [.. all.OrderBy(wait => wait.Since)];
    }

    /// <summary>Lists a study's waits, at most one for each hospital.</summary>
    public List<StudyWait> List(StudyState study)
    {
        var sites = study.Protocol.Sites.Select(site => site.Id).Order();
        if (!state.StatusOf(study).IsOpen())
            return [.. sites.Select(site => FindTissue(study, site)).OfType<StudyWait>()];

        var waits = sites.Select(site => FindDecision(study, site) ?? FindWork(study, site)).OfType<StudyWait>().ToList();
        var blocking = waits.Where(wait => wait.IsBlocking).Select(wait => new SiteId(wait.Site)).ToList();
        return waits.ConvertAll(wait => AddOutlook(wait, study, blocking));
    }

    private static DateTimeOffset At(long time) => DateTimeOffset.FromUnixTimeMilliseconds(time);

    private static StudyWait Create(StudyState study, SiteId site, WaitKind kind, long since, bool isBlocking = false) =>
        new(study.Study, study.Protocol.Title, kind, site.Value, At(since)) { IsBlocking = isBlocking };

    private IEnumerable<StudyWait> List(QuestionState asked)
    {
        // A draft keeps its question's title or name, by which its study is recognised.
        var question = asked.Question;
        var later = state.Studies.Values.Where(study => study.ProposedAt > asked.Time).Select(study => study.Protocol);
        var isProposed = later.Any(protocol => protocol.Study == question.Study || protocol.Title == question.Title);
        var isReplaced = state.Questions.Values.Any(other => other.Time > asked.Time && other.Question.Study == question.Study);
        if (isProposed || isReplaced || HasPassed(QuestionPatience, asked.Time))
            return [];

        return from site in question.Sites
               where asked.AnswerOf(site.Id) is null && !IsRemoved(site.Id)
               select new StudyWait(asked.Hash, question.Title, WaitKind.Answer, site.Id.Value, At(asked.Time));
    }

    private StudyWait? FindDecision(StudyState study, SiteId site)
    {
        var decided = study.Times.Decided.GetValueOrDefault(site, study.ProposedAt);
        if (IsOut(study, site))
        {
            var endsStudy = study.Protocol.MainSites.Contains(site) && !HasQuorumWithout(study, []);
            return endsStudy ? Create(study, site, WaitKind.Refusal, decided, isBlocking: true) : null;
        }

        if (AttemptRules.GetUncoveredReason(study, site) is not null)
            return Create(study, site, WaitKind.NewApproval, study.Attempt!.OpenedAt, isBlocking: true);

        var isBlocking = IsAwaited(study, site);
        if (study.ChangeRequests.ContainsKey(site))
            return Create(study, site, WaitKind.Change, decided, isBlocking);
        if (Reapprovals.IsDue(state, study, site))
            return Create(study, site, WaitKind.NewApproval, study.KeyChange!.Time, isBlocking);
        if (study.Answers.GetValueOrDefault(site) is StudyApproved approval)
            return approval.Expires <= now ? Create(study, site, WaitKind.NewApproval, approval.Expires.Value, isBlocking) : null;
        return Create(study, site, state.Sites.ContainsKey(site) ? WaitKind.Approval : WaitKind.Joining, study.ProposedAt, isBlocking);
    }

    private StudyWait? FindWork(StudyState study, SiteId site)
    {
        if (study.Attempt is { HasAllKeys: false } attempt)
        {
            var owesKey = attempt.Sites.ContainsKey(site) && !attempt.Keys.ContainsKey(site);
            var isLate = Lost.Contains(site) || HasPassed(ShortRound, attempt.OpenedAt);
            return owesKey && isLate ? Create(study, site, WaitKind.Silence, attempt.OpenedAt, isBlocking: true) : null;
        }

        var waits = ListOpenRuns(study).Select(run => FindWork(study, site, run)).OfType<StudyWait>();
        return waits.OrderByDescending(wait => wait.IsBlocking).ThenBy(wait => wait.Since).FirstOrDefault();
    }

    private StudyWait? FindWork(StudyState study, SiteId site, RunState run)
    {
        if (!AwaitedSites.Of(run).Contains(site))
            return null;

        var round = run.CurrentRound!;
        var runWaits = run.Phase == RunPhase.Waiting;
        if (round.Sites[site].Stage == SiteStage.Failed)
            return Create(study, site, WaitKind.Failure, round.PublishedAt, runWaits);

        // A round with its quorum closes without a suspected site. Until the suspicion, it waits for a lost one.
        if (state.Sites[site].SuspicionReason is not null)
            return Create(study, site, WaitKind.Silence, round.PublishedAt, runWaits);
        if (Lost.Contains(site))
            return Create(study, site, WaitKind.Silence, round.PublishedAt, isBlocking: true);

        var isBehind = round.Accepted.Any() && HasPassed(ShortRound, round.PublishedAt);
        return isBehind ? Create(study, site, WaitKind.Work, round.PublishedAt) : null;
    }

    private StudyWait? FindTissue(StudyState study, SiteId site)
    {
        if (!TileReviewRules.IsDue(state, study, site, now))
            return null;

        return study.FindTissueTurn(site) switch
        {
            TissueTurn.Refused => null,
            TissueTurn.Signing => Create(study, site, WaitKind.TissueSignature, study.Times.Tissue[site]),
            _ => Create(study, site, WaitKind.TissueReview, Math.Max(study.Times.AskedForTissue, study.Times.Ended)),
        };
    }

    private StudyWait AddOutlook(StudyWait wait, StudyState study, List<SiteId> blocking)
    {
        if (!wait.IsBlocking || !HasQuorumWithout(study, []))
            return wait;
        if (!HasQuorumWithout(study, blocking))
            return wait with { IsNeeded = !HasQuorumWithout(study, [new SiteId(wait.Site)]) };

        // Each answer gives the others the whole time again, until the first attempt.
        var start = study.AwaitsAttempt && wait.Kind != WaitKind.NewApproval ? study.AnsweredAt : wait.Since.ToUnixTimeMilliseconds();
        return wait with { Deadline = At(AttemptRules.DeadlineOf(study, start)) };
    }

    /// <summary>Gets whether a study has stopped for lack of a hospital's approval.</summary>
    private bool IsAwaited(StudyState study, SiteId site)
    {
        if (study.AwaitsAttempt)
            return study.SummingSites.Contains(site);
        if (study.Lapsed.Contains(site) && ListOpenRuns(study).Any(run => Reapprovals.DescribeWait(state, run, now) is not null))
            return true;
        return study.Protocol.MainSites.Contains(site) && Quorum.GetApprovalShortfall(state, study, now) is not null;
    }

    /// <summary>Gets whether a hospital has declined or approved too little, was revoked, or was left behind by an attempt.</summary>
    private bool IsOut(StudyState study, SiteId site)
    {
        if (IsRemoved(site) || (study.SummingSites.Contains(site) && study.Attempt?.Sites.ContainsKey(site) is false))
            return true;
        if (study.ApprovalOf(site, now) is not null)
            return study.GetBlockingReason(state.Sites[site], now) is not null;
        return study.HasDeclined(site);
    }

    private bool HasQuorumWithout(StudyState study, List<SiteId> absent)
    {
        var remaining = study.Protocol.MainSites.RemoveAll(site => absent.Contains(site) || IsOut(study, site));
        return AttemptRules.GetShortfall(study, remaining, now) is null;
    }

    private IEnumerable<RunState> ListOpenRuns(StudyState study) => study.Runs.Where(state.OpenRuns.Contains).Select(state.RunOf);

    private bool IsRemoved(SiteId site) => state.Sites.GetValueOrDefault(site) is { IsRemoved: true };

    private bool HasPassed(TimeSpan span, long since) => now - since >= span.TotalMilliseconds;
}
