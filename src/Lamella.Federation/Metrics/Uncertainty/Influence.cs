namespace Lamella.Federation;

/// <summary>
/// Measures how much each patient moves a metric (infinitesimal jackknife, Efron 1982). The sum of the squares is the metric's variance
/// over patients; for the AUC it equals that of DeLong et al. 1988.
/// </summary>
internal static class Influence
{
    /// <summary>Gets each patient's influence on a task's first metric, from its derivatives; null if the metric is undefined.</summary>
    /// <param name="strata">Each patient's outcome group; null if groups have no fixed size, as in survival.</param>
    public static double[]? OfPrimary(TaskSpec task, ScoredPatients patients, IReadOnlyList<int>? strata)
    {
        var slopes = MetricSet.For(task).Primary.GetSlopes(patients);
        return slopes is null ? null : Scale(slopes, strata);
    }

    public static double[]? Scale(double[] slopes, IReadOnlyList<int>? strata)
    {
        if (strata is null)
            return slopes;

        // A group of one has no variance that could be estimated.
        var sizes = strata.CountBy(s => s).ToDictionary();
        return sizes.ContainsValue(1) ? null
            : [.. slopes.Select((slope, i) => slope * Math.Sqrt(sizes[strata[i]] / (sizes[strata[i]] - 1.0)))];
    }
}
