namespace Lamella.Federation;

/// <summary>Estimates a group's survival from its noisy counts by the actuarial method, with Greenwood's variance.</summary>
internal static class LifeTable
{
    /// <summary>
    /// Gets the survival at 0 and at each time, while enough patients are at risk. Counts stay as they are; only results are clipped.
    /// </summary>
    /// <param name="counts">The censored patients and events up to each time, and then those after the last.</param>
    /// <param name="missed">What the censored patients missed of each interval, beyond half of it.</param>
    /// <param name="noise">The standard deviation of each count.</param>
    public static List<SurvivalPoint> Read(ImmutableArray<double> times, ImmutableArray<(double Censored, double Events)> counts,
        ImmutableArray<double> missed, double noise, double overlap)
    {
        double AtRisk(int from) => counts.Skip(from).Sum(count => count.Censored + count.Events);
        List<SurvivalPoint> points = [new(0, AtRisk(0), 1, 1, 1)];
        var (survival, sampling, slopes) = (1.0, 0.0, new double[3 * counts.Length]);
        for (var i = 0; i < times.Length && AtRisk(i) - (counts[i].Censored / 2) - missed[i] is var exposed and >= Tally.MinGroup; i++)
        {
            var (events, left) = (counts[i].Events, Math.Max(1, exposed - counts[i].Events));
            survival *= left / exposed;
            sampling += Math.Max(0.5, events) / (exposed * left);

            // What each count changes in the logarithm of the survival.
            var ofExposed = (1 / left) - (1 / exposed);
            (slopes[2 * i], slopes[(2 * i) + 1]) = (slopes[2 * i] + (ofExposed / 2), slopes[(2 * i) + 1] - (1 / exposed));
            slopes[(2 * counts.Length) + i] = ofExposed;
            for (var later = 2 * (i + 1); later < 2 * counts.Length; later++)
                slopes[later] += ofExposed;
            var (shown, error) = (Math.Min(points[^1].Survival, survival),
                Math.Sqrt((overlap * sampling) + slopes.Sum(s => noise * noise * s * s)));
            points.Add(new(times[i], AtRisk(i + 1), shown, shown * Math.Exp(-Interval.Z95 * error),
                Math.Min(1, shown * Math.Exp(Interval.Z95 * error))));
        }

        return points;
    }
}

/// <summary>The share of a group without the event at a time, with its 95 % interval.</summary>
/// <param name="AtRisk">The patients who are followed beyond that time, with noise.</param>
internal readonly record struct SurvivalPoint(double Time, double AtRisk, double Survival, double Low, double High);
