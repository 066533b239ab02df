namespace Lamella.Federation;

/// <summary>
/// The 95 % interval of an AUC. It contains the true AUC often enough also near 1 and with few patients, and describes other patients and
/// the same models.
/// </summary>
public static class AucInterval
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
            var moved = Influence.OfPrimary(task, scored, null, strata);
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

    private static Interval Of(double auc, double variance, int[] groups, int[] classes) =>
        Of(auc, variance, [.. classes.Select(c => ((double)groups.Count(g => g == c), (double)groups.Count(g => g != c)))], Interval.Z95);

    /// <summary>
    /// Gets all true values from which the AUC is no more than z standard errors away, as Newcombe 2006 (method 5) does with the
    /// variance of Hanley and McNeil 1982. Where the variance over patients (DeLong et al. 1988) is larger, all grow in proportion.
    /// </summary>
    /// <param name="sizes">The patients with and without each class.</param>
    internal static Interval Of(double auc, double variance, (double M, double N)[] sizes, double z)
    {
        var inner = sizes.Average(s => ((auc * s.M * s.N) + 0.5) / ((s.M * s.N) + 1));
        var growth = Math.Max(1, variance / Variance(inner));
        return new Interval(Limit(0), Limit(1));

        double Variance(double a) => sizes.Sum(s =>
            ((a * (1 - a)) + ((s.M - 1) * ((a / (2 - a)) - (a * a))) + ((s.N - 1) * ((2 * a * a / (1 + a)) - (a * a)))) / (s.M * s.N))
            / (sizes.Length * sizes.Length);

        double Limit(double end)
        {
            var (near, far) = (auc, end);
            for (var step = 0; step < 60; step++)
            {
                var middle = (near + far) / 2;
                if (Math.Abs(auc - middle) <= z * Math.Sqrt(growth * Variance(middle)))
                    near = middle;
                else
                    far = middle;
            }

            return near;
        }
    }
}
