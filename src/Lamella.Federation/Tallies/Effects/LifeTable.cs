namespace Lamella.Federation;

/// <summary>
/// Estimates a group's survival from its noisy counts by the actuarial (life-table) method. With d events among n patients who are
/// effectively at risk in each interval, <c>S = product((n - d) / n)</c>. Greenwood's formula gives
/// <c>Var(log S) = sum(d / (n (n - d)))</c>, and the interval is <c>S exp(+-1.96 SE(log S))</c>.
/// </summary>
internal static class LifeTable
{
    /// <summary>Noise can make a count negative, so an interval adds at least the variance of half an event.</summary>
    private const double MinEvents = 0.5;

    /// <summary>
    /// Gets the survival at 0 and at each time, while enough patients are at risk. Counts stay as they are; only results are clipped.
    /// </summary>
    /// <param name="noise">The standard deviation of each count.</param>
    /// <param name="varianceFactor">The factor on Greenwood's variance.</param>
    public static List<SurvivalPoint> Read(ImmutableArray<double> times, LifeCounts table, double noise, double varianceFactor,
        int minAtRisk)
    {
        var (counts, missed) = table;
        double CountAtRisk(int interval) => counts.Skip(interval).Sum(count => count.Censored + count.Events);

        List<SurvivalPoint> points = [new(Time: 0, CountAtRisk(0), Survival: 1, Low: 1, High: 1)];
        var survival = 1.0;
        var greenwoodVariance = 0.0;
        var derivatives = new LogSurvivalDerivatives(counts.Length);
        for (var i = 0; i < times.Length; i++)
        {
            // A censored patient is at risk for only a part of the interval.
            var effectiveAtRisk = CountAtRisk(i) - (counts[i].Censored / 2) - missed[i];
            if (effectiveAtRisk < minAtRisk)
                break;

            var survivors = Math.Max(1, effectiveAtRisk - counts[i].Events);
            survival *= survivors / effectiveAtRisk;
            greenwoodVariance += Math.Max(MinEvents, counts[i].Events) / (effectiveAtRisk * survivors);
            derivatives.AddInterval(i, effectiveAtRisk, survivors);
            var logError = Math.Sqrt((varianceFactor * greenwoodVariance) + derivatives.GetNoiseVariance(noise));

            // A negative count of events must not make the curve rise.
            var shown = Math.Min(points[^1].Survival, survival);
            var low = shown * Math.Exp(-Interval.Z95 * logError);
            var high = Math.Min(1, shown * Math.Exp(Interval.Z95 * logError));
            points.Add(new SurvivalPoint(times[i], CountAtRisk(i + 1), shown, low, high));
        }

        return points;
    }

    /// <summary>The derivatives of log S by each noisy count, for the delta method.</summary>
    private sealed class LogSurvivalDerivatives(int intervals)
    {
        private readonly double[] byCensored = new double[intervals];
        private readonly double[] byEvents = new double[intervals];
        private readonly double[] byMissed = new double[intervals];

        /// <summary>Adds the derivatives of an interval's term, <c>log(survivors) - log(atRisk)</c>.</summary>
        public void AddInterval(int interval, double atRisk, double survivors)
        {
            // A patient who lives through the interval adds 1 to both. A censored one adds half, and an event adds only to atRisk.
            var bySurvivor = (1 / survivors) - (1 / atRisk);
            byCensored[interval] += bySurvivor / 2;
            byEvents[interval] -= 1 / atRisk;
            byMissed[interval] = -bySurvivor;
            for (var later = interval + 1; later < intervals; later++)
            {
                byCensored[later] += bySurvivor;
                byEvents[later] += bySurvivor;
            }
        }

        public double GetNoiseVariance(double noise)
        {
            var variance = 0.0;
            for (var i = 0; i < intervals; i++)
            {
                variance += noise * noise * byCensored[i] * byCensored[i];
                variance += noise * noise * byEvents[i] * byEvents[i];
            }

            foreach (var derivative in byMissed)
                variance += noise * noise * derivative * derivative;
            return variance;
        }
    }
}

/// <summary>The noisy counts of one risk group.</summary>
/// <param name="Counts">The censored patients and events in the interval up to each time, and then those after the last.</param>
/// <param name="Missed">What the censored patients missed of each interval, beyond half of it.</param>
internal sealed record LifeCounts(ImmutableArray<(double Censored, double Events)> Counts, ImmutableArray<double> Missed)
{
    public double Censored => Counts.Sum(count => count.Censored);

    public double Events => Counts.Sum(count => count.Events);

    /// <summary>Adds the same amount to each cell of an outcome.</summary>
    public LifeCounts Shift(double censored, double events) =>
        this with { Counts = [.. Counts.Select(cell => (cell.Censored + censored, cell.Events + events))] };
}

/// <summary>The share of a group without the event at a time, with its 95 % interval.</summary>
/// <param name="AtRisk">The patients who are followed beyond that time, with noise.</param>
internal readonly record struct SurvivalPoint(double Time, double AtRisk, double Survival, double Low, double High);
