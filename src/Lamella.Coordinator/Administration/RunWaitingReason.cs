namespace Lamella.Coordinator;

/// <summary>Describes why a run is waiting, so that a researcher can act.</summary>
internal static class RunWaitingReason
{
    /// <summary>Gets the reason; empty when the run is not waiting.</summary>
    public static string Of(FederationState state, RunState run, IReadOnlyCollection<SiteId> connected,
        IReadOnlyDictionary<SiteId, WorkProgress> atWork, LamellaException? stuck, long now)
    {
        if (stuck is not null)
            return $"{stuck.Code}: {stuck.Fault} {stuck.Remedy}";
        if (Reapprovals.DescribeWait(state, run, now) is { } wait)
            return wait;

        var attempt = AttemptRules.DescribeWait(state, run, now);
        return run.Phase switch
        {
            RunPhase.Queued when FoldFits.FindLeader(state.StudyOf(run.Run).Protocol, run.Run) is { } leader =>
                $"its fits are trained with seed {leader.Seed}",
            RunPhase.Queued when Quorum.GetApprovalShortfall(state, state.StudyOf(run.Run), now) is { } missing =>
                $"{missing} have approved{DescribeRevoked(state, state.StudyOf(run.Run), now)}",
            RunPhase.Queued when attempt is null && AveragedRegression.FindRun(state.StudyOf(run.Run).Protocol, run.Run) is { } needed =>
                $"it follows the model '{needed.Strategy}', with which it is averaged",
            RunPhase.Collecting or RunPhase.Waiting when DescribeSmallSum(state, run) is { } tooSmall => tooSmall,
            RunPhase.Collecting => Outstanding(run),
            RunPhase.Waiting => $"{attempt ?? run.WaitingReason}: {Outstanding(run)}",
            RunPhase.Closed => "the coordinator combines the updates",
            _ => attempt ?? "",
        };

        string Outstanding(RunState current) => string.Join("; ",
            current.CurrentRound!.Sites.Values.Where(s => s.Stage is not SiteStage.Accepted).Select(s => $"{s.Site} {State(s)}"));

        bool IsOtherOpenRun(RunId other) => other != run.Run && state.OpenRuns.Contains(other);

        string State(SiteInRound site) => site.Stage switch
        {
            SiteStage.Excluded => $"is excluded from this round ({site.Reason})",
            SiteStage.Failed => $"failed and may retry ({site.Reason})",
            SiteStage.Submitted => "has sent its update; the coordinator checks it",
            _ when !connected.Contains(site.Site) => "is not connected",
            _ when state.Sites[site.Site].SuspicionReason is { } suspicion => suspicion,
            _ when atWork.GetValueOrDefault(site.Site) is { } work && work.Run == run.Run && work.Round == run.CurrentRound!.Round =>
                work.Step >= work.Steps ? "sends its update" : $"trains, step {work.Step} of {work.Steps}",
            _ when atWork.GetValueOrDefault(site.Site) is { } other && IsOtherOpenRun(other.Run) => "works on another run",
            _ => "has not begun this round",
        };
    }

    /// <summary>Says that the starting policy refuses a run's first sum; null if it does not, or if a hospital has sent its part.</summary>
    private static string? DescribeSmallSum(FederationState state, RunState run)
    {
        if (run.CurrentRound is not { Round: 0 } round || round.Sites.Values.Any(site => site.Stage is SiteStage.Accepted))
            return null;
        if (PolicyObjections.OfSum(StartingPolicy.Value, state.StudyOf(run.Run)) is not { } tooFew)
            return null;
        return $"hospitals under the starting policy send nothing ({tooFew}). Cancel the study, and propose it with 'role: external' for "
            + "the small hospitals";
    }

    /// <summary>Says that a study cannot reach its quorum without its revoked sites; empty if it can.</summary>
    private static string DescribeRevoked(FederationState state, StudyState study, long now)
    {
        var sites = study.TrainingSites.ToLookup(s => state.Sites.GetValueOrDefault(s) is { IsRemoved: true });
        return !sites[true].Any() || AttemptRules.GetShortfall(study, [.. sites[false]], now) is null ? ""
            : $"; the study cannot start without {AttemptRules.Names(sites[true])}, which the coordinator has revoked. Cancel it, and "
                + "propose it with the remaining hospitals";
    }
}
