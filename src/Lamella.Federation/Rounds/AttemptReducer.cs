namespace Lamella.Federation;

/// <summary>Applies the events of attempts to a study and its runs; rejects contradictions with earlier events.</summary>
internal static class AttemptReducer
{
    public static StudyState Open(StudyState study, AttemptOpened e, FederationState state, long time)
    {
        RunReducer.Require(study.Cancellation is null, "The study was cancelled.");
        RunReducer.Require(e.Attempt == (study.Attempt?.Number ?? 0) + 1, $"Attempt {e.Attempt} is not the next one.");
        RunReducer.Require(e.Sites.SequenceEqual(AttemptRules.GetAbleSites(state, study, time).Where(e.Sites.Contains)),
            "The attempt includes a site that may not take part.");
        RunReducer.Require(AttemptRules.GetShortfall(study, e.Sites, time) is null, "The attempt has too few sites.");
        return study with
        {
            Attempt = new AttemptState(e.Attempt, e.Sites.ToImmutableSortedDictionary(s => s, s => state.Sites[s].PublicKey), time,
                e.Reason),
        };
    }

    /// <summary>Applies a key; one for an attempt that has ended in the meantime has no effect.</summary>
    /// <param name="signer">The key that signed the statement.</param>
    public static StudyState Offer(StudyState study, MaskKeyOffered e, string signer)
    {
        var use = study.UseOf(e.Site);
        RunReducer.Require(e.Attempt > use.LastAttempt && e.Attempt <= study.Attempt?.Number,
            $"{e.Site} cannot enter attempt {e.Attempt}.");
        use = use with { LastAttempt = e.Attempt };
        if (study.Attempt is not { } attempt || attempt.Number != e.Attempt)
            return study with { Uses = study.Uses.SetItem(e.Site, use) };
        RunReducer.Require(attempt.Sites.ContainsKey(e.Site), $"{e.Site} is not in attempt {e.Attempt}.");
        return study with
        {
            Attempt = attempt with { Keys = attempt.Keys.Add(e.Site, e.PublicKey), Sites = attempt.Sites.SetItem(e.Site, signer) },
            Uses = study.Uses.SetItem(e.Site, use.Enter(attempt)),
        };
    }

    /// <summary>Applies a site's answer to a study: each approval covers further attempts.</summary>
    public static StudyState Answer(StudyState study, SiteStatement answer, long time) => study with
    {
        AnsweredAt = time,
        Uses = answer is StudyApproved ? study.Uses.SetItem(answer.Site, study.UseOf(answer.Site) with { Attempts = 0, Shortenings = 0 })
            : study.Uses,
    };

    /// <summary>Counts a site's update, in time or late.</summary>
    public static StudyState Count(StudyState study, UpdateSubmitted e) =>
        study with { Uses = study.Uses.SetItem(e.Site, study.UseOf(e.Site) with { Updates = study.UseOf(e.Site).Updates + 1 }) };

    public static RunState Restart(RunState run, RunRestarted e, StudyState study)
    {
        RunReducer.Require(run.Masks is not null && e.Attempt == study.Attempt?.Number && e.Attempt > run.Masks.Attempt,
            $"The run cannot enter attempt {e.Attempt}.");
        var (masks, method) = (run.Masks!, study.Plan[e.Run.Strategy]);
        run = run with
        {
            CurrentRound = null,
            Status = RunStatus.Running,
            WaitingReason = "",
            LastLateRounds = run.LastLateRounds.Clear(),
            Masks = masks with
            {
                Attempt = e.Attempt,
                Previous = null,
                IsConverged = false,
                Tally = [],
                TallyRounds = 0,
                HighestRound = Math.Max(masks.HighestRound, run.CurrentRound?.Round ?? run.Round),
            },
        };
        if (!masks.FirstFiles.IsEmpty)
        {
            return run with
            {
                Round = -method.PreparationRounds,
                Model = masks.FirstFiles[0],
                ServerState = masks.FirstFiles[1..],
                Aggregates = null,
                BestModel = null,
                Masks = run.Masks with { Dropped = [] },
            };
        }

        // Codes are counted again, since their carriers may have left; then training continues.
        return !method.CountsCodes || run.Round < 0 ? run
            : run with { Round = -1, Masks = run.Masks with { ContinuesAfter = run.Round } };
    }
}
