namespace Lamella.Federation;

/// <summary>Applies the hospital's side of the rules: a site does only what it has approved, whatever the ledger says.</summary>
internal static class SiteRules
{
    /// <summary>Gets a site's current work.</summary>
    /// <param name="view">The federation as the site sees it, including its unsent statements.</param>
    /// <param name="time">The site's own clock, milliseconds since 1970 UTC.</param>
    public static ImmutableArray<RoundOrder> GetRoundOrders(FederationState view, SiteId me, long time) =>
        [.. view.OpenRuns.Select(view.RunOf).Select(run => OrderOf(view, run, me, time)).OfType<RoundOrder>()];

    /// <summary>Gets whether work on an order is still useful: the same round still requests it.</summary>
    public static bool IsStillUseful(FederationState view, RoundOrder order, SiteId me, long time) =>
        view.Runs.GetValueOrDefault(order.Run) is { } run && OrderOf(view, run, me, time)?.Attempt.Context == order.Attempt.Context;

    /// <summary>
    /// Gets the models that a site has yet to score: of finished runs, studies by hash, runs in the order of their requests.
    /// </summary>
    /// <param name="view">The federation as the site sees it, including its unsent statements.</param>
    /// <param name="time">The site's own clock, milliseconds since 1970 UTC.</param>
    public static ImmutableArray<ScoreOrder> GetScoreOrders(FederationState view, SiteId me, long time) =>
    [
        .. from study in view.Studies.Values
           where !study.Protocol.HasRetiredTotals && study.GetScoringBlockingReason(view.Sites.GetValueOrDefault(me), time) is null
           from order in ListScoreOrders(view, study, me, time)
           select order,
    ];

    /// <summary>Gets the running studies whose current attempt includes a site that may take part.</summary>
    /// <param name="view">The federation as the site sees it, including its unsent statements.</param>
    /// <param name="time">The site's own clock, milliseconds since 1970 UTC.</param>
    public static ImmutableArray<StudyState> GetAttempts(FederationState view, SiteId me, long time) =>
        [.. view.OpenRuns.Select(view.StudyOf).DistinctBy(study => study.Study)
            .Where(study => study.Attempt is not null && study.GetExclusionReason(view.Sites.GetValueOrDefault(me), time) is null)];

    /// <summary>
    /// Gets the approvals of a site that are no longer valid, each with the partner whose key has changed: the new key may belong to
    /// somebody else. Skips finished studies.
    /// </summary>
    /// <param name="view">The federation as the site sees it, including its unsent statements.</param>
    public static ImmutableArray<(string Study, SiteId Partner)> GetOutdatedApprovals(FederationState view, SiteId me) =>
    [
        .. from study in view.Studies.Values
           where study.Answers.GetValueOrDefault(me) is StudyApproved
           let seen = study.Answers[me].Seen.Index
           let partner = study.Protocol.Sites.Select(s => s.Id)
               .FirstOrDefault(s => s != me && view.Sites.GetValueOrDefault(s)?.KeyChangeIndex > seen)
           where partner != default && view.StatusOf(study).IsOpen()
           select (study.Study, partner),
    ];

    /// <summary>Own models are sent and tested when the site has no other score left to give.</summary>
    private static List<ScoreOrder> ListScoreOrders(FederationState view, StudyState study, SiteId me, long time)
    {
        // The vote of the first seed's tally decides whether the hospital may sign a figure under any seed.
        var orders = (from run in study.Runs.Select(view.RunOf)
                      where run.IsScorable && !AwaitsBaseline(view, study, run.Run, me)
                      let tallied = view.Runs.GetValueOrDefault(run.Run with { Seed = study.Protocol.Seeds.Min() })
                      where tallied is null or { Phase: RunPhase.Ended }
                      let arms = ArmsToScore(view, study, run, me)
                      where !arms.IsEmpty
                      select new ScoreOrder(run.Run, run.Model, run.Aggregates, arms)
                      {
                          FitsSha256 = run.Masks?.Fits,
                          ExposesOthers = ExactRules.WithholdsOwnFigures(view, study, me),
                      }).ToList();
        if (orders.Count == 0 && OwnModelRules.FindOrder(view, study, me, time) is { } last)
            orders.Add(last);
        if (!study.IsTester(me))
            return orders;
        return orders.ConvertAll(order => order with { Rescaling = StudyTally.ReadRescaling(study, view.RunOf(order.Run)) });
    }

