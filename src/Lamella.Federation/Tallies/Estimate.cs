namespace Lamella.Federation;

/// <summary>A figure that follows from totals.</summary>
/// <param name="Sampling">Its variance over patients, as if they were independent.</param>
/// <param name="Noise">The variance that the noise adds.</param>
internal sealed record Estimate(double Value, double Sampling, double Noise)
{
    /// <summary>Gets the patients with and without each class if it is a share of pairs, whose interval is skewed; else empty.</summary>
    public (double With, double Without)[] Sizes { get; init; } = [];

    /// <summary>
    /// Gets the factor on the variance over patients. In a cross-validation it is 2: each patient's outcome shapes the scores of the
    /// others, so every pair counts twice.
    /// </summary>
    public double Overlap { get; init; } = 1;

    public double Error => Math.Sqrt((Overlap * Sampling) + Noise);

    /// <summary>Gets the interval that reaches z standard errors to each side.</summary>
    public Interval GetInterval(double z = Interval.Z95)
    {
        if (Sizes.Length == 0)
            return new Interval(Value - (z * Error), Value + (z * Error));
        var (low, high) = AucInterval.Of(Value, Sampling, Sizes, z * Math.Sqrt(Overlap));
        double Widen(double distance) => Math.Sqrt((distance * distance) + (z * z * Noise));
        return new Interval(Math.Max(0, Value - Widen(Value - low)), Math.Min(1, Value + Widen(high - Value)));
    }
}
