using MathNet.Numerics.Distributions;

namespace Lamella.Evidence;

/// <summary>
/// The mean over hospitals of federated minus own model, each hospital counting the same, with its standard error over seeds and patients.
/// This is the analysis of reader studies (Obuchowski and Rockette 1995, Hillis 2007), with seeds in the place of readers.
/// </summary>
/// <param name="Mean">The mean difference.</param>
/// <param name="Error">Its standard error.</param>
/// <param name="Freedom">Degrees of freedom of the error.</param>
/// <param name="Level">Level of the interval that decides: .95, or .99 when few patients were tested.</param>
/// <param name="Seeds">Seeds; in a cross-validation, complete ones.</param>
internal sealed record MeanDifference(double Mean, double Error, double Freedom, double Level, int Sites, int Seeds)
{
    /// <summary>With fewer seeds, their spread is too uncertain for an answer.</summary>
    public const int MinSeeds = SiteDifference.MinSeeds;

    /// <summary>Gets the interval that decides.</summary>
    public Interval Interval
    {
        get
        {
            var half = Quantile((1 + Level) / 2) * Error;
            return new Interval(Mean - half, Mean + half);
        }
    }

    /// <summary>Gets the interval within what two values of a task's metric can differ by; null without any spread.</summary>
    internal Interval? IntervalFor(TaskSpec task)
    {
        if (!(Error > 0))
            return null;

        var (least, greatest) = MetricNames.Range(MetricSet.For(task).Primary.Name);
        return new Interval(Math.Max(Interval.Low, least - greatest), Math.Min(Interval.High, greatest - least));
    }

    /// <summary>Gets the level as results store it: null for 95 %.</summary>
    internal double? UnusualLevel => Level is ReportFormat.UsualLevel ? null : Level;

    /// <summary>Gets the true difference that 4 of 5 studies of this size would show.</summary>
    public double Detectable => (Quantile((1 + Level) / 2) + Quantile(0.8)) * Error;

    /// <summary>Gets the two-sided p value of the difference.</summary>
    public double Probability
    {
        get
        {
            if (Error == 0)
                return Mean == 0 ? 1 : 0;

            var t = Math.Abs(Mean) / Error;
            return 2 * StudentT.CDF(0, 1, UsableFreedom, -t);
        }
    }

    /// <summary>Seeds that differ only by rounding give so many degrees of freedom that t cannot be computed, and is normal.</summary>
    private double UsableFreedom => Freedom <= 1e6 ? Freedom : double.PositiveInfinity;

    /// <summary>Averages the differences of one or more hospitals; all have the same seeds.</summary>
    public static MeanDifference Of(IReadOnlyList<SiteDifference> sites)
    {
        var seeds = sites[0].PerSeed.Length;
        var meanOfEachSeed = Enumerable.Range(0, seeds).Select(seed => (double?)sites.Average(site => site.PerSeed[seed]));
        var overSeeds = Spread.Of(meanOfEachSeed);

        // More seeds average the chance in training away, but they share the patients. Hospitals are independent.
        var seedVariance = seeds < 2 ? 0 : Math.Pow(overSeeds.Deviation!.Value, 2) / seeds;
        var patientVariance = Math.Max(0, sites.Sum(site => site.PatientVariance) / (sites.Count * sites.Count));
        var variance = seedVariance + patientVariance;

        // Satterthwaite's degrees of freedom, with the patients' part taken as known (Hillis 2007).
        var freedom = double.PositiveInfinity;
        if (seedVariance != 0)
            freedom = variance * variance / (seedVariance * seedVariance / (seeds - 1));

        var level = sites.Any(site => site.IsSmall) ? 0.99 : 0.95;
        return new MeanDifference(overSeeds.Mean!.Value, Math.Sqrt(variance), freedom, level, sites.Count, seeds);
    }

    /// <summary>Decides by the rule that was fixed before the test patients were opened.</summary>
    /// <param name="margin">Difference that does not matter, from the protocol; null: being not inferior is not asked.</param>
    public VerdictKind Decide(double? margin) => Seeds < MinSeeds ? VerdictKind.NotShown : VerdictRule.Decide(Interval, margin);

    /// <summary>
    /// Decides for each hospital alone, corrected for their number (Holm 1979): without that, one of six hospitals would be called better
    /// by chance in 13 % of studies.
    /// </summary>
    public static ImmutableArray<VerdictKind> DecideEach(IReadOnlyList<MeanDifference> hospitals)
    {
        var verdicts = Enumerable.Repeat(VerdictKind.NotShown, hospitals.Count).ToArray();
        var order = Enumerable.Range(0, hospitals.Count).OrderBy(i => hospitals[i].Probability).ToList();
        for (var rank = 0; rank < order.Count; rank++)
        {
            var hospital = hospitals[order[rank]];
            var alpha = (1 - hospital.Level) / (order.Count - rank);
            if (hospital.Seeds < MinSeeds || hospital.Probability > alpha)
                break;
            verdicts[order[rank]] = hospital.Mean > 0 ? VerdictKind.Better : VerdictKind.Worse;
        }

        return [.. verdicts];
    }

    private double Quantile(double share) => Error == 0 ? 0 : StudentT.InvCDF(0, 1, UsableFreedom, share);
}
