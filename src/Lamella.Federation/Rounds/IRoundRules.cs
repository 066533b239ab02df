namespace Lamella.Federation;

/// <summary>
/// Makes the decisions of a round. <see cref="RoundRules"/> is used in production; the fault simulator also tests deliberately wrong rules.
/// </summary>
internal interface IRoundRules
{
    /// <summary>Gets whether a queued run may start.</summary>
    bool CanOpen(FederationState state, RunState run, long time);

    /// <summary>R2: selects the sites.</summary>
    SitesSelected SelectSites(FederationState state, RunState run, long time);

    /// <summary>R5: validates an update by its statement: returns the fault, or null.</summary>
    string? FaultOf(StudyState study, RoundState round, UpdateSubmitted update, long time);

    /// <summary>R6: decides how the open round continues.</summary>
    RoundDecision DecideRound(FederationState state, RunState run);

    /// <summary>R6: gets the updates to aggregate when the round closes.</summary>
    ImmutableArray<CountedUpdate> SelectContributions(RunState run);

    /// <summary>Gets how the run ends, between two rounds; null if it continues.</summary>
    RunEnded? DecideRunEnd(StudyState study, RunState run, int totalRounds);
}
