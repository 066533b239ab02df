namespace Lamella.Federation;

/// <summary>Applies events to a run after its phase has changed; rejects contradictions with earlier events.</summary>
internal static class RunReducer
{
    public static RunState Open(RunState run, RunOpened e, FederationState state, long time)
    {
        var study = state.StudyOf(e.Run);
        if (FoldFits.FindLeader(study.Protocol, e.Run) is { } leader)
            return Follow(run, e, state.RunOf(leader));
        Require(Quorum.GetApprovalShortfall(state, study, time) is null, "The run starts without the necessary approvals.");
        Require(!study.AwaitsAttempt, "The run starts outside an attempt.");
        var (start, method) = (study.Protocol.Start, study.Plan[e.Run.Strategy]);
        Require(start is null || e.Model == start.Model, "The run does not start from the protocol's model.");
        return run with
        {
            Model = e.Model,
            ServerState = e.ServerState,
            Aggregates = start?.Scaling,
            Round = -method.PreparationRounds,
            Status = RunStatus.Running,
            Masks = new MaskedRun(study.Attempt!.Number) { FirstFiles = method.RepeatsSteps ? [e.Model, .. e.ServerState] : [] },
        };
    }

    /// <summary>Opens a run whose fits another has trained; it needs no round.</summary>
    private static RunState Follow(RunState run, RunOpened e, RunState leader)
    {
        Require(leader.IsScorable && e.Model == leader.Model, "The run does not start from the finished fits of its study.");
        return run with
        {
            Model = leader.Model,
            Aggregates = leader.Aggregates,
            Samples = leader.Samples,
            BestModel = leader.BestModel,
            DegradedRoundCount = leader.DegradedRoundCount,
            Status = RunStatus.Running,
            Masks = leader.Masks! with { IsConverged = true },
        };
    }

    public static RunState OpenRound(RunState run, RoundOpened e, StudyState study)
    {
        Require(study.Cancellation is null, "The study was cancelled.");
        var (rounds, isTally) = (RunLength.Rounds(study.Protocol, SpecOf(study, e.Run)), e.Kind == RoundKind.Tally);
        Require(e.Round == (isTally ? RunLength.GetNextRound(study.Protocol, run, rounds) : run.Round + 1),
            $"Round {e.Round} follows round {run.Round}.");
        Require(isTally || e.Round <= rounds, $"Round {e.Round} exceeds the protocol's {rounds} rounds.");
        Require(e.Model == run.Model && e.ServerState.SequenceEqual(run.ServerState), "The round does not start from the run's model.");
        Require(e.Kind == study.Plan[e.Run.Strategy].KindOf(e.Round), $"Round {e.Round} cannot be a {e.Kind} round.");
        RequireCurrentAttempt(run, study);
        Require(study.Attempt!.HasAllKeys && (isTally || !run.Masks!.IsConverged), "The attempt lacks a key, or the fits have ended.");
        return run with
        {
            CurrentRound = new RoundState(e.Round, e.Kind, e.Model, e.ServerState),
            Masks = isTally ? run.Masks! with { HighestRound = Math.Max(run.Masks.HighestRound, e.Round) } : run.Masks,
        };
    }

    public static RunState Select(RunState run, SitesSelected e, FederationState state, long time)
    {
        var round = RoundOf(run, e.Round);
        var study = state.StudyOf(e.Run);
        foreach (var site in e.Invited)
        {
            if (study.GetExclusionReason(state.Sites.GetValueOrDefault(site), time) is { } reason)
                throw Fault($"{site} was invited, but {reason}.");
        }

        foreach (var excluded in e.Excluded)
            Require(study.GetExclusionReason(state.Sites.GetValueOrDefault(excluded.Site), time) is not null,
                $"{excluded.Site} was excluded without a reason.");
        Require(study.ListAsked(round.Kind).SequenceEqual(e.Invited.Concat(e.Excluded.Select(x => x.Site)).Order()),
            "The selected sites are not those of the study.");
        var sites = e.Invited.Select(s => new SiteInRound(s, SiteStage.Invited))
            .Concat(e.Excluded.Select(x => new SiteInRound(x.Site, SiteStage.Excluded, x.Reason))).ToList();
        return run with { CurrentRound = round with { Sites = round.Sites.AddRange(sites.Select(s => KeyValuePair.Create(s.Site, s))) } };
    }

