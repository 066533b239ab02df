namespace Lamella.Federation;

/// <summary>
/// Tallies the median follow-up by the reverse Kaplan-Meier method (Schemper and Smith 1996), in its actuarial form. The end of follow-up
/// is the event, so the share that is still followed is <c>product(1 - censored / (at risk - events / 2))</c> over the intervals.
/// </summary>
internal sealed class MedianFollowUp(ScoreBins bins)
{
    private const string Name = "follow-up";
    private const int Intervals = 10;

    public Tally Declare() => Tally.OfCounts(Name, round: 1, cells: 2 * Intervals, "1 at the interval of time and the outcome", Count);

    /// <summary>Reads the median in the unit of the time; null if it lies in the last interval, which has no end.</summary>
    public double? Read(TallyTotals totals, int patients)
    {
        var counts = WholeCounts.Fit(totals[Name], patients).Chunk(2).Select(pair => ((double)pair[0], (double)pair[1]));
        return FindMedian([.. counts]) is { } place ? bins.RestoreTime(GetScale(totals).ValueAt(place)) : null;
    }

    /// <summary>Finds the interval of the median, and as a fraction its place in it; null for the last interval.</summary>
    public static double? FindMedian(List<(double Censored, double Events)> intervals)
    {
        var atRisk = intervals.Sum(interval => interval.Censored + interval.Events);
        var followed = 1.0;
        for (var interval = 0; interval < intervals.Count - 1 && atRisk > 0; interval++)
        {
            var (censored, events) = intervals[interval];
            var followedAtEnd = followed * (1 - (censored / (atRisk - (events / 2))));
            if (followedAtEnd <= 0.5)
                return interval + ((followed - 0.5) / (followed - followedAtEnd));

            followed = followedAtEnd;
            atRisk -= censored + events;
        }

        return null;
    }

    private static BinScale GetScale(TallyTotals totals) => ScoreBins.GetTimeScale(totals, Intervals);

    private double[] Count(TalliedPatients patients, TallyTotals earlier)
    {
        var scale = GetScale(earlier);
        var counts = new double[2 * Intervals];
        foreach (var (time, outcome) in patients.Scored.Time.Zip(patients.Scored.Outcome))
        {
            var interval = (int)scale.PlaceOf(bins.TransformTime(time));
            counts[(2 * interval) + (int)outcome]++;
        }

        return counts;
    }
}
