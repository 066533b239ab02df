namespace Lamella.Evidence;

/// <summary>A run of a deployed study, as recorded in its ledger.</summary>
/// <param name="State">Its state at the end of the ledger.</param>
/// <param name="Opened">Start time in milliseconds since 1970 UTC; null if it has not started.</param>
/// <param name="Ended">End time in milliseconds since 1970 UTC; null if it has not ended.</param>
internal sealed record DeployedRun(RunState State, ImmutableArray<RoundOutcome> Rounds, long? Opened, long? Ended)
{
    public string Strategy => State.Run.Strategy;

    public ulong Seed => State.Run.Seed;

    /// <summary>Gets a site's score of the run's federated model; null if it has signed none.</summary>
    public ModelScored? FindScore(SiteId site) => State.ScoreOf(site, ArmNames.Federated);
}