    /// <summary>
    /// Gets the models to score. A site's own model depends only on head and seed, so it is scored with the first run of these.
    /// </summary>
    private static ImmutableArray<string> ArmsToScore(FederationState view, StudyState study, RunState run, SiteId me)
    {
        bool IsScored(string arm) => arm == ArmNames.OwnModels && study.Protocol.Models is null
            ? study.Runs.Any(r => r.Seed == run.Run.Seed && view.RunOf(r).ScoreOf(me, arm) is not null)
            : run.ScoreOf(me, arm) is not null;
        return [.. ArmNames.ScoredBySites(study.Protocol, study.TrainingSites.Contains(me)).Where(arm => !IsScored(arm))];
    }

    /// <summary>
    /// Gets whether a model is compared with one on clinical variables that the site has yet to score under the same seed.
    /// </summary>
    private static bool AwaitsBaseline(FederationState view, StudyState study, RunId run, SiteId me) =>
        study.Protocol.ClinicalBaselineOf(run.Strategy) is { } clinical
        && view.Runs.GetValueOrDefault(run with { Strategy = clinical }) is { } baseline
        && (baseline.Phase != RunPhase.Ended || (baseline.IsScorable && baseline.ScoreOf(me, ArmNames.Federated) is null));

    private static RoundOrder? OrderOf(FederationState view, RunState run, SiteId me, long time)
    {
        if (run.Phase is not (RunPhase.Collecting or RunPhase.Waiting)
            || run.CurrentRound!.Sites.GetValueOrDefault(me)?.Stage is not (SiteStage.Invited or SiteStage.Started or SiteStage.Failed))
            return null;
        var study = view.StudyOf(run.Run);
        if (study.Protocol.HasRetiredTotals || study.GetBlockingReason(view.Sites.GetValueOrDefault(me), time) is not null
            || study.ApprovalOf(me, time) is not { } approval || run.Masks?.Attempt != study.Attempt?.Number)
            return null;
        var method = study.Plan[run.Run.Strategy];
        var (isTraining, hasFits) = (run.CurrentRound.Kind == RoundKind.Training, method.Layout.Fits is not null);
        var isTally = run.CurrentRound.Kind == RoundKind.Tally;
        var control = (isTraining && (hasFits || method.Strategy.HasControl)) || (isTally && method.HasFinalFit)
            ? run.CurrentRound.ServerState.FirstOrDefault() : null;
        var metrics = SiteMetrics.AskedInRounds(method.Model).Where(metric => metric == SiteMetrics.Analyses
            ? isTally && TallyRules.GetContributors(study, time).Contains(me) : approval.Metrics.Contains(metric));
        var masks = run.Masks!;
        return new RoundOrder(
            run.Run, run.CurrentRound.Round, run.CurrentRound.Kind, run.CurrentRound.Base, control, run.Aggregates,
            RunLength.Visits(study.Protocol, method.Spec), [.. metrics])
        {
            Attempt = new AttemptOrder(masks.Attempt, study.ListMasking(RoundKind.Training).Length, masks.Dropped,
                KeepsState: isTraining && method is LocalSteps)
            {
                Context = run.CurrentRound.Context!,
                Run = study.IsTester(me) ? run with { Masks = masks.ForTester() } : run,
                IsForTester = study.IsTester(me),
                Members = isTally && !study.Plan.Groups.HeldOut.IsEmpty ? study.ListMasking(RoundKind.Tally) : null,
                Tally = isTally ? masks.Tally : null,
                Exact = isTally ? CreateExactOrder(study, run, approval) : null,
                Earlier = EarlierModel.FindForRound(view, run, me),
                View = view,
            },
        };
    }

    /// <summary>Gets what the ledger says about exact totals. A hospital adds what its register objects to.</summary>
    private static ExactOrder CreateExactOrder(StudyState study, RunState run, StudyApproved approval) =>
        new(SiteMetrics.AllowExactTotals(approval.Metrics), Exposed: [], study.Protocol.HasExactTable(run.Run.Strategy));
}
