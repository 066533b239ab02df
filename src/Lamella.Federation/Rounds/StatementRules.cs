namespace Lamella.Federation;

/// <summary>
/// Limits what sites add to a ledger, because a ledger never shrinks: no repetitions and no long texts. The fold does not apply these
/// rules, because older ledgers contain such statements.
/// </summary>
internal static class StatementRules
{
    /// <summary>Maximum length of a text that a site writes, in characters.</summary>
    public const int MaxTextLength = 2000;

    /// <summary>Gets the reason to reject a statement; null if it may be added.</summary>
    /// <param name="state">The federation before the statement.</param>
    public static string? GetRejectionReason(FederationState state, SiteStatement e) =>
        IsAboutRetiredWork(state, e) ? RetiredStudies.Refusal : GetBreach(state, e) ?? GetRepetition(state, e);

    /// <summary>
    /// Gets whether a statement is rejected for a reason that an honest site may not have known when it signed: the statement repeats one
    /// that the site has forgotten in a restore, or it waited while its round closed, its attempt ended, or its study or approval ended.
    /// </summary>
    public static bool CanBeOvertaken(FederationState state, SiteStatement e) => e switch
    {
        _ when IsAboutRetiredWork(state, e) => true,
        ModelScored x => state.Runs.GetValueOrDefault(x.Run) is { } run
            && (run.ScoreOf(x.Site, x.Arm) is not null || HasLapsed(state, state.StudyOf(x.Run), x.Site)),
        OwnModelSent x => state.Runs.GetValueOrDefault(x.Run) is { } run
            && (run.SentModels.Any(sent => sent.Site == x.Site) || HasLapsed(state, state.StudyOf(x.Run), x.Site)),
        OwnModelsTested x => state.Runs.GetValueOrDefault(x.Run) is { } run
            && (run.OwnModelTests.Any(tested => tested.Site == x.Site) || HasLapsed(state, state.StudyOf(x.Run), x.Site)),
        TilesReviewed x => state.Studies.GetValueOrDefault(x.Run.ProtocolSha256) is { } study
            && (study.TileReviews.ContainsKey(x.Site) || HasLapsed(state, study, x.Site)),
        _ when GetBreach(state, e) is null => GetRepetition(state, e) is not null,
        _ => ((e as UpdateSubmitted)?.Run ?? (e as WorkFailed)?.Run) is { } id && state.Runs.GetValueOrDefault(id)?.Masks?.Attempt > 1,
    };

    /// <summary>Gets whether a site can repeat such a statement without limit, so that only a rate limit helps.</summary>
    public static bool IsRepeatable(SiteStatement e) =>
        e is StudyApproved or StudyRefused or ApprovalRevoked or DataChecked or WorkFailed or QuestionAnswered or ChangeRequested
            or TissueReported;

    /// <summary>Gets what is wrong with a statement whenever it arrives; null for nothing.</summary>
    private static string? GetBreach(FederationState state, SiteStatement e) => e switch
    {
        StudyApproved x => TooLong(x.Approver, x.Role) ?? ValidateMetrics(state, x),
        StudyRefused x => TooLong(x.RefusedBy, x.Reason),
        RecipientApproved x => TooLong(x.Approver) ?? RecipientRules.GetRejectionReason(state, x),
        ChangeRequested x => TooLong(x.RequestedBy, x.Reason),
        ApprovalRevoked x => TooLong(x.RevokedBy, x.Reason),
        QuestionAnswered x => TooLong(x.AnsweredBy, x.Reason),
        DataChecked x => TooLong(x.Code),
        WorkFailed x => TooLong(x.Code) ?? ValidateRound(state, x.Run, x.Round),
        UpdateSubmitted x => ValidateRound(state, x.Run, x.Round),
        _ => null,
    };

