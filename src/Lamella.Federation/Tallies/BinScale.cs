namespace Lamella.Federation;

/// <summary>
/// Divides values into bins that would be about equally full if the values were normal. The place of a value x is
/// <c>Bins / (1 + exp(-1.702 (x - Mean) / Deviation))</c>.
/// </summary>
internal readonly record struct BinScale(double Mean, double Deviation, int Bins) : IScale
{
    /// <summary>The slope with which the logistic function is closest to the normal distribution.</summary>
    private const double Slope = 1.702;

    /// <summary>Values are summed in a unit, and clipped to this many.</summary>
    private const double MaxUnits = 2;

    /// <summary>The deviation, in units, of a scale that must cover values beyond the bound.</summary>
    private const double WideDeviation = 0.75;

    /// <summary>Sums values and their squares.</summary>
    public static double[] Sum(IEnumerable<double> values, double unit)
    {
        var clipped = values.Select(value => Math.Clamp(value / unit, -MaxUnits, MaxUnits)).ToList();
        return [clipped.Sum(), clipped.Sum(value => value * value)];
    }

    /// <summary>Reads the mean and the standard deviation from the totals of <see cref="Sum"/>.</summary>
    public static BinScale Read(ReadOnlySpan<double> sums, double patients, double unit, int bins, double noise = Tally.SumNoise)
    {
        var mean = sums[0] / patients;
        var variance = (sums[1] / patients) - (mean * mean);

        // Noise can make the variance negative, so it is at least what noise alone would give.
        var minVariance = noise / patients;
        var deviation = Math.Sqrt(Math.Max(variance, minVariance));
        return new BinScale(unit * mean, unit * deviation, bins);
    }

    /// <summary>
    /// Gets a scale in which a further round finds the values. The scores of a rare outcome lie beyond the bound of <see cref="Sum"/>,
    /// so their sums show almost no deviation.
    /// </summary>
    public BinScale WidenIfClipped(double unit)
    {
        var reachesBound = Math.Abs(Mean) + Deviation > MaxUnits * unit;
        if (!reachesBound)
            return this;
        return this with { Deviation = Math.Max(Deviation, WideDeviation * unit) };
    }

    public double PlaceOf(double value)
    {
        var place = Bins / (1 + Math.Exp(-Slope * (value - Mean) / Deviation));

        // Rounding must not move a very high value beyond the last bin.
        return Math.Min(place, Math.BitDecrement(Bins));
    }

    public double ValueAt(double place) => Mean + (Deviation * Math.Log(place / (Bins - place)) / Slope);
}
