namespace Lamella.Federation;

/// <summary>The rules used in production.</summary>
/// <remarks>
/// Hospitals differ in speed, so a round without masks waits beyond its quorum for sites that make progress. A silent hospital
/// cannot block the others. Below its quorum a run waits, and fails only if the missing sites are out for good.
/// </remarks>
internal sealed class RoundRules : IRoundRules
{
    /// <summary>Default for the maximum norm of an update, as a multiple of the median norm.</summary>
    public const double DefaultNormFactor = 10;

    /// <summary>Maximum age of a late update, in rounds.</summary>
    private const int MaxRoundsLate = 1;

    public bool CanOpen(FederationState state, RunState run, long time)
    {
        var study = state.StudyOf(run.Run);
        return Quorum.GetApprovalShortfall(state, study, time) is null && !study.AwaitsAttempt;
    }

    public SitesSelected SelectSites(FederationState state, RunState run, IFederatedStrategy strategy, long time)
    {
        var study = state.StudyOf(run.Run);
        var asked = run.CurrentRound!.Kind != RoundKind.Training ? study.ListAsked(run.CurrentRound.Kind)
            : strategy.Select(run.CurrentRound.Round, study.TrainingSites);
        var reasons = asked.Order()
            .Select(s => (Site: s, Reason: study.GetExclusionReason(state.Sites.GetValueOrDefault(s), time))).ToList();
        return new SitesSelected(
            run.Run,
            run.CurrentRound.Round,
            [.. reasons.Where(r => r.Reason is null).Select(r => r.Site)],
            [.. reasons.Where(r => r.Reason is not null).Select(r => new ExcludedSite(r.Site, r.Reason!))]);
    }

    public string? FaultOf(StudyState study, RunState run, RoundState round, UpdateSubmitted update, long time)
    {
        if (update.Base != round.Base)
            return "it starts from another model";
        if (round.Kind == RoundKind.Training && update.Steps < 1)
            return "it reports no steps";
        if (study.LimitsOf(update.Site, time) is not { } approval)
            return "the site's approval is not valid";
        if (!approval.Covers(update.Samples))
            return $"it reports {update.Samples} samples where {approval.LeastSamples} to {approval.MostSamples} were approved";
        if (update.Loss is { } loss && !double.IsFinite(loss))
            return "its loss is not finite";
        if (update.HoldoutLoss is { } holdout && !(double.IsFinite(holdout) && holdout >= 0))
            return "its validation loss is invalid";
        if (update.HoldoutSamples > approval.MostSamples)
            return $"it reports {update.HoldoutSamples} validation patients where at most {approval.MostSamples} were approved";
        return update.HoldoutSamples < 0 || update.FirstStep < 0 || update.Bytes < 1 ? "it contains a negative number" : null;
    }

