namespace Lamella.Worker;

/// <summary>
/// Trains a federated model further on the patients of one site. A regression is fitted to its end, with a penalty that pulls its weights
/// towards the federated ones; other heads take a few passes at a low learning rate. The same run always gives the same bytes.
/// </summary>
/// <param name="strategy">The strategy that trained the federated model.</param>
/// <param name="bags">A cache shared with other trainers.</param>
internal sealed class FineTuning(StudyProtocol protocol, StrategySpec strategy, ModelShape shape, BagCache bags)
{
    /// <summary>Gets the fine-tuned weights [total count].</summary>
    /// <param name="federated">The federated model as the site would use it.</param>
    /// <param name="draws">The site's random draws.</param>
    public float[] Run(float[] federated, IReadOnlyList<Example> patients, SiteId site, DrawSource draws, ulong seed,
        CancellationToken cancellation)
    {
        if (protocol.Plan[strategy.Name].Regression is { } regression)
        {
            return FoldModels.Fit(protocol, fold =>
                RegressionFit.Run(protocol, regression, shape, [FoldModels.Without(patients, fold)], seed, cancellation,
                    towards: FoldModels.Select(protocol, federated, fold)).Weights);
        }

        var own = draws.Named($"{ArmNames.FineTuned}:{site}");
        return FoldModels.Fit(protocol, fold => FoldModels.Without(patients, fold) is { Count: > 0 } some
            ? Train(FoldModels.Select(protocol, federated, fold), some, own, seed, cancellation)
            : FoldModels.Select(protocol, federated, fold));
    }

    private float[] Train(float[] federated, IReadOnlyList<Example> patients, DrawSource own, ulong seed, CancellationToken cancellation)
    {
        var schedule = new BatchSchedule(seed, own, patients.Count, protocol.Training.Batch);
        var optimiser = strategy.Optimiser ?? protocol.Training.Optimiser;
        using var trainer = new LocalTrainer(shape, protocol.Task, protocol.Training,
            optimiser with { LearningRate = optimiser.LearningRate * BaselineSpec.FineTuningRate }, LearningOptions.Default, bags);
        return trainer.Train(
            new TrainingJob
            {
                Weights = federated,
                Examples = patients,
                Schedule = schedule,
                Steps = protocol.Training.StepsOf(BaselineSpec.FineTuningPasses, schedule),
                Seed = seed,
                Draws = own,
            },
            cancellation: cancellation).Weights;
    }
}