    public static RunState Publish(RunState run, ModelPublished e, Head head, long time)
    {
        var round = RoundOf(run, e.Round);
        return run with { CurrentRound = round with { Context = head, PublishedAt = time } };
    }

    public static RunState Move(RunState run, int number, SiteId id, RunStep step, string reason)
    {
        var site = SiteOf(run, number, id);
        return With(run, site with { Stage = SiteStages.Next(site.Stage, step), Reason = reason });
    }

    public static RunState Submit(RunState run, UpdateSubmitted e)
    {
        var site = SiteOf(run, e.Round, e.Site);
        return With(run, site with { Stage = SiteStages.Next(site.Stage, RunStep.SubmitUpdate), Reason = "", Update = e });
    }

    public static RunState SubmitLate(RunState run, UpdateSubmitted e) => run with { LateUpdates = run.LateUpdates.Add(e) };

    public static RunState Accept(RunState run, UpdateAccepted e, StudyState study, long time)
    {
        var site = SiteOf(run, e.Round, e.Site);
        Require(site.Update?.Update == e.Update, $"{e.Site} did not submit {e.Update}.");
        Require(
            study.LimitsOf(e.Site, time) is { } approval && approval.Covers(site.Update!.Samples),
            $"{e.Site} reports more samples than it approved.");
        return With(run, site with { Stage = SiteStages.Next(site.Stage, RunStep.AcceptUpdate) });
    }

    public static RunState Reject(RunState run, UpdateRejected e)
    {
        var site = SiteOf(run, e.Round, e.Site);
        Require(site.Update?.Update == e.Update, $"{e.Site} did not submit {e.Update}.");
        return With(run, site with { Stage = SiteStages.Next(site.Stage, RunStep.RejectUpdate), Reason = $"{e.Code}: {e.Reason}" });
    }

    /// <summary>Sets a late update aside: its masks cancel only in its own round.</summary>
    public static RunState ResolveLate(RunState run, UpdateLate e)
    {
        var late = run.LateUpdates.FirstOrDefault(u => u.Site == e.Site && u.Round == e.Round && u.Update == e.Update);
        Require(late is not null, $"{e.Site} has no undecided late update {e.Update} for round {e.Round}.");
        Require(e.Use == LateUse.SetAside, $"The late update of {e.Site} cannot be used.");
        return run with { LateUpdates = run.LateUpdates.Remove(late!) };
    }

    public static RunState Close(RunState run, RoundClosed e, FederationState state, long time)
    {
        var (round, study) = (RoundOf(run, e.Round), state.StudyOf(e.Run));
        Require(study.Cancellation is null, "The study was cancelled.");
        RequireCurrentAttempt(run, study);
        Require(e.Contributions.All(c => c.Round == e.Round), "The round includes a late update.");
        Require(e.Contributions.Distinct().Count() == e.Contributions.Length, "An update is aggregated twice.");
        foreach (var c in e.Contributions)
        {
            var known = round.Sites.GetValueOrDefault(c.Site) is { Stage: SiteStage.Accepted } site ? site.Update : null;
            Require(study.GetBlockingReason(state.Sites.GetValueOrDefault(c.Site), time) is null,
                $"{c.Site}'s update is aggregated, but the site may no longer take part.");
            Require(known is not null && known.Update == c.Update && known.Samples == c.Samples && c.Weight == 1,
                $"Update {c.Update} of {c.Site} was not accepted.");
        }

        Require(round.Accepted.All(s => e.Contributions.Any(c => c.Site == s.Site)), "An accepted update is not aggregated.");
        Require((e.Result == RoundResult.Complete) == round.Sites.Values.All(s => s.Stage == SiteStage.Accepted),
            $"The round is not {e.Result}.");
        Require(Quorum.GetShortfall(study, round) is null, "The round closes below its quorum.");
        return run with
        {
            Masks = round.Kind == RoundKind.Tally
                ? run.Masks! with { Summed = study.ListMasking(round.Kind), Tallied = TallyRules.GetContributors(study, time) }
                : run.Masks,
            CurrentRound = round with { Result = e.Result, Contributions = e.Contributions },
            Samples = round.Kind != RoundKind.Training ? run.Samples
                : run.Samples.SetItems(round.Accepted.Select(s => KeyValuePair.Create(s.Site, s.Update!.Samples))),
        };
    }

