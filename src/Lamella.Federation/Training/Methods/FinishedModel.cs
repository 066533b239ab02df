namespace Lamella.Federation;

/// <summary>The hospitals test a finished model. Its only rounds are those of the tally.</summary>
internal sealed class FinishedModel(TrainingPlan plan, StrategySpec spec) : TrainingMethod(plan, spec)
{
    public override FitPlan? CreateFits() => null;
}
