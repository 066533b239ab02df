namespace Lamella.Bench;

/// <summary>Sums up the errors of figures from exact totals.</summary>
internal static class ErrorPercentiles
{
    private const double Share = 0.95;

    /// <summary>With fewer errors, the 95th percentile is the largest one.</summary>
    private const int MinErrors = 20;

    /// <summary>Gives the 95th percentile of each figure's errors.</summary>
    public static IEnumerable<BenchmarkRow> Summarise(string benchmark, IEnumerable<ExactError> errors)
    {
        foreach (var figure in errors.GroupBy(error => (error.Figure, error.Limit)).OrderBy(one => one.Key.Figure, StringComparer.Ordinal))
        {
            var sorted = figure.Select(error => error.Distance).Order().ToList();
            var percentile = sorted[(int)Math.Ceiling(Share * sorted.Count) - 1];
            var name = $"{benchmark}/{figure.Key.Figure}";
            var unit = $"error, of {sorted.Count}";
            yield return sorted.Count < MinErrors
                ? BenchmarkRow.Plain(name, percentile, unit)
                : BenchmarkRow.AtMost(name, percentile, unit, figure.Key.Limit);
        }
    }
}
