namespace Lamella.Federation;

/// <summary>
/// Fits a regression or an attention network from bounded sums with Gaussian noise. One guarantee covers the fit, the report and the
/// hospitals' numbers of patients (docs/explanations/guarantee.md).
/// </summary>
/// <remarks>
/// Folds would divide epsilon among several models. So the regression tests every patient without her own term, and the network is
/// tested only on held-out patients.
/// </remarks>
internal sealed class PrivateTraining(TrainingPlan plan, StrategySpec spec) : TrainingMethod(plan, spec)
{
    public override Protection Protection => Protection.DifferentialPrivacy;

    public override bool TakesSteps => false;

    public override bool AveragesFolds => false;

    public override bool TestsTrainingPatients => !IsNetwork;

    public bool IsNetwork => PrivateSchedule.IsNetwork(Model.Model);

    /// <summary>Gets the cost of the whole study, the square of its mu.</summary>
    public double Cost { get; } = plan.Guarantee!.GetCost();

    /// <summary>Gets the share of the cost that the report takes of a training patient.</summary>
    public double ReportShare => Model switch
    {
        // A network's training patients are only counted, and a table alone needs less for its fit.
        _ when IsNetwork => 0.015,
        { Inputs.Bags: null } => 0.35,
        _ => 0.18,
    };

    public double FitShare => 1 - TrainingPlan.CountShare - ReportShare;

    public PrivateSchedule Schedule => field ??= new PrivateSchedule(Model);

    /// <summary>Gets the standard deviation of one hospital's noise on a sum of the fit.</summary>
    /// <param name="sites">The number of training hospitals in the attempt.</param>
    public double GetNoise(FitSum sum, int sites) =>
        BoundedSum.GetNoise(FitShare * sum.Share, Cost) / Math.Sqrt(NoiseShares.CountHonest(Model.MainSites.Length, sites));

    /// <summary>Gets the standard deviation of the noise of all hospitals together.</summary>
    public double GetTotalNoise(FitSum sum) => GetNoise(sum, Model.MainSites.Length) * Math.Sqrt(Model.MainSites.Length);

    /// <summary>Gets the share of the cost that a round of the fit takes of a training patient.</summary>
    public double GetFitShare(int round)
    {
        var ofFit = FitShare * Schedule.Sums.Where(sum => sum.Round == round).Sum(sum => sum.Share);
        return round == 1 ? ofFit + TrainingPlan.CountShare : ofFit;
    }

    /// <summary>Gets the same method under another guarantee, for trials.</summary>
    public PrivateTraining WithEpsilon(double epsilon) =>
        (PrivateTraining)(Model with { Privacy = new PrivacySpec { Epsilon = epsilon } }).Plan.Methods[0];

    public override FitPlan CreateFits() => new PrivateFit(this);
}

/// <summary>The shares of a study's cost that one round takes. A patient either trains or is held out.</summary>
internal sealed record RoundShares(double Training, double HeldOut);
