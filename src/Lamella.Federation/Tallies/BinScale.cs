namespace Lamella.Federation;

/// <summary>Divides values into bins that would be about equally full if the values were normal.</summary>
internal readonly record struct BinScale(double Mean, double Deviation, int Bins)
{
    /// <summary>The slope with which the logistic function is closest to the normal distribution.</summary>
    private const double Slope = 1.702;

    /// <summary>Values are summed in a unit, and clipped to this many.</summary>
    private const double MaxUnits = 2;

    /// <summary>Sums values and their squares.</summary>
    public static double[] Sum(IEnumerable<double> values, double unit)
    {
        var clipped = values.Select(value => Math.Clamp(value / unit, -MaxUnits, MaxUnits)).ToList();
        return [clipped.Sum(), clipped.Sum(value => value * value)];
    }

    /// <summary>Reads the totals of <see cref="Sum"/>. The deviation is at least what noise alone would give.</summary>
    public static BinScale Read(ReadOnlySpan<double> sums, double patients, double unit, int bins)
    {
        var mean = sums[0] / patients;
        return new BinScale(unit * mean, unit * Math.Sqrt(Math.Max((sums[1] / patients) - (mean * mean), Tally.SumNoise / patients)), bins);
    }

    /// <summary>Gets where a value lies: its bin, from 0, and as a fraction its place in the bin.</summary>
    public double PlaceOf(double value) => Math.Min(Bins / (1 + Math.Exp(-Slope * (value - Mean) / Deviation)), Math.BitDecrement(Bins));

    /// <summary>Gets the value at a place; a bin begins at its number.</summary>
    public double ValueAt(double place) => Mean + (Deviation * Math.Log(place / (Bins - place)) / Slope);
}