    public static RunState Aggregate(RunState run, RoundAggregated e, StudyState study)
    {
        var round = RoundOf(run, e.Round);
        Require(round.Kind == RoundKind.Tally ? HasDeclaredTotals(run, e, study) : e.Totals?.Tally is null,
            "A round of the tally must have its declared totals, and only it.");
        Require((e.Aggregates is not null) == (round.Kind == RoundKind.Preparation), "Preparation rounds must have totals, and only they.");
        Require(round.Kind == RoundKind.Training || e.Model == round.Base, "A preparation round must not change the model.");
        Require(e.Totals is not null && (e.Totals.Dropped is not null) == (round.Kind == RoundKind.Counting),
            "Rounds must have totals, and only counts drop columns.");
        Require(round.Kind == RoundKind.Training || e.ServerState.SequenceEqual(round.ServerState),
            "A preparation round must not change the server's state.");
        var masks = run.Masks!;
        return run with
        {
            Model = e.Model,
            ServerState = e.ServerState,
            Aggregates = e.Aggregates ?? run.Aggregates,
            CurrentRound = round with { Totals = e.Totals },
            Masks = masks with
            {
                Dropped = e.Totals!.Dropped ?? masks.Dropped,
                Tally = masks.Tally.AddRange(e.Totals.Tally ?? []),
                IsConverged = round.Kind == RoundKind.Tally ? masks.IsConverged : e.Totals.IsConverged is true,
            },
        };
    }

    public static RunState Record(RunState run, RoundRecorded e, StudyState study)
    {
        var (round, masks) = (RoundOf(run, e.Round), run.Masks!);
        if (round.Kind == RoundKind.Tally)
            return RecordTally(run, round, study);
        var (method, isRegression) = (study.Plan[e.Run.Strategy], !masks.FirstFiles.IsEmpty);
        var outcome = round.Outcome(run.Model) with
        {
            Attempt = masks.Attempt,
            Dropped = masks.Dropped,
            IsConverged = method.EndsWhenConverged ? masks.IsConverged : null,
        };

        // The validation loss of a regression is that of its last weights. The networks of folds keep their best ones themselves.
        var best = outcome.HoldoutLoss is { } loss && double.IsFinite(loss) && !method.AveragesFolds
            && (isRegression || !(loss >= run.BestModel?.Loss))
            ? new BestModel(round.Base, round.Round, loss) : run.BestModel;
        run = run with
        {
            Round = round.Kind == RoundKind.Counting ? masks.ContinuesAfter : round.Round,
            Masks = isRegression ? masks with { Previous = round } : masks,
            CurrentRound = null,
            LastOutcome = outcome,
            BestModel = best,
            DegradedRoundCount = run.DegradedRoundCount + (round.Result == RoundResult.Complete ? 0 : 1),
        };

        // The tally is about the model with which the run will end.
        return method.IsTallied(e.Run) && (run.Round == method.RoundsOfSite || RunLength.IsStopped(study.Protocol, run))
            ? run with { Model = RunLength.GetFinalModel(study.Protocol, run) } : run;
    }

