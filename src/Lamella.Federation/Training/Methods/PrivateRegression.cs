namespace Lamella.Federation;

/// <summary>
/// Fits a regression from bounded sums with Gaussian noise, and tests every patient without her own term. One guarantee covers the fit, the
/// report and the hospitals' numbers of patients (docs/explanations/guarantee.md).
/// </summary>
/// <remarks>
/// Private gradient steps would divide epsilon among many rounds, folds and models, and leave little signal in a few hundred
/// patients. Here most of it goes to one covariance and one association with the outcome.
/// </remarks>
internal sealed class PrivateRegression(TrainingPlan plan, StrategySpec spec) : TrainingMethod(plan, spec)
{
    public const int Rounds = 16;

    public override Protection Protection => Protection.DifferentialPrivacy;

    public override bool TakesSteps => false;

    /// <summary>Gets the cost of the whole study, the square of its mu.</summary>
    public double Cost { get; } = plan.Guarantee!.GetCost();

    /// <summary>Gets the share of the cost that the report takes of a training patient. A table alone needs less for its fit.</summary>
    public double ReportShare => Model.Inputs.Bags is null ? 0.35 : 0.18;

    public double FitShare => 1 - TrainingPlan.CountShare - ReportShare;

    public PrivateSchedule Schedule => field ??= new PrivateSchedule(Model);

    /// <summary>Gets the sums from which the report follows.</summary>
    public PrivateTally Report => field ??= new PrivateTally(this);

    /// <summary>Gets the standard deviation of one hospital's noise on a sum of the fit.</summary>
    /// <param name="sites">The number of training hospitals in the attempt.</param>
    public double GetNoise(FitSum sum, int sites) =>
        BoundedSum.GetNoise(FitShare * sum.Share, Cost) / Math.Sqrt(NoiseShares.CountHonest(Model.MainSites.Length, sites));

    /// <summary>Gets the standard deviation of the noise of all hospitals together.</summary>
    public double GetTotalNoise(FitSum sum) => GetNoise(sum, Model.MainSites.Length) * Math.Sqrt(Model.MainSites.Length);

    /// <summary>Gets the shares of the cost that a round takes of a training patient, and of a held-out one.</summary>
    public RoundShares GetShares(int round)
    {
        if (KindOf(round) == RoundKind.Tally)
        {
            var ofReport = Report.Sums.Where(sum => sum.Round == Layout.TallyRoundOf(round)).Sum(sum => sum.Share);
            return new RoundShares(ReportShare * ofReport, HeldOut: ofReport);
        }

        var ofFit = FitShare * Schedule.Sums.Where(sum => sum.Round == round).Sum(sum => sum.Share);
        return new RoundShares(round == 1 ? ofFit + TrainingPlan.CountShare : ofFit, HeldOut: 0);
    }

    /// <summary>Gets the same method under another guarantee, for trials.</summary>
    public PrivateRegression WithEpsilon(double epsilon) =>
        (PrivateRegression)(Model with { Privacy = new PrivacySpec { Epsilon = epsilon } }).Plan.Methods[0];

    public override FitPlan CreateFits() => new PrivateFit(this);
}

/// <summary>The shares of a study's cost that one round takes. A patient either trains or is held out.</summary>
internal sealed record RoundShares(double Training, double HeldOut);
