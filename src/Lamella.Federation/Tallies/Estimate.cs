namespace Lamella.Federation;

/// <summary>
/// A figure that follows from totals. Its variance is <c>VarianceFactor * SamplingVariance + NoiseVariance</c>, because the noise is
/// independent of the patients.
/// </summary>
/// <param name="SamplingVariance">Its variance over patients, as if they were independent.</param>
/// <param name="NoiseVariance">The variance that the noise adds.</param>
internal sealed record Estimate(double Value, double SamplingVariance, double NoiseVariance)
{
    /// <summary>Gets the patients with and without each class if it is an AUC or a C-index, whose interval is skewed; else empty.</summary>
    public (double With, double Without)[] ClassSizes { get; init; } = [];

    /// <summary>
    /// Gets the factor on the sampling variance. In a cross-validation it is 2: patient i's outcome shapes the score of j, and j's that
    /// of i. For a linear model without signal, a statistic is thus a sum over pairs in which each term appears twice. That gives it
    /// twice the variance of a sum of as many independent terms.
    /// </summary>
    public double VarianceFactor { get; init; } = 1;

    /// <summary>Gets the standard deviation of the noise on <see cref="SamplingVariance"/>, which comes from a total too.</summary>
    public double VarianceNoise { get; init; }

    /// <summary>Gets the degrees of freedom of the variance over patients; infinite where they are not known.</summary>
    public double Freedom { get; init; } = double.PositiveInfinity;

    public double StandardError => Math.Sqrt((VarianceFactor * SamplingVariance) + NoiseVariance);

    /// <inheritdoc cref="VarianceFactor"/>
    public static double GetVarianceFactor(StudyProtocol model, PatientGroup group) =>
        model.Split is CrossValidation && group == PatientGroup.Development ? 2 : 1;

    /// <summary>Gets Wald's interval, or for an AUC or a C-index the score interval of <see cref="AucInterval"/>.</summary>
    /// <param name="z">The quantile of the normal distribution for the interval's level.</param>
    public Interval GetInterval(double z = Interval.Z95)
    {
        if (ClassSizes.Length == 0)
            return new Interval(Value - (z * StandardError), Value + (z * StandardError));

        var withoutNoise = AucInterval.Of(Value, SamplingVariance, ClassSizes, z * Math.Sqrt(VarianceFactor), VarianceNoise);
        return WidenShare(Value, withoutNoise, squaredNoiseMargin: z * z * NoiseVariance);
    }

    /// <summary>Gets the interval of an AUC, a C-index or an R2, none of which can exceed 1.</summary>
    public Interval GetMetricInterval(double z = Interval.Z95)
    {
        var interval = GetInterval(z);
        return interval with { High = Math.Min(1, interval.High) };
    }

    /// <summary>
    /// Widens the interval of a share for independent noise. On each side, the squared margins add up (the method of variance estimates
    /// recovery, Zou and Donner 2008).
    /// </summary>
    public static Interval WidenShare(double share, Interval withoutNoise, double squaredNoiseMargin)
    {
        var below = share - withoutNoise.Low;
        var above = withoutNoise.High - share;
        var low = share - Math.Sqrt((below * below) + squaredNoiseMargin);
        var high = share + Math.Sqrt((above * above) + squaredNoiseMargin);
        return new Interval(Math.Max(0, low), Math.Min(1, high));
    }

    /// <summary>Gets it with the 95 % interval of Student's t.</summary>
    public Estimate WidenForFewPatients() => this with { VarianceFactor = VarianceFactor * Math.Pow(GetWidening(), 2) };

    /// <summary>Gets the 97.5 % point of Student's t over that of the normal distribution, by the series of Cornish and Fisher.</summary>
    public double GetWidening()
    {
        const double Square = Interval.Z95 * Interval.Z95;
        var first = (Square + 1) / (4 * Freedom);
        var second = ((5 * Square * Square) + (16 * Square) + 3) / (96 * Freedom * Freedom);
        return 1 + first + second;
    }
}
