namespace Lamella.Federation;

/// <summary>Each hospital sends the sum of its patients' clipped gradients, with the Gaussian noise of differential privacy.</summary>
internal sealed class PrivateGradient(TrainingPlan plan, StrategySpec spec) : TrainingMethod(plan, spec)
{
    public PrivacySpec Guarantee => Plan.Guarantee!;

    public override Protection Protection => Protection.DifferentialPrivacy;

    public bool ScalesBags => IsRegression && Guarantee.ScaleBags is true && Model.Inputs.Bags is not null;

    public bool ScalesNumbers => IsRegression && Guarantee.ScaleNumbers is true && !CovariateLayout.Numbers(Model).IsEmpty;

    /// <summary>Gets how the first steps estimate the scale of the inputs; null if all steps train.</summary>
    public PrivateScale? Scale => ScalesBags || ScalesNumbers ? field ??= new PrivateScale(this) : null;

    /// <summary>Gets the standard deviation of the noise that the honest hospitals must add together.</summary>
    public double RequiredNoise => PrivacySpec.Clip / Math.Sqrt(Guarantee.GetStepCost() * (1 - TrainingPlan.CountShare));

    /// <summary>
    /// Gets the standard deviation of one hospital's noise. Half of the study's hospitals are assumed to be honest, and those that an
    /// attempt lacks may all be among them, since a coordinator can feign their loss.
    /// </summary>
    /// <param name="sites">The number of hospitals in the attempt.</param>
    public double GetNoise(int sites) => RequiredNoise / Math.Sqrt(CountHonest(Model, sites));

    /// <summary>Counts the hospitals of an attempt whose noise the guarantee relies on.</summary>
    public static int CountHonest(StudyProtocol study, int sites) => NoiseShares.CountHonest(study.MainSites.Length, sites);

    public override FitPlan CreateFits() => new PrivateGradientDescent(this);
}
