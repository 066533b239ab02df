namespace Lamella.Federation;

/// <summary>
/// Measures how much each patient moves a metric (infinitesimal jackknife, Efron 1982). The sum of the squares is the metric's variance
/// over patients; for the AUC it equals that of DeLong et al. 1988.
/// </summary>
internal static class Influence
{
    /// <summary>How often each patient counts; one more or less is then a tiny change of weight.</summary>
    private const int Weight = 1 << 14;

    /// <summary>Gets the influence of each patient, in their order; null if the metric is undefined.</summary>
    /// <param name="statistic">The metric, or the difference of two models' metrics, prepared for the patients.</param>
    /// <param name="strata">Each patient's outcome group; null if groups have no fixed size, as in survival.</param>
    public static double[]? Of(Statistic statistic, int patients, IReadOnlyList<int>? strata)
    {
        var counts = new int[patients];
        Array.Fill(counts, Weight);
        var slopes = new double[patients];
        for (var i = 0; i < patients; i++)
        {
            counts[i] = Weight + 1;
            var more = statistic(counts);
            counts[i] = Weight - 1;
            var less = statistic(counts);
            counts[i] = Weight;
            if (more - less is not { } change)
                return null;
            slopes[i] = change * Weight / 2;
        }

        return Scale(slopes, strata);
    }

    /// <summary>
    /// Gets the same for a task's first metric from its derivatives, in a time that does not grow with the square of the patients.
    /// </summary>
    public static double[]? OfPrimary(TaskSpec task, ScoredPatients patients, IReadOnlyList<int>? strata)
    {
        var slopes = MetricSet.For(task).Primary.GetSlopes(patients);
        return slopes is null ? null : Scale(slopes, strata);
    }

    private static double[]? Scale(double[] slopes, IReadOnlyList<int>? strata)
    {
        if (strata is null)
            return slopes;

        // A group of one has no variance that could be estimated.
        var sizes = strata.CountBy(s => s).ToDictionary();
        return sizes.ContainsValue(1) ? null
            : [.. slopes.Select((slope, i) => slope * Math.Sqrt(sizes[strata[i]] / (sizes[strata[i]] - 1.0)))];
    }
}
