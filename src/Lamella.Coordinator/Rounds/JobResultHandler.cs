namespace Lamella.Coordinator;

/// <summary>Applies the results of jobs, unless the run has changed since the job was started.</summary>
internal static class JobResultHandler
{
    /// <summary>Appends the result to the ledger.</summary>
    public static void Apply(CoordinatorLedger ledger, CoordinatorJob job, CoordinatorJobResult result, IRoundRules rules, long now)
    {
        var run = ledger.State.RunOf(job.Run);
        switch (job, result)
        {
            case (PrepareRun, ModelCreated made) when run.Phase == RunPhase.Queued && rules.CanOpen(ledger.State, run, now):
                ledger.Append(new RunOpened(run.Run, made.Model, made.ServerState));
                break;
            case (JudgeUpdate, _) when run.Phase != RunPhase.Ended && Reapprovals.DescribeWait(ledger.State, run, now) is not null:
                // The update is judged again when the run continues.
                break;
            case (JudgeUpdate check, _) when run.CurrentRound is { } round && round.Round == check.Round
                && ledger.State.StateMachine.CanTake(run.Phase, RunStep.AcceptUpdate)
                && round.Sites.GetValueOrDefault(check.Site) is { Stage: SiteStage.Submitted } site && site.Update!.Update == check.Update:
                // Check the site's statement again: its approval may have expired during the job.
                if (rules.FaultOf(ledger.State.StudyOf(run.Run), round, site.Update, now) is { } fault)
                    result = new UpdateInvalid(ErrorCodes.UpdateRefused, fault);
                ledger.Append(result switch
                {
                    UpdateValid => new UpdateAccepted(run.Run, check.Round, check.Site, check.Update, Norm: 0),
                    UpdateInvalid fails => new UpdateRejected(run.Run, check.Round, check.Site, check.Update, fails.Code, fails.Reason),
                    _ => throw new InvalidOperationException($"A judged update cannot give {result}."),
                });
                break;
            case (AggregateRound aggregate, ModelCreated made) when run.Phase == RunPhase.Closed
                && run.CurrentRound!.Round == aggregate.Round:
                ledger.Append(
                    new RoundAggregated(run.Run, aggregate.Round, made.Model, made.ServerState, made.Aggregates) { Totals = made.Totals });
                break;
            case (AggregateRound aggregate, JobFailed failed) when run.Phase == RunPhase.Closed
                && run.CurrentRound!.Round == aggregate.Round:
                ledger.Append(new RunEnded(run.Run, RunStatus.Failed, run.Model, $"{failed.Code}: {failed.Reason}"));
                break;
        }
    }
}
