namespace Lamella.Federation;

/// <summary>Percentile bootstrap over patients (Efron and Tibshirani 1993, chapter 13).</summary>
internal static class Bootstrap
{
    /// <summary>Minimum share of defined replicates for an interval.</summary>
    public const double MinDefinedShare = 0.9;

    /// <summary>Gets the strata of the draw: outcome class, or event and censored; one stratum for regression.</summary>
    public static int[] Strata(TaskSpec task, ScoredPatients patients) =>
        task is RegressionTask ? new int[patients.Count] : Array.ConvertAll(patients.Outcome, o => float.IsFinite(o) ? (int)o : -1);

    /// <summary>Computes the statistic of every replicate; NaN where undefined.</summary>
    /// <param name="statistic">The statistic, prepared for the patients of the draws.</param>
    public static double[] Replicates(Statistic statistic, BootstrapDraws draws)
    {
        var values = new double[draws.Replicates];
        for (var r = 0; r < values.Length; r++)
            values[r] = statistic(draws.Counts(r)) ?? double.NaN;
        return values;
    }

    /// <summary>
    /// Gets the middle 95 % of the replicates, with linear interpolation (type 7 of Hyndman and Fan 1996); null if they do not vary, or if
    /// fewer than <see cref="MinDefinedShare"/> of them are defined.
    /// </summary>
    public static Interval? Percentile95(ReadOnlySpan<double> replicates)
    {
        var defined = new double[replicates.Length];
        var n = 0;
        foreach (var value in replicates)
        {
            if (!double.IsNaN(value))
                defined[n++] = value;
        }

        if (n == 0 || n < MinDefinedShare * replicates.Length)
            return null;
        Array.Sort(defined, 0, n);
        var interval = new Interval(Quantile(defined.AsSpan(0, n), 0.025), Quantile(defined.AsSpan(0, n), 0.975));
        return interval.Low < interval.High ? interval : null;
    }

    private static double Quantile(ReadOnlySpan<double> sorted, double share)
    {
        var at = share * (sorted.Length - 1);
        var below = (int)at;
        return below + 1 >= sorted.Length ? sorted[^1] : sorted[below] + ((at - below) * (sorted[below + 1] - sorted[below]));
    }
}
