namespace Lamella.Federation;

/// <summary>
/// Finds the rough mean and deviation of a number in an unknown unit, from noisy counts in bins whose borders are powers of two. The
/// middle bin counts zeros, those above it positive values, and those below it negative ones.
/// </summary>
internal static class OctaveHistogram
{
    public const int Bins = (2 * Octaves) + 1;

    /// <summary>The bins reach from 2^-16 to 2^32; the outermost ones also take what lies beyond.</summary>
    private const int MinExponent = -16, MaxExponent = 31, Octaves = MaxExponent - MinExponent + 1;

    /// <summary>By how many standard deviations of the noise a count must exceed 0. An empty bin does so once in 30,000.</summary>
    private const double MinSignal = 4;

    /// <summary>A count must also be this many times as large as the most negative one, which shows the real noise.</summary>
    private const double MinOverNegative = 1.5;

    public static int BinOf(float value)
    {
        if (value == 0 || float.IsNaN(value))
            return Octaves;
        var exponent = Math.Clamp(Math.ILogB(value), MinExponent, MaxExponent);
        return Octaves + (Math.Sign(value) * (exponent - MinExponent + 1));
    }

    /// <summary>Gets the moments of the bins that stand out from the noise, with values spread evenly within each.</summary>
    /// <param name="noise">The standard deviation of a count's noise. It is larger in an attempt that lacks hospitals.</param>
    public static (double Mean, double Deviation) GetMoments(float[] counts, double noise)
    {
        var threshold = Math.Max(MinSignal * noise, -MinOverNegative * counts.Min());
        var filled = Enumerable.Range(0, Bins).Where(bin => counts[bin] > threshold).ToList();

        // A number of unknown size could drown all other columns, so the largest deviation silences it.
        if (filled.TrueForAll(bin => bin == Octaves))
            return (0, Math.ScaleB(1, MaxExponent));

        // The uniform distribution between a and 2a has the mean 3a / 2 and the mean square 7a^2 / 3.
        var patients = filled.Sum(bin => (double)counts[bin]);
        var mean = filled.Sum(bin => counts[bin] * 3 * InnerBorderOf(bin) / 2) / patients;
        var meanSquare = filled.Sum(bin => counts[bin] * 7 * InnerBorderOf(bin) * InnerBorderOf(bin) / 3) / patients;
        return (mean, Math.Sqrt(meanSquare - (mean * mean)));
    }

    /// <summary>Gets the border of a bin that is nearer to 0.</summary>
    private static double InnerBorderOf(int bin)
    {
        var fromMiddle = bin - Octaves;
        return Math.ScaleB(Math.Sign(fromMiddle), MinExponent + Math.Abs(fromMiddle) - 1);
    }
}
