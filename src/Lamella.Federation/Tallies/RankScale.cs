namespace Lamella.Federation;

/// <summary>
/// Divides values of any distribution into about equally full bins. The place of a value x is <c>bins * F(x)</c>, where the distribution
/// function F is interpolated from a fine histogram. Places are then spread evenly within each bin, as <see cref="PairTable"/> assumes.
/// </summary>
internal sealed class RankScale : IScale
{
    /// <summary>The ranges of the histogram.</summary>
    public const int Ranges = 40;

    /// <summary>Noise can make a count negative, but F must rise everywhere.</summary>
    private const double MinCount = 0.25;

    private readonly BinScale fine;
    private readonly int bins;

    /// <summary>The patients below each border of the histogram.</summary>
    private readonly double[] below = new double[Ranges + 1];

    /// <param name="fine">The scale of the histogram.</param>
    public RankScale(BinScale fine, ReadOnlySpan<double> histogram, int bins)
    {
        this.fine = fine;
        this.bins = bins;
        for (var range = 0; range < Ranges; range++)
            below[range + 1] = below[range] + Math.Max(MinCount, histogram[range]);
    }

    public double PlaceOf(double value)
    {
        var finePlace = fine.PlaceOf(value);
        var range = (int)finePlace;
        var rank = double.Lerp(below[range], below[range + 1], finePlace - range);
        return Math.Min(bins * rank / below[^1], Math.BitDecrement(bins));
    }

    public double ValueAt(double place)
    {
        var rank = place / bins * below[^1];
        var range = Array.FindLastIndex(below, startIndex: Ranges - 1, patients => patients <= rank);
        var fraction = (rank - below[range]) / (below[range + 1] - below[range]);
        return fine.ValueAt(range + fraction);
    }
}
