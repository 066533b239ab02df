namespace Lamella.Federation;

/// <summary>
/// Narrows down the quartiles of a number by exact counts below cuts. A range is cut only while it has two smallest cells of patients,
/// and the quartile is then interpolated in it. So the search finds a value only if many patients share it.
/// </summary>
internal sealed class QuartileSearch
{
    public const int Rounds = 5;

    /// <summary>The cuts of one round, for all three quartiles.</summary>
    public const int Cells = 3 * (MaxParts - 1);

    private const int MaxParts = 4;

    /// <summary>By Cantelli's inequality, at most a fifth of any values lie beyond two standard deviations on one side.</summary>
    private const double Reach = 2;

    private static readonly double[] Shares = [0.25, 0.5, 0.75];

    private readonly NumberSummary number;
    private readonly int smallestCell;

    /// <summary>The patients below each cut.</summary>
    private readonly SortedList<double, double> below = [];

    public QuartileSearch(NumberSummary number, int smallestCell)
    {
        this.number = number;
        this.smallestCell = smallestCell;

        // The margin covers the noise on the mean and the deviation of values that are all equal.
        var reach = (Reach * number.Deviation) + number.Margin;
        var low = number.HasNegatives ? number.Mean - reach : Math.Max(0, number.Mean - reach);
        var high = Math.Max(low + number.Margin, number.Mean + reach);
        below[number.IsWhole ? Math.Floor(low) - 0.5 : low] = 0;
        below[number.IsWhole ? Math.Ceiling(high) + 0.5 : high] = number.Known;
    }

    /// <summary>Lists the cuts of the next round. Those of whole numbers lie between two of them.</summary>
    public List<double> ListCuts()
    {
        var cuts = new List<double>();
        foreach (var range in Shares.Select(FindRange).Distinct())
        {
            var parts = Math.Min(MaxParts, (int)CountIn(range) / smallestCell);
            for (var part = 1; part < parts; part++)
            {
                var cut = double.Lerp(below.Keys[range], below.Keys[range + 1], (double)part / parts);
                cuts.Add(number.IsWhole ? Math.Floor(cut) + 0.5 : cut);
            }
        }

        return [.. cuts.Except(below.Keys)];
    }

    /// <summary>Takes the patients below each of these cuts.</summary>
    public void Add(IEnumerable<double> counts)
    {
        foreach (var (cut, count) in ListCuts().Zip(counts))
            below[cut] = count;
    }

    /// <summary>Gets the lower quartile, the median and the upper quartile.</summary>
    public ImmutableArray<double> Read() => [.. Shares.Select(Interpolate)];

    /// <summary>Counts the patients outside the range of the median.</summary>
    public double CountApart() => number.Known - CountIn(FindRange(0.5));

    private int FindRange(double share) => below.Values.Count(patients => patients < share * number.Known) - 1;

    private double CountIn(int range) => below.Values[range + 1] - below.Values[range];

    private double Interpolate(double share)
    {
        var range = FindRange(share);
        var low = below.Keys[range];
        var high = below.Keys[range + 1];
        var value = double.Lerp(low, high, ((share * number.Known) - below.Values[range]) / CountIn(range));
        if (number.IsWhole)
            return Math.Ceiling(value - 0.5) + 0.0;

        // A range that is still full holds one common value. Three digits show any such value but 0.
        var isCommonZero = CountIn(range) >= 2 * smallestCell && low <= 0 && high > 0;
        return isCommonZero ? 0 : FirstTable.Short(value);
    }
}

/// <summary>What the totals say about the known values of a number.</summary>
/// <param name="Margin">A small distance in its unit.</param>
internal sealed record NumberSummary(int Known, double Mean, double Deviation, double Margin, bool IsWhole, bool HasNegatives);
