namespace Lamella.Bench;

/// <summary>Applies <see cref="PlainMetrics"/> to the product's rows.</summary>
internal static class PairMetric
{
    /// <summary>Computes Harrell's C-index if the rows have times, and otherwise the AUC; null if no two patients are comparable.</summary>
    public static double? Compute(IReadOnlyList<PredictionRow> rows)
    {
        var patients = rows.Select(row => new TestedPatient(row.Outcome, row.Time, [.. row.Scores.Select(score => (double)score)]));
        return PlainMetrics.Concordance([patients.ToList()], isStratified: false);
    }
}
