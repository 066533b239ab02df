namespace Lamella.Federation;

/// <summary>
/// Limits what sites add to a ledger, because a ledger never shrinks: no repetitions and no long texts. The fold does not apply these
/// rules, because older ledgers contain such statements.
/// </summary>
public static class StatementRules
{
    /// <summary>Maximum length of a text that a site writes, in characters.</summary>
    public const int MaxTextLength = 2000;

    /// <summary>Gets the reason to reject a statement; null if it may be added.</summary>
    /// <param name="state">The federation before the statement.</param>
    public static string? GetRejectionReason(FederationState state, SiteStatement e) => e switch
    {
        StudyApproved x => GetRejectionReason(state, x),
        StudyRefused x => TooLong(x.RefusedBy, x.Reason)
            ?? (Answer(state, x.Study, x.Site) is StudyRefused or ApprovalRevoked ? "the site has already rejected the study" : null),
        ApprovalRevoked x =>
            TooLong(x.RevokedBy, x.Reason) ?? (Answer(state, x.Study, x.Site) is StudyApproved ? null : "there is no approval to revoke"),
        DataChecked x => TooLong(x.Code)
            ?? (state.Studies.GetValueOrDefault(x.Study)?.Checks.GetValueOrDefault(x.Site) is { } last
                && (last.Code, last.TrainingPatients) == (x.Code, x.TrainingPatients) ? "the last check found the same" : null),
        HeadSeen x => HasRunEndedSince(state, x) ? null : "no run has ended since the site last confirmed a head",
        MaskKeyOffered x =>
            state.Studies.GetValueOrDefault(x.Study)?.UseOf(x.Site).LastAttempt >= x.Attempt ? "the site has already offered a key" : null,
        WorkFailed x => TooLong(x.Code) ?? GetRejectionReason(state, x.Run, x.Round, x.Site),
        UpdateSubmitted x => GetRejectionReason(state, x.Run, x.Round, x.Site),
        _ => null,
    };

    /// <summary>
    /// Gets whether an honest site can make a statement that is rejected: after a crash or a restore, before it has read that the ledger
    /// has it, or while a new attempt begins.
    /// </summary>
    public static bool CanBeOvertaken(FederationState state, SiteStatement e) => e is HeadSeen or ApprovalRevoked or MaskKeyOffered
        || (((e as UpdateSubmitted)?.Run ?? (e as WorkFailed)?.Run) is { } run && state.Runs.GetValueOrDefault(run)?.Masks?.Attempt > 1);

    /// <summary>Gets whether a site can repeat such a statement without limit, so that only a rate limit helps.</summary>
    public static bool IsRepeatable(SiteStatement e) => e is StudyApproved or StudyRefused or ApprovalRevoked or DataChecked or WorkFailed;

    private static string? GetRejectionReason(FederationState state, StudyApproved e) => TooLong(e.Approver, e.Role)
        ?? (state.Studies.GetValueOrDefault(e.Study) is { } study && (e.Metrics.Length > study.Proposal.Metrics.Length
            || e.Metrics.Except(study.Proposal.Metrics).Any()) ? "it approves figures that the study does not request" : null);

    /// <summary>Validates a late statement: a site makes one for each closed round in which it was selected.</summary>
    private static string? GetRejectionReason(FederationState state, RunId id, int round, SiteId site)
    {
        if (state.Runs.GetValueOrDefault(id) is not { } run)
            return null;
        if (run.CurrentRound is { } current && current.Round == round && current.Sites.TryGetValue(site, out var open)
            && open.Stage is SiteStage.Invited or SiteStage.Started or SiteStage.Failed)
            return null;
        return round > Math.Max(run.CurrentRound?.Round ?? run.Round, run.Masks?.HighestRound ?? int.MinValue) ? "the round does not exist"
            : run.LastLateRounds.TryGetValue(site,
                out var last) && round <= last ? "the site has already made a statement about that round" : null;
    }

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
