namespace Lamella.Evidence;

/// <summary>
/// The test patients of several hospitals, of whom only counts by predicted probability are known. What follows from them lies between two
/// limits, which are equal where no patient is in a bin that matters.
/// </summary>
/// <param name="hospitals">The hospitals' counts; each may have merged other bins.</param>
/// <param name="bins">Number of bins in the protocol.</param>
internal sealed class BinnedPatients(IEnumerable<SiteCalibration> hospitals, int bins)
{
    private readonly ImmutableArray<Range> ranges = [.. hospitals.SelectMany(h => h.Bins.Select((bin, i) =>
        new Range(bin.From, i + 1 < h.Bins.Length ? h.Bins[i + 1].From : bins, bin.Positives, bin.Negatives)))];

    /// <summary>Gets the number of patients.</summary>
    public double Count => ranges.Sum(r => r.Positives + r.Negatives);

    /// <summary>Gets the limits of the AUC over all patients; null if all have the same outcome.</summary>
    public Interval? Auc()
    {
        double won = 0, open = 0, pairs = ranges.Sum(r => r.Positives) * ranges.Sum(r => r.Negatives);
        foreach (var positive in ranges)
        {
            foreach (var negative in ranges)
            {
                if (positive.From >= negative.To)
                    won += positive.Positives * negative.Negatives;
                else if (positive.To > negative.From)
                    open += positive.Positives * negative.Negatives;
            }
        }

        return pairs == 0 ? null : new Interval(won / pairs, (won + open) / pairs);
    }

    /// <summary>Gets the limits of the net benefit (<see cref="DecisionCurve"/>) when patients from a bin upwards are treated.</summary>
    public Interval NetBenefit(int from)
    {
        var odds = (double)from / (bins - from);
        var sure = ranges.Where(r => r.From >= from).ToList();
        var open = ranges.Where(r => r.From < from && r.To > from).ToList();
        var benefit = sure.Sum(r => r.Positives - (odds * r.Negatives));
        return new Interval((benefit - (odds * open.Sum(r => r.Negatives))) / Count, (benefit + open.Sum(r => r.Positives)) / Count);
    }

    private readonly record struct Range(int From, int To, double Positives, double Negatives);
}
