using System.Collections.Frozen;

namespace Lamella.Federation;

/// <summary>The phase of a run and its current round.</summary>
internal enum RunPhase
{
    /// <summary>Requested; approvals are missing.</summary>
    Queued,

    /// <summary>Between rounds.</summary>
    Ready,

    /// <summary>R1 done.</summary>
    Opened,

    /// <summary>R2 done.</summary>
    Selected,

    /// <summary>R3 done: sites may train (R4) and send updates (R5).</summary>
    Collecting,

    /// <summary>As collecting, but below quorum, and no site that could help makes progress.</summary>
    Waiting,

    /// <summary>R6 done.</summary>
    Closed,

    /// <summary>R7 done.</summary>
    Aggregated,

    /// <summary>Finished.</summary>
    Ended,
}

/// <summary>The steps of a run; each one is an event of the ledger.</summary>
internal enum RunStep
{
    /// <summary>Enough sites have approved, and the initial model is ready.</summary>
    Open,

    /// <summary>R1.</summary>
    OpenRound,

    /// <summary>R2.</summary>
    SelectSites,

    /// <summary>R3.</summary>
    PublishModel,

    /// <summary>R4: a site reported its first step.</summary>
    StartSite,

    /// <summary>R4: a site's work failed.</summary>
    FailSite,

    /// <summary>R4: a site was excluded.</summary>
    ExcludeSite,

    /// <summary>R5: an update arrived in time.</summary>
    SubmitUpdate,

    /// <summary>R5: an update was accepted.</summary>
    AcceptUpdate,

    /// <summary>R5: an update was rejected.</summary>
    RejectUpdate,

    /// <summary>A site made a statement about a round that is closed to it.</summary>
    SubmitLate,

    /// <summary>A late update was set aside.</summary>
    ResolveLate,

    /// <summary>The run is below quorum, and no site makes progress.</summary>
    Wait,

    /// <summary>A site makes progress again.</summary>
    Continue,

    /// <summary>R6.</summary>
    Close,

    /// <summary>R7.</summary>
    Aggregate,

    /// <summary>R8.</summary>
    Record,

    /// <summary>Completed, failed or cancelled.</summary>
    End,

    /// <summary>A run enters a new attempt.</summary>
    Restart,
}

/// <summary>The transition table of a run and its rounds. Other transitions are errors. Preparation rounds use the same rows.</summary>
internal sealed class RoundStateMachine
{
    private readonly FrozenDictionary<(RunPhase, RunStep), RunPhase> next;
    private readonly Action<RunPhase, RunStep>? taken;

    /// <summary>Creates a machine with other rows, for tests.</summary>
    /// <param name="rows">The table.</param>
    /// <param name="taken">Receives each transition, to measure test coverage; may be null.</param>
    public RoundStateMachine(ImmutableArray<(RunPhase From, RunStep Step, RunPhase To)> rows, Action<RunPhase, RunStep>? taken = null)
    {
        (Transitions, this.taken) = (rows, taken);
        next = rows.ToFrozenDictionary(r => (r.From, r.Step), r => r.To);
    }

    /// <summary>Gets the rows.</summary>
    public ImmutableArray<(RunPhase From, RunStep Step, RunPhase To)> Transitions { get; }

