namespace Lamella.Federation;

/// <summary>Each hospital takes steps on batches of its patients, and sends the change of the weights.</summary>
internal sealed class LocalSteps(TrainingPlan plan, StrategySpec spec) : TrainingMethod(plan, spec)
{
    public override bool UsesAllPatients => false;

    public override FitPlan? CreateFits() => AveragesFolds ? new FoldNetworks(this) : null;
}
