namespace Lamella.Federation;

/// <summary>
/// Area under the ROC curve: the probability that a positive patient scores above a negative one, ties counted half (Hanley and McNeil
/// 1982, Radiology 143:29). Undefined with only one class.
/// </summary>
internal static class RocAuc
{
    /// <summary>Computes the AUC; <paramref name="outcome"/> is 1 for positive patients. O(n log n).</summary>
    public static double? Of(ReadOnlySpan<float> scores, ReadOnlySpan<float> outcome)
    {
        var ones = new int[scores.Length];
        Array.Fill(ones, 1);
        return Prepare(scores.ToArray(), outcome.ToArray())(ones);
    }

    internal static Statistic Prepare(float[] scores, float[] outcome)
    {
        var order = TieGroups.Sort(scores, out var starts);
        var positive = Array.ConvertAll(order, row => outcome[row] == 1);
        return counts =>
        {
            long twiceWins = 0, positives = 0, negatives = 0;
            for (var group = 0; group + 1 < starts.Length; group++)
            {
                long inPositive = 0, inNegative = 0;
                for (var i = starts[group]; i < starts[group + 1]; i++)
                {
                    if (positive[i])
                        inPositive += counts[order[i]];
                    else
                        inNegative += counts[order[i]];
                }

                twiceWins += inPositive * ((2 * negatives) + inNegative);
                positives += inPositive;
                negatives += inNegative;
            }

            return positives == 0 || negatives == 0 ? null : twiceWins / (2.0 * positives * negatives);
        };
    }

    /// <summary>Gets the derivative by each patient's weight: how far their share of won pairs is from the AUC, which must exist.</summary>
    internal static double[] Slopes(float[] scores, float[] outcome)
    {
        var auc = Of(scores, outcome)!.Value;
        var order = TieGroups.Sort(scores, out var starts);
        double positives = outcome.Count(o => o == 1), negatives = outcome.Length - positives, positivesBelow = 0, negativesBelow = 0;
        var slopes = new double[scores.Length];
        for (var group = 0; group + 1 < starts.Length; group++)
        {
            var rows = order[starts[group]..starts[group + 1]];
            double inPositive = rows.Count(row => outcome[row] == 1), inNegative = rows.Length - inPositive;
            foreach (var row in rows)
                slopes[row] = outcome[row] == 1 ? (((negativesBelow + (inNegative / 2)) / negatives) - auc) / positives
                    : (((positives - positivesBelow - (inPositive / 2)) / positives) - auc) / negatives;
            positivesBelow += inPositive;
            negativesBelow += inNegative;
        }

        return slopes;
    }

    /// <summary>Gets the derivatives of <see cref="PrepareMacro"/>.</summary>
    internal static double[] MacroSlopes(ScoredPatients patients)
    {
        var classes = EachClass(patients, Slopes);
        return [.. Enumerable.Range(0, patients.Count).Select(i => classes.Average(slopes => slopes[i]))];
    }

    /// <summary>
    /// Gets the mean over classes of one class against the rest; undefined unless every class has a patient, so that scopes stay
    /// comparable.
    /// </summary>
    internal static Statistic PrepareMacro(ScoredPatients patients)
    {
        var classes = EachClass(patients, Prepare);
        return counts =>
        {
            var sum = 0.0;
            foreach (var one in classes)
            {
                if (one(counts) is not { } auc)
                    return null;
                sum += auc;
            }

            return sum / classes.Length;
        };
    }

    /// <summary>Calculates something from the scores of each class, and whether each patient has it.</summary>
    private static T[] EachClass<T>(ScoredPatients patients, Func<float[], float[], T> calculate)
    {
        var classes = new T[patients.Outputs];
        for (var c = 0; c < classes.Length; c++)
        {
            var column = new float[patients.Count];
            var isClass = new float[patients.Count];
            for (var i = 0; i < column.Length; i++)
            {
                column[i] = patients.Scores[(i * patients.Outputs) + c];
                isClass[i] = patients.Outcome[i] == c ? 1 : 0;
            }

            classes[c] = calculate(column, isClass);
        }

        return classes;
    }
}
