namespace Lamella.Federation;

/// <summary>Each hospital sends the exact gradient of a regression, and the coordinator takes a step of L-BFGS.</summary>
internal sealed class ExactGradient(TrainingPlan plan, StrategySpec spec) : TrainingMethod(plan, spec)
{
    public override bool RepeatsSteps => true;

    public override FitPlan CreateFits() => new MaskedRegression(this, noise: 0);
}
