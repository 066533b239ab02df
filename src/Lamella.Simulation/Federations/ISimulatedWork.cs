namespace Lamella.Simulation;

/// <summary>Does what hospitals' workers do, on this process's threads.</summary>
internal interface ISimulatedWork
{
    /// <summary>Gets whether sites score their models.</summary>
    bool ScoresModels { get; }

    /// <summary>Trains a round; one order of a site at a time.</summary>
    /// <returns>The report, and the path of the update.</returns>
    Task<(UpdateMade Update, string Path)> TrainAsync(SiteId site, RoundOrder order, RoundInputs inputs, CancellationToken cancellation);

    /// <summary>Gets whose numbers a site sums in a run's preparation round.</summary>
    SummedPatients DescribeSums(SiteId site, RunId run, byte[] nameKey);

    /// <summary>Gets a site's figures of a run's models, as soon as they are tested.</summary>
    Task<ImmutableArray<SiteScore>> ScoreAsync(SiteId site, ScoreOrder order, CancellationToken cancellation);

    /// <summary>Reports a site's failed work.</summary>
    void Failed(RunId run, SiteId site, string message);
}
