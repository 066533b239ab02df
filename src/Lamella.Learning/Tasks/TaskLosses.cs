namespace Lamella.Learning;

/// <summary>Creates the loss of each task.</summary>
internal static class TaskLosses
{
    /// <summary>Creates the loss of <paramref name="task"/> with class weights (empty: 1 each).</summary>
    public static ITaskLoss Create(TaskSpec task, ImmutableArray<double> classWeights) => task switch
    {
        BinaryTask => new BinaryCrossEntropy(classWeights),
        MulticlassTask m => new CrossEntropy(m.Classes.Length, classWeights),
        RegressionTask => new SquaredError(),
        SurvivalTask { Loss: CoxLoss.BatchMean } => new CoxBatchMean(),
        SurvivalTask { Loss: CoxLoss.Exponential, TypicalTime: { } unit } => new ExponentialHazard(unit),
        SurvivalTask => new CoxBreslow(),
    };
}
