namespace Lamella.Bench;

/// <summary>Computes AUC and C-index by their definitions, pair by pair. It shares no code with the metrics that it checks.</summary>
internal static class PairMetric
{
    /// <summary>
    /// Computes Harrell's C-index if the rows have times. Otherwise it computes the AUC; with several scores, the mean of each class that
    /// occurs against the rest.
    /// </summary>
    /// <returns>Null if no two patients are comparable.</returns>
    public static double? Compute(IReadOnlyList<PredictionRow> rows) => rows switch
    {
        [] => null,
        [{ Time: not null }, ..] => GetOrderedShare(rows, 0, HasEarlierEvent),
        [{ Scores.Length: 1 }, ..] => GetOrderedShare(rows, 0, (a, b) => a.Outcome == 1 && b.Outcome == 0),
        _ => Enumerable.Range(0, rows[0].Scores.Length).Average(c => GetOrderedShare(rows, c, (a, b) => a.Outcome == c && b.Outcome != c)),
    };

    /// <summary>At equal times, an event precedes censoring.</summary>
    private static bool HasEarlierEvent(PredictionRow a, PredictionRow b) =>
        a.Outcome == 1 && (a.Time < b.Time || (a.Time == b.Time && b.Outcome == 0));

    /// <summary>Gets the share of pairs in which the patient who should have the higher score has it. A tie counts half.</summary>
    private static double? GetOrderedShare(IReadOnlyList<PredictionRow> rows, int score,
        Func<PredictionRow, PredictionRow, bool> isHigher) =>
        (from a in rows
         from b in rows
         where isHigher(a, b)
         select (double?)(a.Scores[score] > b.Scores[score] ? 1 : a.Scores[score] == b.Scores[score] ? 0.5 : 0)).Average();
}
