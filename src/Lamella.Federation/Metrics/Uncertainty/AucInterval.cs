namespace Lamella.Federation;

/// <summary>
/// The 95 % interval of an AUC. It contains the true AUC often enough also near 1 and with few patients, and describes other patients and
/// the same models.
/// </summary>
internal static class AucInterval
{
    /// <summary>Averages the AUC over seeds; patients who are tested under several seeds count once.</summary>
    /// <param name="seeds">The arm's scores, one entry per seed.</param>
    public static SeedMean Mean(TaskSpec task, IReadOnlyList<SeedScores> seeds)
    {
        var metric = MetricSet.For(task).Primary;
        var perSeed = seeds.Select(s => metric.Compute(s.Scored)).ToImmutableArray();
        var defined = seeds.Where((_, i) => perSeed[i] is not null).ToList();
        var groups = new Dictionary<string, int>();
        var influence = new Dictionary<string, double>();
        foreach (var (patients, scored) in defined)
        {
            var strata = Bootstrap.Strata(task, scored);
            var moved = Influence.OfPrimary(task, scored, strata);
            for (var i = 0; i < patients.Length; i++)
            {
                groups[patients[i]] = strata[i];
                influence[patients[i]] = influence.GetValueOrDefault(patients[i]) + ((moved?[i] ?? 0) / defined.Count);
            }
        }

        var mean = Spread.Of(perSeed).Mean;
        Interval? interval = mean is not { } auc ? null
            : Of(auc, influence.Values.Sum(u => u * u), [.. groups.Values], task is BinaryTask ? [1] : [.. groups.Values.Distinct()]);
        return new SeedMean(mean, interval, perSeed, groups.Count);
    }

    /// <summary>Gets the interval of one model's AUC; null if that is undefined.</summary>
    public static Interval? Of(TaskSpec task, ScoredPatients patients) =>
        Mean(task, [new SeedScores([.. Enumerable.Range(0, patients.Count).Select(i => $"{i}")], patients)]).Interval;

    /// <summary>
    /// Gets whether a signed interval can belong to these numbers of patients. Under the right ones, both ends lie equally many standard
    /// errors from the AUC, and at least 1.96.
    /// </summary>
    internal static bool FitsSigned(double auc, Interval signed, int positives, int negatives)
    {
        // Hospitals sign four decimals.
        const double Rounding = 5e-5;
        var fewest = Interval.Z95;
        var most = double.PositiveInfinity;
        foreach (var end in new[] { signed.Low, signed.High }.Where(end => end is > 0 and < 1))
        {
            var errors = new[] { end - Rounding, end + Rounding }
                .Select(limit => Math.Sqrt(GetHanleyMcNeilVariance(limit, [(positives, negatives)]))).ToList();
            var distance = Math.Abs(auc - end);
            fewest = Math.Max(fewest, (distance - (2 * Rounding)) / errors.Max());
            most = Math.Min(most, (distance + (2 * Rounding)) / errors.Min());
        }

        return fewest <= most;
    }

    private static Interval Of(double auc, double variance, int[] groups, int[] classes) =>
        Of(auc, variance, [.. classes.Select(c => ((double)groups.Count(g => g == c), (double)groups.Count(g => g != c)))], Interval.Z95);

    /// <summary>
    /// Gets the score interval (Newcombe 2006): all true values from which the AUC is no more than z standard errors away. The variance is
    /// that of Hanley and McNeil (1982), with each class's own size. Where the variance over patients (DeLong et al. 1988) is larger, all
    /// variances grow in proportion.
    /// </summary>
    /// <param name="sizes">The patients with and without each class.</param>
    /// <param name="varianceNoise">The standard deviation of any noise on the variance over patients.</param>
    internal static Interval Of(double auc, double variance, (double M, double N)[] sizes, double z, double varianceNoise = 0)
    {
        // Half a pair on each side keeps an AUC of 0 or 1 from having the variance 0.
        var shrunkAuc = sizes.Average(size => ((auc * size.M * size.N) + 0.5) / ((size.M * size.N) + 1));
        var expected = GetHanleyMcNeilVariance(shrunkAuc, sizes);

        // Near an AUC of 1, the expected variance is smaller than the noise, and their ratio would mean nothing. What the smaller factor
        // leaves of the variance is added instead.
        var inflation = Math.Max(1, variance / Math.Max(expected, varianceNoise));
        var remainder = varianceNoise > expected ? Math.Max(0, variance - (inflation * expected)) : 0;
        double GetVariance(double trueAuc) => (inflation * GetHanleyMcNeilVariance(trueAuc, sizes)) + remainder;
        bool IsInside(double trueAuc) => Math.Abs(auc - trueAuc) <= z * Math.Sqrt(GetVariance(trueAuc));

        var low = FindLimit(inside: auc, outside: 0, IsInside);
        var high = FindLimit(inside: auc, outside: 1, IsInside);
        return new Interval(low, high);
    }

    /// <summary>Gets the variance of a mean AUC whose true value is a, over independent classes of m patients against n.</summary>
    private static double GetHanleyMcNeilVariance(double a, (double M, double N)[] sizes)
    {
        // For exponential scores: the chances that two positive patients both outrank a negative one, and that one outranks two.
        var q1 = a / (2 - a);
        var q2 = 2 * a * a / (1 + a);
        var sum = 0.0;
        foreach (var (m, n) in sizes)
            sum += ((a * (1 - a)) + ((m - 1) * (q1 - (a * a))) + ((n - 1) * (q2 - (a * a)))) / (m * n);
        return sum / (sizes.Length * sizes.Length);
    }

    /// <summary>Finds an end of the interval by bisection.</summary>
    private static double FindLimit(double inside, double outside, Func<double, bool> isInside)
    {
        for (var step = 0; step < 60; step++)
        {
            var middle = (inside + outside) / 2;
            if (isInside(middle))
                inside = middle;
            else
                outside = middle;
        }

        return inside;
    }
}
