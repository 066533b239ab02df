namespace Lamella.Federation;

/// <summary>
/// Each hospital sends the gradient of a regression with a secret weight for each patient, and a little noise. Seeds with the same
/// training patients share their fits, since repeated ones would average the noise away.
/// </summary>
internal sealed class PerturbedGradient(TrainingPlan plan, StrategySpec spec) : TrainingMethod(plan, spec)
{
    /// <summary>Standard deviation of the noise on each gradient sum, which <see cref="NoiseShares"/> divides.</summary>
    public const double Noise = 0.1;

    /// <summary>The lowest weight of a patient; the highest is 1 more.</summary>
    public const double MinWeight = 0.5;

    public override Protection Protection => Protection.Perturbation;

    public override bool RepeatsSteps => true;

    public override bool EndsWhenConverged => true;

    public override bool SharesFits => !AveragesFolds && (Model.Split is CrossValidation || Model.Split.IsSameForAllSeeds);

    public override FitPlan CreateFits()
    {
        var noise = Noise * NoiseShares.GetTotalFactor(Model);
        return ChoosesRidge ? new ChosenRegression(this, noise) : new MaskedRegression(this, noise);
    }
}