    /// <summary>Notes a missing training site apart from the degraded rounds, because a missing tester degrades no run.</summary>
    private static RunState RecordTally(RunState run, RoundState round, StudyState study)
    {
        var lacksSite = study.TrainingSites.Except(round.Accepted.Select(accepted => accepted.Site)).Any();
        var masks = run.Masks! with
        {
            Previous = round,
            TallyRounds = run.Masks.TallyRounds + 1,
            CountedExactly = run.Masks.CountedExactly.Union(ExactRules.ListSending(study, run)),
            TallyLackedSite = run.Masks.TallyLackedSite || lacksSite,
        };
        return run with { CurrentRound = null, Masks = masks };
    }

    public static RunState End(RunState run, RunEnded e, StudyState study)
    {
        Require((e.Status == RunStatus.Cancelled) == (study.Cancellation is not null),
            "A run must be cancelled if its study is, and only then.");
        Require(e.Status is RunStatus.Completed or RunStatus.CompletedDegraded or RunStatus.Failed or RunStatus.Cancelled,
            $"A run cannot end as {e.Status}.");
        Require(e.Status != RunStatus.Completed || run.DegradedRoundCount == 0, "A run with missing sites cannot end as completed.");
        Require(e.Status is RunStatus.Failed or RunStatus.Cancelled || run.CurrentRound is null, "A run cannot complete during a round.");
        Require(
            e.Status is RunStatus.Failed or RunStatus.Cancelled
                || (study.Protocol.HasRetiredTotals && run.Masks?.TallyRounds > 0)
                || RunLength.GetNextRound(study.Protocol, run, RunLength.Rounds(study.Protocol, SpecOf(study, e.Run))) is null,
            $"The run cannot be complete after round {run.Round}.");
        Require(e.Model == run.Model || e.Model == run.BestModel?.Model, "The run ends with an unknown model.");
        var masks = run.Masks is not { } open ? null : open with
        {
            Previous = null,
            Fits = open.Fits ?? (study.Plan[e.Run.Strategy].HasFinalFit ? run.ServerState.FirstOrDefault() : null),
        };
        return run with { Status = e.Status, Reason = e.Reason, Model = e.Model, WaitingReason = "", Masks = masks };
    }

    /// <summary>This program no longer knows which retired totals a round had, so it asks only that they are numbers.</summary>
    private static bool HasDeclaredTotals(RunState run, RoundAggregated e, StudyState study)
    {
        if (e.Totals?.Tally is not { } totals || !TallyPlan.AreNumbers(totals))
            return false;

        var declared = study.Plan[e.Run.Strategy].Tally!.OfRound(run.Masks!.TallyRounds).Select(tally => (tally.Name, tally.Cells));
        return study.Protocol.HasOlderTotals || declared.SequenceEqual(totals.Select(total => (total.Name, total.Cells.Length)));
    }

    private static void RequireCurrentAttempt(RunState run, StudyState study) =>
        Require(run.Masks?.Attempt == study.Attempt?.Number, "The run's attempt has ended.");

    private static StrategySpec SpecOf(StudyState study, RunId run) => study.Protocol.Strategies.First(s => s.Name == run.Strategy);

    private static RunState With(RunState run, SiteInRound site) =>
        run with { CurrentRound = run.CurrentRound! with { Sites = run.CurrentRound.Sites.SetItem(site.Site, site) } };

    private static RoundState RoundOf(RunState run, int round) =>
        run.CurrentRound is { } current && current.Round == round ? current : throw Fault($"Round {round} is not open.");

    private static SiteInRound SiteOf(RunState run, int round, SiteId site) =>
        RoundOf(run, round).Sites.GetValueOrDefault(site) ?? throw Fault($"{site} takes no part in round {round}.");

    public static void Require(bool holds, string what)
    {
        if (!holds)
            throw Fault(what);
    }

    public static LamellaException Fault(string what) => new(ErrorCodes.LedgerBroken, what,
        "Do not use this copy of the ledger. Compare it with another site's: ./lamella ledger verify FILE --against OTHER");
}
