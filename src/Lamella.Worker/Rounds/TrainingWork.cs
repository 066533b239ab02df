namespace Lamella.Worker;

/// <summary>The one place where the worker turns a training method into what it computes and sends (ADR 44).</summary>
internal static class TrainingWork
{
    /// <summary>Chooses the work of the training rounds. There is no default, which could send more than the dossier declares.</summary>
    /// <exception cref="NotSupportedException">The worker does not know the method.</exception>
    public static IRoundWork Choose(LocalStatistics statistics) => statistics.Method switch
    {
        PrivateTraining method => new PrivateWork(method, statistics),
        PerturbedGradient => new PerturbedGradientWork(statistics),
        ExactGradient => new ExactGradientWork(statistics),
        LocalSteps { Layout.Fits: FoldNetworks folds } => new FoldStepsWork(folds),
        LocalSteps => new LocalStepsWork(),
        var method => throw new NotSupportedException(
            $"The worker has no work for the training method {method.GetType().Name} of '{method.Name}', so it sends nothing."),
    };
}