    /// <summary>Gets why the ledger no longer needs a statement; null if it does.</summary>
    private static string? GetRepetition(FederationState state, SiteStatement e) => e switch
    {
        // People may still say no after the site has revoked their approval by itself.
        StudyRefused x when Reapprovals.IsAutomatic(Answer(state, x.Study, x.Site)) => null,
        ApprovalRevoked x when Reapprovals.IsAutomatic(Answer(state, x.Study, x.Site)) && !Reapprovals.IsAutomatic(x) => null,
        StudyRefused x => Answer(state, x.Study, x.Site) is StudyRefused or ApprovalRevoked
            ? "the site has already rejected the study" : null,
        ApprovalRevoked x => Answer(state, x.Study, x.Site) is StudyApproved ? null : "there is no approval to revoke",
        RecipientApproved x =>
            state.Studies[x.Study].Recipients.Contains((x.Site, x.Recipient)) ? "the site has already approved this recipient" : null,
        ChangeRequested x => ValidateRequest(state, x),
        TissueReported x => state.Studies.GetValueOrDefault(x.Study)?.FindTissueTurn(x.Site) == x.Turn
            ? "the site has already reported this" : null,
        DataChecked x => state.Studies.GetValueOrDefault(x.Study)?.Checks.GetValueOrDefault(x.Site) is { } last
            && (last.Code, last.TrainingPatients) == (x.Code, x.TrainingPatients) ? "the last check found the same" : null,
        QuestionAnswered x => state.Questions.GetValueOrDefault(x.Study)?.AnswerOf(x.Site) is { } given
            && ProtocolEncoding.EncodeText(given.Counts) == ProtocolEncoding.EncodeText(x.Counts)
                ? "the site has already given this answer" : null,
        HeadSeen x => HasRunEndedSince(state, x) ? null : "no run has ended since the site last confirmed a head",
        MaskKeyOffered x =>
            state.Studies.GetValueOrDefault(x.Study)?.UseOf(x.Site).LastAttempt >= x.Attempt ? "the site has already offered a key" : null,
        WorkFailed x => GetRepetition(state, x.Run, x.Round, x.Site),
        UpdateSubmitted x => GetRepetition(state, x.Run, x.Round, x.Site),
        _ => null,
    };

    /// <summary>A hospital may still reject a retired study, or revoke its approval.</summary>
    private static bool IsAboutRetiredWork(FederationState state, SiteStatement e)
    {
        var hash = (e as StudyApproved)?.Study ?? (e as DataChecked)?.Study ?? "";
        return (state.Studies.GetValueOrDefault(hash) ?? RetiredStudies.FindStudy(state, e)) is { IsRetired: true };
    }

    /// <summary>Validates a late statement: a site makes one for each closed round in which it was selected.</summary>
    private static string? GetRepetition(FederationState state, RunId id, int round, SiteId site)
    {
        if (state.Runs.GetValueOrDefault(id) is not { } run)
            return null;
        if (run.CurrentRound is { } current && current.Round == round && current.Sites.TryGetValue(site, out var open)
            && open.Stage is SiteStage.Invited or SiteStage.Started or SiteStage.Failed)
            return null;
        return run.LastLateRounds.TryGetValue(site, out var last) && round <= last
            ? "the site has already made a statement about that round" : null;
    }

    private static string? ValidateRequest(FederationState state, ChangeRequested request)
    {
        if (state.Studies.GetValueOrDefault(request.Study) is not { } study)
            return null;
        if (!state.StatusOf(study).IsOpen())
            return "the study has ended";
        if (study.Answers.GetValueOrDefault(request.Site) is { } answer && !Reapprovals.IsAutomatic(answer))
            return "the site has already decided on the study";
        var last = study.ChangeRequests.GetValueOrDefault(request.Site);
        return last?.Reason == request.Reason ? "the site has already asked for this change" : null;
    }

    private static string? ValidateMetrics(FederationState state, StudyApproved e) =>
        state.Studies.GetValueOrDefault(e.Study) is { } study && (e.Metrics.Length > study.Proposal.Metrics.Length
            || e.Metrics.Except(study.Proposal.Metrics).Any()) ? "it approves figures that the study does not request" : null;

    private static string? ValidateRound(FederationState state, RunId id, int round) => state.Runs.GetValueOrDefault(id) is { } run
        && round > Math.Max(run.CurrentRound?.Round ?? run.Round, run.Masks?.HighestRound ?? int.MinValue)
            ? "the round does not exist" : null;

    /// <summary>Gets whether a site has approved a study, and time or other people have ended that approval.</summary>
    private static bool HasLapsed(FederationState state, StudyState study, SiteId site) =>
        study.Answers.GetValueOrDefault(site) is StudyApproved
        && (study.Cancellation is not null || study.ApprovalOf(site, state.Time) is null);

    private static SiteStatement? Answer(FederationState state, string study, SiteId site) =>
        state.Studies.GetValueOrDefault(study)?.Answers.GetValueOrDefault(site);

    private static bool HasRunEndedSince(FederationState state, HeadSeen e)
    {
        var before = state.Sites.GetValueOrDefault(e.Site)?.LastSeenHead?.Index ?? -1;
        return state.Runs.Values.Any(r => r.EndIndex > before && r.EndIndex <= e.Seen.Index);
    }

    private static string? TooLong(params ReadOnlySpan<string> texts)
    {
        foreach (var text in texts)
        {
            if (text.Length > MaxTextLength)
                return $"a text is longer than {MaxTextLength} characters";
        }

        return null;
    }
}
