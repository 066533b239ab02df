namespace Lamella.Federation;

/// <summary>Computes the length of a run from its protocol.</summary>
internal static class RunLength
{
    /// <summary>
    /// Gets the number of training rounds. With early stopping, a round judges the model of the previous one, so that there is one more.
    /// </summary>
    public static int Rounds(StudyProtocol protocol, StrategySpec spec) => Visits(protocol, spec) + ValidationRounds(protocol, spec);

    /// <summary>Gets the number of rounds that the protocol gives a strategy.</summary>
    public static int Visits(StudyProtocol protocol, StrategySpec spec) => spec.Rounds ?? protocol.ForModel(spec.Name).Training.Rounds;

    /// <summary>Gets the maximum number of training rounds that include a site.</summary>
    public static long RoundsOfSite(StudyProtocol protocol, StrategySpec spec) =>
        (long)Visits(protocol, spec) + ValidationRounds(protocol, spec);

    /// <summary>Gets the maximum size of all updates and sums that a site sends in a study, in bytes; never overflows.</summary>
    public static long BytesOfSite(StudyProtocol protocol) => (long)Int128.Min(long.MaxValue, protocol.Plan.Methods
        .SelectMany(m => m.Releases.Select(r => (Int128)m.TrainedRuns * r.Count * r.Bytes)).Aggregate(Int128.Zero, (a, b) => a + b));

    /// <summary>Gets the maximum size of the sums that a site sends before the first round, in bytes; 0 if it sends none.</summary>
    public static long SumsBytes(StudyProtocol protocol) =>
        protocol.EachModel().Max(m => m.NeedsSums ? ColumnSums.GetMaxBytes(CovariateLayout.Summed(m).Length) : 0);

    /// <summary>Gets whether early stopping, or the end of all fits, ends the run now.</summary>
    public static bool IsStopped(StudyProtocol protocol, RunState run) => run.Masks is { IsConverged: true }
        || (run.BestModel is { } best
            && protocol.ForModel(run.Run.Strategy).Training.EarlyStopping?.StopsAfter(run.Round, best.Round) is true);

    private static int ValidationRounds(StudyProtocol protocol, StrategySpec spec) =>
        protocol.ForModel(spec.Name).Training.EarlyStopping is null ? 0 : 1;

    /// <summary>Gets the round that follows between two rounds; null if the run is complete.</summary>
    /// <param name="rounds">The planned training rounds; the rounds of the tally have the numbers after them.</param>
    internal static int? GetNextRound(StudyProtocol protocol, RunState run, int rounds)
    {
        if (run.Round < rounds && !IsStopped(protocol, run))
            return run.Round + 1;

        var method = protocol.Plan[run.Run.Strategy];
        if (!method.IsTallied(run.Run))
            return null;

        // Only the ledger says how many rounds retired totals had.
        var isPending = protocol.HasRetiredTotals || run.Masks!.TallyRounds < method.Tally!.Rounds;
        return isPending ? rounds + 1 + run.Masks!.TallyRounds : null;
    }

    /// <summary>Gets the model with which training ends: with early stopping, that of a network's best round.</summary>
    internal static string GetFinalModel(StudyProtocol protocol, RunState run) =>
        protocol.ForModel(run.Run.Strategy).Training.EarlyStopping is null || run.BestModel is null
            || run.Masks is { FirstFiles.IsEmpty: false }
            ? run.Model : run.BestModel.Model;
}
