namespace Lamella.Worker;

/// <summary>The one place where the worker turns a training method into what it computes and sends (ADR 44).</summary>
internal static class TrainingWork
{
    /// <summary>Chooses the work of the training rounds. There is no default, which could send more than the dossier declares.</summary>
    /// <exception cref="NotSupportedException">The worker does not know the method, or its protection lacks the masks.</exception>
    public static IRoundWork Choose(LocalStatistics statistics, IFederatedStrategy strategy) => statistics.Method switch
    {
        PrivateRegression { Plan.Sum.IsMasked: true } method => new PrivateRegressionWork(method, statistics),
        PrivateGradient { Plan.Sum.IsMasked: true } method => new PrivateGradientWork(method, statistics),
        PerturbedGradient { Plan.Sum.IsMasked: true } => new PerturbedGradientWork(statistics),
        ExactGradient { Plan.Sum.IsMasked: true } => new ExactGradientWork(statistics),
        LocalSteps { Layout.Fits: FoldNetworks folds } => new FoldStepsWork(folds),
        ExactGradient or LocalSteps => ChooseWithoutNoise(strategy),
        _ => throw new NotSupportedException($"The worker has no work for the training method {statistics.Method.GetType().Name} "
            + $"of '{statistics.Method.Name}', so it sends nothing."),
    };

    /// <summary>Chooses the work that a strategy asks for, which may be a program's own.</summary>
    public static IRoundWork ChooseWithoutNoise(IFederatedStrategy strategy) =>
        strategy.SendsGradient ? new MeanGradientWork() : new LocalStepsWork();
}
