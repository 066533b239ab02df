namespace Lamella.Site;

/// <summary>Decides whether a statement, and the update that it names, may leave the site.</summary>
/// <param name="policy">The hospital's policy; null allows everything.</param>
internal sealed class EgressRules(IWorkPolicy? policy, TimeProvider time)
{
    /// <summary>
    /// Gets the reason why the approval (<see cref="ErrorCodes.NotApproved"/>) or the hospital's policy (<see
    /// cref="ErrorCodes.PolicyRefused"/>) does not allow a statement; null when it may leave. Decisions of the hospital always may.
    /// </summary>
    /// <param name="state">The federation as the site sees it.</param>
    public (string Code, string Reason)? GetBlockingReason(FederationState state, SiteStatement statement)
    {
        if (statement is QuestionAnswered { Counts: not null } answer)
            return Forbid((policy as SitePolicies)?.GetBlockingReason(state.Questions[answer.Study]));
        var isAboutPatients = statement is UpdateSubmitted or ModelScored or OwnModelSent or OwnModelsTested or TilesReviewed;
        RunId? run = isAboutPatients ? ((IRunEvent)statement).Run : null;
        if (run is { } named && !state.Runs.ContainsKey(named))
            return (ErrorCodes.NotApproved, "its run is unknown at this site");
        if ((run?.ProtocolSha256 ?? (statement as DataChecked)?.Study) is not { } hash)
            return NeedsNoApproval(statement) ? null : (ErrorCodes.NotApproved, "no rule allows a statement of its kind");
        var study = state.Studies[hash];
        if (GetApprovalReason(study, state.Sites.GetValueOrDefault(statement.Site), statement) is { } reason)
            return (ErrorCodes.NotApproved, reason);
        return Forbid(policy?.GetBlockingReason(study, statement));
    }

    /// <summary>Gets whether a statement is a decision of the hospital, or has no figure that was computed from patients.</summary>
    private static bool NeedsNoApproval(SiteStatement statement) => statement is StudyApproved or StudyRefused or ApprovalRevoked
        or ChangeRequested or RecipientApproved or QuestionAnswered { Counts: null } or HeadSeen or MaskKeyOffered or WorkFailed
        or TissueReported;

    private static (string Code, string Reason)? Forbid(string? against) =>
        against is null ? null : (ErrorCodes.PolicyRefused, $"this hospital's policy forbids it: {against}");

    private string? GetApprovalReason(StudyState study, SiteState? site, SiteStatement statement)
    {
        var now = time.GetUtcNow().ToUnixTimeMilliseconds();
        var reason = statement switch
        {
            UpdateSubmitted => study.GetBlockingReason(site, now),
            ModelScored or OwnModelsTested => study.GetScoringBlockingReason(site, now),
            OwnModelSent => OwnModelRules.GetBlockingReason(study, site, now),
            TilesReviewed => study.GetTileReviewBlockingReason(site, now),
            _ => null,
        };
        if (reason is not null)
            return $"this site {reason}";
        return statement is UpdateSubmitted update ? study.LimitsOf(statement.Site, now)!.GetBlockingReason(update) : null;
    }
}
