namespace Lamella.Federation;

/// <summary>Averages values per patient.</summary>
internal static class WeightedMean
{
    /// <summary>Gets the mean of <paramref name="values"/> over the counted patients; undefined if there are none.</summary>
    public static Statistic Of(double[] values) => counts =>
    {
        var sum = 0.0;
        long n = 0;
        for (var i = 0; i < values.Length; i++)
        {
            sum += counts[i] * values[i];
            n += counts[i];
        }

        return n == 0 ? null : sum / n;
    };
}
