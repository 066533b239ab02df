namespace Lamella.Coordinator;

/// <summary>
/// Appends what runs need between their rounds: new attempts, and the start of runs whose fits another has trained.
/// </summary>
internal sealed class AttemptRunner(CoordinatorLedger ledger)
{
    /// <summary>Opens an attempt if one is due, and lets a run enter it. A round whose files have all arrived is finished first.</summary>
    /// <param name="now">Milliseconds since 1970 UTC.</param>
    public void KeepCurrent(RunId id, long now)
    {
        if (AttemptRules.DecideNext(ledger.State, ledger.State.StudyOf(id), now) is { } next)
            ledger.Append(next);
        var run = ledger.State.RunOf(id);
        if (ledger.State.StudyOf(id).Attempt is { } attempt && run.Masks?.Attempt < attempt.Number
            && ledger.State.StateMachine.CanTake(run.Phase, RunStep.Restart))
            ledger.Append(new RunRestarted(id, attempt.Number));
        run = ledger.State.RunOf(id);
        if (run.Phase == RunPhase.Ready && AttemptRules.GetFailureReason(ledger.State, ledger.State.StudyOf(id), now) is { } reason)
            ledger.Append(new RunEnded(id, RunStatus.Failed, run.Model, reason));
    }

    /// <summary>Opens a run with the model of its leader when that has ended, or ends it likewise.</summary>
    public void Follow(RunId id, RunId leader)
    {
        if (ledger.State.Runs.GetValueOrDefault(leader) is { Phase: RunPhase.Ended } ended)
            ledger.Append(ended.IsScorable ? new RunOpened(id, ended.Model, []) : new RunEnded(id, RunStatus.Failed, "", ended.Reason));
    }
}
