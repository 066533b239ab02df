namespace Lamella.Federation;

/// <summary>Each hospital sends the sum of its patients' clipped gradients, with the Gaussian noise of differential privacy.</summary>
internal sealed class PrivateGradient(TrainingPlan plan, StrategySpec spec) : TrainingMethod(plan, spec)
{
    public PrivacySpec Guarantee => Plan.Guarantee!;

    public override Protection Protection => Protection.DifferentialPrivacy;

    public override FitPlan CreateFits() => new NoisyDescent(this);
}