    public RoundDecision DecideRound(FederationState state, RunState run)
    {
        var study = state.StudyOf(run.Run);
        var round = run.CurrentRound!;
        if (round.Sites.Values.Any(s => s.Stage == SiteStage.Submitted))
            return new KeepCollecting();
        if (round.Sites.Values.Any(s => s.Stage is SiteStage.Invited or SiteStage.Started && state.Sites[s.Site].SuspicionReason is null))
            return new KeepCollecting();
        if (run.Masks is null && Divergence.Find(study, run, Divergence.HopelessNorm) is { } diverged)
            return diverged;
        if (run.Masks is null && NormLimits.FindOutliers(study.Protocol.ForModel(run.Run.Strategy), run, round) is { } outliers)
            return outliers;

        var missing = Quorum.GetShortfall(study, run, round);
        if (missing is null && !run.LateUpdatesToJudge.IsEmpty)
            return new KeepCollecting();
        if (missing is null)
            return new CloseRound(round.Accepted.Count() == round.Sites.Count ? RoundResult.Complete : RoundResult.Degraded);

        var couldReturn = round.Sites.Values.Where(s => s.Stage is SiteStage.Invited or SiteStage.Started or SiteStage.Failed).ToList();
        if (couldReturn.Count == 0)
            return Divergence.Find(study, run, Divergence.SuspectNorm) ?? new FailRun(
                $"Round {round.Round} cannot reach its quorum ({missing}): "
                + $"{Words(round.Sites.Values.Where(s => s.Stage == SiteStage.Excluded).Select(s => (s.Site, s.Reason)))}");
        return new WaitForSites($"{missing}: "
            + $"{Words(couldReturn.Select(
                s => (s.Site, s.Stage == SiteStage.Failed ? s.Reason : state.Sites[s.Site].SuspicionReason ?? "at work")))}");
    }

    public ImmutableArray<CountedUpdate> SelectContributions(StudyState study, RunState run)
    {
        var round = run.CurrentRound!;
        var late = round.Kind != RoundKind.Training ? [] : run.LateUpdatesToCount.Select(
            l => new CountedUpdate(l.Update.Site, l.Update.Round, l.Update.Update, l.Update.Samples, study.Protocol.Late!.Weight));
        var own = round.Accepted.Select(s => new CountedUpdate(s.Site, round.Round, s.Update!.Update, s.Update.Samples, 1));
        return [.. late.Concat(own).OrderBy(c => c.Site).ThenBy(c => c.Round)];
    }

    public string? GetDiscardReason(FederationState state, RunState run, UpdateSubmitted late, long time)
    {
        var study = state.StudyOf(run.Run);
        if (run.Phase == RunPhase.Ended)
            return "the run is over";
        if (study.Protocol.Late is null)
            return "the protocol does not use late updates";
        if (AggregationRules.Create(study.Protocol.Aggregation).IsOneVotePerSite)
            return "the protocol's rule accepts one update of each site";
        if (late.Round <= 0)
            return "aggregates of a preparation round cannot be used later";
        var next = run.CurrentRound is { Result: null } open ? open.Round : (run.CurrentRound?.Round ?? run.Round) + 1;
        if (late.Round != next - MaxRoundsLate)
            return late.Round < next - MaxRoundsLate ? $"round {late.Round} is too old" : "the round counts without it";
        if (run.LateUpdatesToCount.Any(l => l.Update.Site == late.Site))
            return "another update of this site was aggregated in that round";
        if (run.GetLateRejectionReason(late) is { } reason)
            return reason;
        if (study.ApprovalOf(late.Site, time) is not { } approval
            || study.GetBlockingReason(state.Sites.GetValueOrDefault(late.Site), time) is not null)
            return "the site's approval is not valid";
        return !approval.Covers(late.Samples) || late.Steps < 1 || (late.Loss is { } loss && !double.IsFinite(loss))
            ? "it is outside the limits of the approval"
            : null;
    }

    public RunEnded? DecideRunEnd(StudyState study, RunState run, int totalRounds)
    {
        if (study.Cancellation is { } cancelled)
            return new RunEnded(run.Run, RunStatus.Cancelled, run.Model, $"cancelled by {cancelled.CancelledBy}: {cancelled.Reason}");
        if (run.Phase != RunPhase.Ready)
            return null;
        if (RunLength.GetNextRound(study.Protocol, run, totalRounds) is not null)
            return null;
        var model = RunLength.GetFinalModel(study.Protocol, run);
        if (run.DegradedRoundCount > 0)
            return new RunEnded(run.Run, RunStatus.CompletedDegraded, model, $"{run.DegradedRoundCount} rounds lacked a site");
        if (run.Masks is { TallyLackedSite: true })
            return new RunEnded(run.Run, RunStatus.CompletedDegraded, model, "the analyses lacked a site that had trained");
        return new RunEnded(run.Run, RunStatus.Completed, model, "");
    }

    private static string Words(IEnumerable<(SiteId Site, string Reason)> sites) =>
        string.Join("; ", sites.Select(s => $"{s.Site}: {s.Reason}"));
}
