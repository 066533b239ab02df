namespace Lamella.Bench;

/// <summary>
/// Computes AUC, C-index and R² by their definitions. Patients are compared only within their stratum, so one stratum gives the usual
/// figure, and the hospitals as strata give the figure within hospitals. Each is null if there is nothing to compare.
/// </summary>
internal static class PlainMetrics
{
    /// <summary>Computes Harrell's C-index if patients have times, and otherwise the AUC.</summary>
    public static double? Concordance(IReadOnlyList<IReadOnlyList<TestedPatient>> strata, bool isStratified)
    {
        if (strata.SelectMany(stratum => stratum).FirstOrDefault() is not { } first)
            return null;
        if (first.Time is not null)
            return GetOrderedShare(strata, [0], (a, b, _) => HasEarlierEvent(a, b));
        if (first.Scores.Count == 1)
            return GetOrderedShare(strata, [0], (a, b, _) => a.Outcome > b.Outcome);

        // Several classes: each against the rest. The usual figure is their mean, and a stratified one adds their pairs.
        int[] classes = [.. Enumerable.Range(0, first.Scores.Count)];
        static bool IsOnlyFirstIn(TestedPatient a, TestedPatient b, int outcome) => a.Outcome == outcome && b.Outcome != outcome;
        if (isStratified)
            return GetOrderedShare(strata, classes, IsOnlyFirstIn);
        return classes.Average(outcome => GetOrderedShare(strata, [outcome], IsOnlyFirstIn));
    }

    /// <summary>Computes R² = 1 - (sum of squared errors) / (sum of squared deviations of the outcome from its stratum's mean).</summary>
    /// <param name="centresErrors">Whether each stratum's mean error is removed, so that knowing its level gains nothing.</param>
    public static double? RSquared(IReadOnlyList<IReadOnlyList<TestedPatient>> strata, bool centresErrors)
    {
        var errors = 0.0;
        var deviations = 0.0;

        // As for pairs, a stratum with a single outcome has nothing to compare.
        foreach (var stratum in strata.Where(stratum => stratum.Any(patient => patient.Outcome != stratum[0].Outcome)))
        {
            var meanOutcome = stratum.Average(patient => patient.Outcome);
            var meanError = centresErrors ? stratum.Average(patient => patient.Outcome - patient.Scores[0]) : 0;
            errors += stratum.Sum(patient => Math.Pow(patient.Outcome - patient.Scores[0] - meanError, 2));
            deviations += stratum.Sum(patient => Math.Pow(patient.Outcome - meanOutcome, 2));
        }

        return deviations > 0 ? 1 - (errors / deviations) : null;
    }

    /// <summary>At equal times, an event precedes censoring.</summary>
    private static bool HasEarlierEvent(TestedPatient a, TestedPatient b) =>
        a.Outcome == 1 && (a.Time < b.Time || (a.Time == b.Time && b.Outcome == 0));

    /// <summary>
    /// Gets the share of pairs in which the patient who should have the higher score has it. A tie counts half, and a pair's weight is
    /// in inverse proportion to the size of its stratum (van Elteren 1960).
    /// </summary>
    private static double? GetOrderedShare(IReadOnlyList<IReadOnlyList<TestedPatient>> strata, int[] scores,
        Func<TestedPatient, TestedPatient, int, bool> shouldBeHigher)
    {
        var ordered = 0.0;
        var comparable = 0.0;
        foreach (var stratum in strata)
        {
            var weight = (double)strata[0].Count / stratum.Count;
            foreach (var score in scores)
            {
                var pairs = CountPairs([.. stratum], score, shouldBeHigher);
                ordered += weight * pairs.Ordered;
                comparable += weight * pairs.Comparable;
            }
        }

        return comparable > 0 ? ordered / comparable : null;
    }

    private static (double Ordered, long Comparable) CountPairs(TestedPatient[] patients, int score,
        Func<TestedPatient, TestedPatient, int, bool> shouldBeHigher)
    {
        var values = Array.ConvertAll(patients, patient => patient.Scores[score]);
        var ordered = 0.0;
        var comparable = 0L;
        for (var a = 0; a < patients.Length; a++)
        {
            for (var b = 0; b < patients.Length; b++)
            {
                if (!shouldBeHigher(patients[a], patients[b], score))
                    continue;
                ordered += (values[a].CompareTo(values[b]) + 1) / 2.0;
                comparable++;
            }
        }

        return (ordered, comparable);
    }
}
