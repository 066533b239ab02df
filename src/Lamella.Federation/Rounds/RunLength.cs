namespace Lamella.Federation;

/// <summary>Computes the length of a run from its protocol.</summary>
public static class RunLength
{
    /// <summary>
    /// Gets the number of training rounds. With early stopping, a round judges the model of the previous one, so that there is one more.
    /// </summary>
    public static int Rounds(StudyProtocol protocol, StrategySpec spec) =>
        FederatedStrategies.Create(spec).RoundsOnRecord(Visits(protocol, spec), protocol.Sites.Count(s => s.Role == SiteRole.Train))
        + JudgingRounds(protocol, spec);

    /// <summary>Gets the number of rounds that the protocol gives a strategy.</summary>
    public static int Visits(StudyProtocol protocol, StrategySpec spec) => spec.Rounds ?? protocol.ForModel(spec.Name).Training.Rounds;

    /// <summary>Gets the maximum number of training rounds that include a site; where sites train in turn, only its own.</summary>
    public static long RoundsOfSite(StudyProtocol protocol, StrategySpec spec) =>
        (long)Visits(protocol, spec) + JudgingRounds(protocol, spec);

    /// <summary>
    /// Gets the number of exact gradients that all regressions of a study send over one training set. Other seeds have other training
    /// sets, which nobody else knows; on the same one they repeat the fit, but for its first gradient.
    /// </summary>
    public static long GradientsOfSite(StudyProtocol protocol) =>
        protocol.Privacy is not null || protocol.SecureAggregation is { Blur: true } ? 0
        : protocol.Strategies.OfType<LbfgsSpec>().Sum(s => RoundsOfSite(protocol, s))
        + (!protocol.Split.IsSameForAllSeeds ? 0
            : (protocol.Seeds.Length - 1) * protocol.EachModel().Count(m => m.Strategies.Any(s => s is LbfgsSpec)));

    /// <summary>
    /// Gets the maximum size of all updates and sums that a site sends in a study, in bytes, over all strategies, seeds and rounds; never
    /// overflows.
    /// </summary>
    public static long BytesOfSite(StudyProtocol protocol)
    {
        Int128 all = 0;
        foreach (var strategy in protocol.Strategies)
            all += (((Int128)UpdateLayout.Length(protocol, strategy.Name) * RoundsOfSite(protocol, strategy))
                + PreparationBytes(protocol, strategy.Name)) * FoldFits.CountTrainedRuns(protocol, strategy.Name);
        return (long)Int128.Min(long.MaxValue, all);
    }

    /// <summary>Gets the maximum size of the sums that a site sends before the first round, in bytes; 0 if it sends none.</summary>
    public static long SumsBytes(StudyProtocol protocol) =>
        protocol.EachModel().Max(m => m.NeedsSums ? ColumnSums.GetMaxBytes(CovariateLayout.Summed(m).Length) : 0);

    /// <summary>Gets whether early stopping, or the end of all fits, ends the run now.</summary>
    public static bool IsStopped(StudyProtocol protocol, RunState run) => run.Masks is { IsConverged: true }
        || (run.BestModel is { } best
            && protocol.ForModel(run.Run.Strategy).Training.EarlyStopping?.StopsAfter(run.Round, best.Round) is true);

    /// <summary>Gets the work of a model's round. Before round 1, sums for scaling come first, then counts of codes.</summary>
    public static RoundKind KindOf(StudyProtocol model, int round) =>
        round > 0 ? RoundKind.Training : round == 0 && RareCodes.AreCounted(model) ? RoundKind.Counting : RoundKind.Preparation;

    /// <summary>Gets the number of a model's rounds before training.</summary>
    internal static int PreparationRounds(StudyProtocol model) => (model.NeedsSums ? 1 : 0) + (RareCodes.AreCounted(model) ? 1 : 0);

    /// <summary>Gets the maximum size of what a site sends in a run before training, in bytes.</summary>
    internal static long PreparationBytes(StudyProtocol protocol, string strategy)
    {
        var model = protocol.ForModel(strategy);
        return MaskedLayout.Of(protocol, strategy) is not { } masked ? SumsBytes(model)
            : Enumerable.Range(0, PreparationRounds(model)).Sum(before => masked.LengthOf(KindOf(model, -before)));
    }

    private static int JudgingRounds(StudyProtocol protocol, StrategySpec spec) =>
        protocol.ForModel(spec.Name).Training.EarlyStopping is null ? 0 : 1;
}
