namespace Lamella.Coordinator;

/// <summary>
/// Runs the steps of a round at the coordinator. SiteRoundHandler marks the site's steps in the same way.
/// <list type="number">
/// <item>R1 open: the next round starts from the current model.</item>
/// <item>R2 select sites: by the attempt and the approvals.</item>
/// <item>R3 publish model: selected sites see it in their copy of the ledger and download its files.</item>
/// <item>R4 train at site: each site trains behind its firewall; sites that may no longer take part are excluded.</item>
/// <item>R5 receive and validate updates; late ones are set aside.</item>
/// <item>R6 close on quorum: every site of the attempt has sent its update; while one is silent the run waits.</item>
/// <item>R7 aggregate: the strategy turns the sum of the updates into the next model.</item>
/// <item>R8 record: only now is the round complete.</item>
/// </list>
/// Each step reads the ledger and appends an event, so a restart continues where the last process stopped. The decisions are made in
/// Lamella.Federation.
/// </summary>
/// <param name="rules">Makes the decisions.</param>
internal sealed class RoundRunner(CoordinatorLedger ledger, IRoundRules rules, IBlobStore blobs, JobTracker jobs)
{
    private readonly AttemptRunner attempts = new(ledger);

    /// <summary>Advances a run as far as possible without new input.</summary>
    /// <param name="now">Milliseconds since 1970 UTC.</param>
    public void Advance(RunId id, long now)
    {
        RunState Run() => ledger.State.RunOf(id);
        bool Stands(RunPhase phase) => Run().Phase == phase;
        var plan = jobs.PlanOf(ledger.State.StudyOf(id).Protocol, id);
        if (EndIfDue(plan, Run(), now))
            return;

        if (Stands(RunPhase.Queued) && FoldFits.FindLeader(ledger.State.StudyOf(id).Protocol, id) is { } leader)
        {
            attempts.Follow(id, leader);
            return;
        }

        if (Reapprovals.DescribeWait(ledger.State, Run(), now) is { } wait)
        {
            if (Stands(RunPhase.Collecting))
                ledger.Append(new RunWaiting(id, wait));
            return;
        }

        attempts.KeepCurrent(id, now);
        if (Stands(RunPhase.Queued) && rules.CanOpen(ledger.State, Run(), now))
            Prepare(plan, Run());

        // R1 open
        if (Stands(RunPhase.Ready) && FindNextRound(plan, Run()) is { } next)
        {
            var run = Run();
            var heads = ledger.State.Sites.Values.Where(s => s.LastSeenHead is not null).Select(s => new SiteHead(s.Site, s.LastSeenHead!));
            var kind = ledger.State.StudyOf(id).Plan[id.Strategy].KindOf(next);
            ledger.Append(new RoundOpened(id, next, kind, run.Model, run.ServerState, [.. heads]));
        }

        // R2 select sites
        if (Stands(RunPhase.Opened))
            ledger.Append(rules.SelectSites(ledger.State, Run(), now));

        // R3 publish model
        if (Stands(RunPhase.Selected))
        {
            using var model = blobs.OpenSlices(Run().Model);
            ledger.Append(new ModelPublished(id, Run().CurrentRound!.Round, model.Length));
        }

        // R4 train at site
        if (Stands(RunPhase.Collecting) || Stands(RunPhase.Waiting))
            ExcludeUnapprovedSites(Run(), now);

        // R5 receive and validate updates
        if (Stands(RunPhase.Collecting) || Stands(RunPhase.Waiting))
            ValidateUpdates(plan, Run(), now);
        SetLateUpdatesAside(id);

        // R6 close on quorum
        attempts.KeepCurrent(id, now);
        if (Stands(RunPhase.Collecting) || Stands(RunPhase.Waiting))
            CloseOrWait(Run());

        // R7 aggregate
        if (Stands(RunPhase.Closed))
            jobs.Enqueue(new AggregateRound(id, Run().CurrentRound!.Round), plan, Run());

        // R8 record
        if (Stands(RunPhase.Aggregated))
            ledger.Append(new RoundRecorded(id, Run().CurrentRound!.Round));
    }

