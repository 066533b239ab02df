namespace Lamella.Federation;

/// <summary>Scores predicted numbers.</summary>
internal static class RegressionScores
{
    /// <summary>Computes the mean of |prediction - value|, in the outcome's unit.</summary>
    public static Statistic MeanAbsoluteError(ScoredPatients patients)
    {
        var values = new double[patients.Count];
        for (var i = 0; i < values.Length; i++)
            values[i] = Math.Abs((double)patients.Scores[i] - patients.Outcome[i]);
        return WeightedMean.Of(values);
    }

    /// <summary>Computes 1 - residual sum of squares / sum of squares about the mean; undefined if all values are equal.</summary>
    public static Statistic R2(ScoredPatients patients)
    {
        var outcome = patients.Outcome;
        var scores = patients.Scores;
        return counts =>
        {
            long n = 0;
            double sum = 0, residual = 0, total = 0;
            for (var i = 0; i < outcome.Length; i++)
            {
                n += counts[i];
                sum += counts[i] * (double)outcome[i];
            }

            var mean = sum / n;
            for (var i = 0; i < outcome.Length; i++)
            {
                residual += counts[i] * Square((double)outcome[i] - scores[i]);
                total += counts[i] * Square(outcome[i] - mean);
            }

            return n == 0 || total == 0 ? null : 1 - (residual / total);
        };
    }

    /// <summary>Gets the derivative of R2 by each patient's weight.</summary>
    internal static double[] R2Slopes(ScoredPatients patients)
    {
        var mean = patients.Outcome.Average(y => (double)y);
        var squares = patients.Outcome.Zip(patients.Scores, (y, score) => (Residual: Square((double)y - score), Total: Square(y - mean)))
            .ToList();
        var residual = squares.Sum(s => s.Residual);
        var total = squares.Sum(s => s.Total);
        return [.. squares.Select(s => ((s.Total * residual / total) - s.Residual) / total)];
    }

    private static double Square(double x) => x * x;
}
