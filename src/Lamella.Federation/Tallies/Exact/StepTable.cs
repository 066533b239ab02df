namespace Lamella.Federation;

/// <summary>
/// Estimates a group's survival at the ends of its intervals. With d events and c censored patients among n at risk, an interval has the
/// factor <c>1 - d / (n - s c)</c>. Here s is the share of pairs in which the censored patient leaves before the event. The actuarial
/// method takes s = 1/2, while the measured s comes close to the estimate of Kaplan and Meier (1958).
/// </summary>
/// <param name="times">The narrow ranges.</param>
/// <param name="order">The noisy sum of <see cref="GetOrderShare"/> in each interval.</param>
internal sealed class StepTable(ProposedRanges times, RangeCounts leaving, ImmutableArray<int> borders,
    ImmutableArray<double> events, ImmutableArray<double> order, double orderNoise)
{
    public int Patients => leaving.Patients;

    public int Events => (int)events.Sum();

    /// <summary>
    /// Gets what a patient adds to s, scaled to lie between -1 and 1. As for an AUC, <c>s - 1/2</c> is the mean rank of the events minus
    /// that of the censored patients. Nothing is added where all have the same outcome.
    /// </summary>
    public static double GetOrderShare(double rank, bool isEvent, double events, double censored)
    {
        var weight = isEvent ? 1 / events : -1 / censored;
        return (rank - 0.5) * weight * GetOrderScale(events, censored);
    }

    /// <summary>Reads the survival at 0, at each interval's end, and at those stated times at which it is known.</summary>
    /// <param name="varianceFactor">The factor on Greenwood's variance.</param>
    public List<SurvivalPoint> ReadSurvival(IReadOnlyList<double> statedTimes, double varianceFactor)
    {
        var steps = ReadSteps(varianceFactor);
        List<SurvivalPoint> points = [steps[0]];
        for (var border = 1; border < leaving.Ranges; border++)
        {
            var time = times.Edges[border - 1];
            var isWanted = borders.Contains(border) || statedTimes.Contains(time);
            if (!isWanted || leaving.FindEqual(borders, border) is not { } step || step >= steps.Count)
                continue;

            var point = steps[step] with { Time = time };
            points.Add(time == times.Cut ? AddLastEvents(point, events[step], varianceFactor) : point);
        }

        return points;
    }

    /// <summary>Estimates who leaves in a narrow range, with the share of events that its interval has.</summary>
    public (double Censored, double Events) EstimateLeaving(int range)
    {
        var interval = RangeCounts.FindJoined(borders, range);
        var share = events[interval] / leaving.CountBetween(borders[interval], borders[interval + 1]);
        var patients = leaving.CountBetween(range, range + 1);
        return ((1 - share) * patients, share * patients);
    }

    private static double GetOrderScale(double events, double censored) => 2 * Math.Min(events, censored);

    /// <summary>Adds the events at the very time at which follow-up is cut. All who have reached it are at risk of them.</summary>
    private static SurvivalPoint AddLastEvents(SurvivalPoint before, double lastEvents, double varianceFactor)
    {
        var survivors = before.AtRisk - lastEvents;
        if (survivors == 0)
            return before with { Survival = 0, Low = 0 };

        // Greenwood's variances add on the logarithmic scale.
        var addedMargin = Interval.Z95 * Math.Sqrt(varianceFactor * lastEvents / (before.AtRisk * survivors));
        var margin = Math.Exp(double.Hypot(Math.Log(before.Survival / before.Low), addedMargin));
        var survival = before.Survival * survivors / before.AtRisk;
        return before with { Survival = survival, Low = survival / margin, High = Math.Min(1, survival * margin) };
    }

    /// <summary>Shrinks the noisy s towards 1/2. In a random order it has the variance <c>(d + c + 1) / (12 d c)</c>.</summary>
    private double EstimateCensoredFirst(double orderSum, double withEvent, double censored)
    {
        var scale = GetOrderScale(withEvent, censored);
        if (scale == 0)
            return 0.5;

        var variance = (withEvent + censored + 1) / (12 * withEvent * censored);
        var weight = variance / (variance + Math.Pow(orderNoise / scale, 2));
        return Math.Clamp(0.5 + (weight * orderSum / scale), 0, 1);
    }

    /// <summary>The last interval has no end, and so no step.</summary>
    private List<SurvivalPoint> ReadSteps(double varianceFactor)
    {
        List<SurvivalPoint> steps = [new(Time: 0, Patients, Survival: 1, Low: 1, High: 1)];
        var greenwoodVariance = 0.0;
        for (var interval = 0; interval < borders.Length - 2; interval++)
        {
            var before = steps[^1];
            var size = leaving.CountBetween(borders[interval], borders[interval + 1]);
            var censored = size - events[interval];
            var censoredFirst = EstimateCensoredFirst(order[interval], events[interval], censored);

            var exposed = before.AtRisk - (censoredFirst * censored);
            var survivors = exposed - events[interval];
            var survival = before.Survival * survivors / exposed;
            greenwoodVariance += events[interval] / (exposed * survivors);

            var margin = Math.Exp(Interval.Z95 * Math.Sqrt(varianceFactor * greenwoodVariance));
            var end = times.Edges[borders[interval + 1] - 1];
            steps.Add(new SurvivalPoint(end, before.AtRisk - size, survival, survival / margin, Math.Min(1, survival * margin)));
        }

        return steps;
    }
}