    /// <summary>Sets late updates aside, also those of runs that have ended. Masks cancel only in their own round.</summary>
    public void SetLateUpdatesAside(RunId id)
    {
        foreach (var late in ledger.State.RunOf(id).LateUpdates)
            ledger.Append(new UpdateLate(id, late.Round, late.Site, late.Update, LateUse.SetAside, Norm: 0, "its round is over"));
    }

    /// <summary>Has the first model made. That of an averaged network contains its regression, so it waits for that run to end.</summary>
    private void Prepare(RunPlan plan, RunState run)
    {
        if (AveragedRegression.FindRun(ledger.State.StudyOf(run.Run).Protocol, run.Run) is not { } needed)
        {
            jobs.Enqueue(new PrepareRun(run.Run), plan, run);
            return;
        }

        if (ledger.State.Runs.GetValueOrDefault(needed) is not { Phase: RunPhase.Ended } regression)
            return;
        if (regression.IsScorable)
            jobs.Enqueue(new PrepareRun(run.Run) { Regression = new StartSpec(regression.Model, regression.Aggregates) }, plan, run);
        else
            ledger.Append(new RunEnded(run.Run, RunStatus.Failed, "", regression.Reason));
    }

    /// <summary>Gets the round that can open now; null while the run waits for a key, or for the models that it is compared with.</summary>
    private int? FindNextRound(RunPlan plan, RunState run)
    {
        var study = ledger.State.StudyOf(run.Run);
        var next = RunLength.GetNextRound(study.Protocol, run, plan.TotalRounds);
        if (study.Attempt?.HasAllKeys is false)
            return null;
        return next > plan.TotalRounds && TallyRules.AwaitsBaseline(ledger.State, run.Run) ? null : next;
    }

    private bool EndIfDue(RunPlan plan, RunState run, long now)
    {
        if (rules.DecideRunEnd(ledger.State.StudyOf(run.Run), run, plan.TotalRounds) is not { } end)
            return false;
        ledger.Append(end);
        SetLateUpdatesAside(run.Run);
        return true;
    }

    private void ExcludeUnapprovedSites(RunState run, long now)
    {
        var study = ledger.State.StudyOf(run.Run);
        foreach (var site in run.CurrentRound!.Sites.Values.Where(s => s.Stage != SiteStage.Excluded))
        {
            if (study.GetBlockingReason(ledger.State.Sites.GetValueOrDefault(site.Site), now) is { } reason)
                ledger.Append(new SiteExcluded(run.Run, run.CurrentRound.Round, site.Site, reason));
        }
    }

    private void ValidateUpdates(RunPlan plan, RunState run, long now)
    {
        var round = run.CurrentRound!;
        foreach (var site in round.Sites.Values.Where(s => s.Stage == SiteStage.Submitted))
        {
            if (rules.FaultOf(ledger.State.StudyOf(run.Run), round, site.Update!, now) is { } fault)
                ledger.Append(new UpdateRejected(run.Run, round.Round, site.Site, site.Update!.Update, ErrorCodes.UpdateRefused, fault));
            else
                jobs.Enqueue(new JudgeUpdate(run.Run, round.Round, site.Site, site.Update!.Update), plan, run);
        }
    }

    private void CloseOrWait(RunState run)
    {
        var round = run.CurrentRound!.Round;
        switch (rules.DecideRound(ledger.State, run))
        {
            case CloseRound close:
                if (run.Phase == RunPhase.Waiting)
                    ledger.Append(new RunContinued(run.Run));
                ledger.Append(new RoundClosed(run.Run, round, close.Result, rules.SelectContributions(run)));
                break;
            case WaitForSites wait when run.Phase == RunPhase.Collecting:
                ledger.Append(new RunWaiting(run.Run, wait.Reason));
                break;
            case KeepCollecting when run.Phase == RunPhase.Waiting:
                ledger.Append(new RunContinued(run.Run));
                break;
            case FailRun fail:
                ledger.Append(new RunEnded(run.Run, RunStatus.Failed, run.Model, fail.Reason));
                break;
        }
    }
}
