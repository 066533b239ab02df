namespace Lamella.Federation;

/// <summary>The rules used in production.</summary>
/// <remarks>
/// Masks cancel only in the sum over all sites of an attempt, so a round needs each of them. While one is silent the run waits, and it
/// fails only if a missing site is out for good.
/// </remarks>
internal sealed class RoundRules : IRoundRules
{
    public bool CanOpen(FederationState state, RunState run, long time)
    {
        var study = state.StudyOf(run.Run);
        return Quorum.GetApprovalShortfall(state, study, time) is null && !study.AwaitsAttempt;
    }

    public SitesSelected SelectSites(FederationState state, RunState run, long time)
    {
        var study = state.StudyOf(run.Run);
        var reasons = study.ListAsked(run.CurrentRound!.Kind)
            .Select(s => (Site: s, Reason: study.GetExclusionReason(state.Sites.GetValueOrDefault(s), time))).ToList();
        return new SitesSelected(
            run.Run,
            run.CurrentRound.Round,
            [.. reasons.Where(r => r.Reason is null).Select(r => r.Site)],
            [.. reasons.Where(r => r.Reason is not null).Select(r => new ExcludedSite(r.Site, r.Reason!))]);
    }

    public string? FaultOf(StudyState study, RoundState round, UpdateSubmitted update, long time)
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

        var missing = Quorum.GetShortfall(study, round);
        if (missing is null)
            return new CloseRound(round.Accepted.Count() == round.Sites.Count ? RoundResult.Complete : RoundResult.Degraded);

        var couldReturn = round.Sites.Values.Where(s => s.Stage is SiteStage.Invited or SiteStage.Started or SiteStage.Failed).ToList();
        if (couldReturn.Count == 0)
            return Divergence.Find(study, run) ?? new FailRun(
                $"Round {round.Round} cannot reach its quorum ({missing}): "
                + $"{Words(round.Sites.Values.Where(s => s.Stage == SiteStage.Excluded).Select(s => (s.Site, s.Reason)))}");
        return new WaitForSites($"{missing}: "
            + $"{Words(couldReturn.Select(
                s => (s.Site, s.Stage == SiteStage.Failed ? s.Reason : state.Sites[s.Site].SuspicionReason ?? "at work")))}");
    }

    public ImmutableArray<CountedUpdate> SelectContributions(RunState run)
    {
        var round = run.CurrentRound!;
        return [.. round.Accepted.Select(s => new CountedUpdate(s.Site, round.Round, s.Update!.Update, s.Update.Samples, Weight: 1))];
    }

    public RunEnded? DecideRunEnd(StudyState study, RunState run, int totalRounds)
    {
        if (study.Cancellation is { } cancelled)
            return new RunEnded(run.Run, RunStatus.Cancelled, run.Model, $"cancelled by {cancelled.CancelledBy}: {cancelled.Reason}");
        if (study.Protocol.HasRetiredTotals)
            return new RunEnded(run.Run, RunStatus.Failed, run.Model, RetiredStudies.UnfinishedTotals);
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
