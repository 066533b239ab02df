namespace Lamella.Simulation;

/// <summary>Estimates the work of arms, for the time left.</summary>
internal static class ArmPlanner
{
    /// <summary>The work of predicting a tile, relative to training on it: one of about three matrix products.</summary>
    private const double PredictionCost = 1.0 / 3;

    /// <summary>Counts the passes of an arm that trains in one place.</summary>
    public static int CountCentralUnits(StudyProtocol protocol) => protocol.Plan.HasRegression ? 1 : FoldFits.AveragesFolds(protocol)
        ? FoldFits.FoldsOf(protocol)
        : protocol.Baselines.Epochs > 0 ? protocol.Baselines.Epochs : protocol.Training.Rounds;

    /// <summary>Plans an arm. A unit costs the rows that pass through the model.</summary>
    /// <param name="strategy">Null for an arm that trains in one place.</param>
    public static PlannedArm Plan(StudyProtocol protocol, StudyData data, ArmKey key, StrategySpec? strategy)
    {
        var (training, baselines) = (protocol.Training, protocol.Baselines);
        var sites = data.Training.Where(s => ArmNames.SiteOf(key.Arm) is not { } own || own == s.Site.Id.Value).ToList();
        var patients = sites.Sum(s => s.Train.Count);
        double CountVisits(int count, int batch) =>
            training.RoundSteps > 0 ? training.RoundSteps * Math.Min(count, batch) : training.RoundEpochs * count;
        var visits = strategy is not null ? sites.Sum(s => CountVisits(s.Train.Count, training.Batch))
            : baselines.Epochs > 0 ? patients : CountVisits(patients, baselines.Batch > 0 ? baselines.Batch : training.Batch);
        var rows = sites.SelectMany(s => s.Train).Select(e => Math.Min(e.Bag?.Count ?? 1, training.TilesPerStep ?? int.MaxValue));
        var validated = sites.SelectMany(s => s.Validation).Sum(e => (long)(e.Bag?.Count ?? 1));
        return new PlannedArm(key.Label, $"{key.Arm} {key.Strategy}",
            strategy is null ? CountCentralUnits(protocol) : RunLength.Rounds(protocol, strategy),
            Math.Max(1, (CountRepeats(protocol, strategy) * visits * rows.DefaultIfEmpty().Average()) + (PredictionCost * validated)),
            training.EarlyStopping is not null || (strategy is not null && protocol.Plan[strategy.Name].EndsWhenConverged));
    }

    /// <summary>With the networks of folds, a round trains all of them, and the unit of another arm is one of them.</summary>
    private static int CountRepeats(StudyProtocol protocol, StrategySpec? strategy) =>
        protocol.Plan.HasRegression || !FoldFits.AveragesFolds(protocol) ? 1 : strategy is null ? protocol.Training.Rounds
            : FoldFits.FoldsOf(protocol);
}
