namespace Lamella.Federation;

/// <summary>
/// Suppresses small cells: withholds metrics when an outcome class (event or censored, for survival) has fewer patients than the minimum,
/// because they would describe single patients. A minimum of 0 or 1 withholds nothing.
/// </summary>
internal static class MinimumCell
{
    /// <summary>
    /// Gets the reason why the metrics of these patients are withheld; null if they may be shown. The reason does not disclose the count.
    /// </summary>
    public static string? GetSuppressionReason(TaskSpec task, ScoredPatients patients, int minimum)
    {
        if (minimum <= 1)
            return null;
        patients = patients.Distinct;
        var cells = task switch
        {
            RegressionTask => [patients.Count],
            MulticlassTask several =>
                Enumerable.Range(0, several.Classes.Length).Select(c => patients.Outcome.Count(o => (int)o == c)).ToArray(),
            _ => [patients.Outcome.Count(o => o == 1), patients.Outcome.Count(o => o != 1)],
        };
        var what = task switch
        {
            RegressionTask => "patients",
            SurvivalTask => "patients with or without the event",
            _ => "patients of a class",
        };
        return cells.Any(n => n < minimum) ? $"fewer than {minimum} {what}" : null;
    }

    /// <summary>
    /// Gets whether a metric counts patients whom the model classifies wrongly, or rightly, and they are few: a rate beside the number of
    /// patients gives such a count back.
    /// </summary>
    internal static bool TellsFew(string metric, ScoredPatients patients, int minimum)
    {
        if (metric is not (MetricNames.Accuracy or MetricNames.BalancedAccuracy or MetricNames.Sensitivity or MetricNames.Specificity))
            return false;
        var table = Classification.Confusion(patients.Distinct);
        return Enumerable.Range(0, table.GetLength(0)).Any(row =>
        {
            var right = table[row, row];
            var all = Enumerable.Range(0, table.GetLength(1)).Sum(column => table[row, column]);
            return (right > 0 && right < minimum) || (all > right && all - right < minimum);
        });
    }
}