    /// <summary>Gets the machine that every coordinator, site and verifier uses.</summary>
    public static RoundStateMachine Default { get; } = new(
    [
        (RunPhase.Queued, RunStep.Open, RunPhase.Ready),
        (RunPhase.Queued, RunStep.End, RunPhase.Ended),

        (RunPhase.Ready, RunStep.OpenRound, RunPhase.Opened),
        (RunPhase.Ready, RunStep.SubmitLate, RunPhase.Ready),
        (RunPhase.Ready, RunStep.ResolveLate, RunPhase.Ready),
        (RunPhase.Ready, RunStep.Restart, RunPhase.Ready),
        (RunPhase.Ready, RunStep.End, RunPhase.Ended),

        (RunPhase.Opened, RunStep.SelectSites, RunPhase.Selected),
        (RunPhase.Opened, RunStep.SubmitLate, RunPhase.Opened),
        (RunPhase.Opened, RunStep.ResolveLate, RunPhase.Opened),
        (RunPhase.Opened, RunStep.End, RunPhase.Ended),

        (RunPhase.Selected, RunStep.PublishModel, RunPhase.Collecting),
        (RunPhase.Selected, RunStep.SubmitLate, RunPhase.Selected),
        (RunPhase.Selected, RunStep.ResolveLate, RunPhase.Selected),
        (RunPhase.Selected, RunStep.End, RunPhase.Ended),

        (RunPhase.Collecting, RunStep.StartSite, RunPhase.Collecting),
        (RunPhase.Collecting, RunStep.FailSite, RunPhase.Collecting),
        (RunPhase.Collecting, RunStep.ExcludeSite, RunPhase.Collecting),
        (RunPhase.Collecting, RunStep.SubmitUpdate, RunPhase.Collecting),
        (RunPhase.Collecting, RunStep.AcceptUpdate, RunPhase.Collecting),
        (RunPhase.Collecting, RunStep.RejectUpdate, RunPhase.Collecting),
        (RunPhase.Collecting, RunStep.SubmitLate, RunPhase.Collecting),
        (RunPhase.Collecting, RunStep.ResolveLate, RunPhase.Collecting),
        (RunPhase.Collecting, RunStep.Wait, RunPhase.Waiting),
        (RunPhase.Collecting, RunStep.Close, RunPhase.Closed),
        (RunPhase.Collecting, RunStep.Restart, RunPhase.Ready),
        (RunPhase.Collecting, RunStep.End, RunPhase.Ended),

        (RunPhase.Waiting, RunStep.StartSite, RunPhase.Waiting),
        (RunPhase.Waiting, RunStep.FailSite, RunPhase.Waiting),
        (RunPhase.Waiting, RunStep.ExcludeSite, RunPhase.Waiting),
        (RunPhase.Waiting, RunStep.SubmitUpdate, RunPhase.Waiting),
        (RunPhase.Waiting, RunStep.AcceptUpdate, RunPhase.Waiting),
        (RunPhase.Waiting, RunStep.RejectUpdate, RunPhase.Waiting),
        (RunPhase.Waiting, RunStep.SubmitLate, RunPhase.Waiting),
        (RunPhase.Waiting, RunStep.ResolveLate, RunPhase.Waiting),
        (RunPhase.Waiting, RunStep.Continue, RunPhase.Collecting),
        (RunPhase.Waiting, RunStep.Restart, RunPhase.Ready),
        (RunPhase.Waiting, RunStep.End, RunPhase.Ended),

        (RunPhase.Closed, RunStep.SubmitLate, RunPhase.Closed),
        (RunPhase.Closed, RunStep.ResolveLate, RunPhase.Closed),
        (RunPhase.Closed, RunStep.Aggregate, RunPhase.Aggregated),
        (RunPhase.Closed, RunStep.End, RunPhase.Ended),

        (RunPhase.Aggregated, RunStep.SubmitLate, RunPhase.Aggregated),
        (RunPhase.Aggregated, RunStep.ResolveLate, RunPhase.Aggregated),
        (RunPhase.Aggregated, RunStep.Record, RunPhase.Ready),
        (RunPhase.Aggregated, RunStep.End, RunPhase.Ended),

        (RunPhase.Ended, RunStep.SubmitLate, RunPhase.Ended),
        (RunPhase.Ended, RunStep.ResolveLate, RunPhase.Ended),
    ]);

    /// <summary>Gets whether a step is allowed.</summary>
    public bool CanTake(RunPhase phase, RunStep step) => next.ContainsKey((phase, step));

    /// <summary>Gets the phase after a step; throws <see cref="ErrorCodes.LedgerBroken"/> if it is not allowed.</summary>
    public RunPhase GetNext(RunPhase phase, RunStep step)
    {
        if (!next.TryGetValue((phase, step), out var to))
            throw new LamellaException(ErrorCodes.LedgerBroken, $"A run that is {phase} cannot {step}.",
                "Do not use this copy of the ledger. Compare it with another site's: ./lamella ledger verify FILE --against OTHER");
        taken?.Invoke(phase, step);
        return to;
    }
}
