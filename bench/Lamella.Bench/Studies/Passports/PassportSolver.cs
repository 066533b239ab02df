using System.Numerics.Tensors;
using MathNet.Numerics.LinearAlgebra;
using MathNet.Numerics.Statistics;

namespace Lamella.Bench;

/// <summary>
/// Explains a model's slopes as a sum of the candidates' rows, by least squares. It shares no code with the product's attacks. The best
/// penalty is chosen afterwards, which favours the solver.
/// </summary>
internal static class PassportSolver
{
    private const double FalseAlarms = 0.1;

    /// <summary>The ridge penalties, for each standardised column.</summary>
    private static readonly double[] Penalties = [0.001, 0.01, 0.1];

    /// <param name="slopes">The model [outputs, values].</param>
    public static Findings Attack(Matrix<double> slopes, List<LeakCandidate> candidates)
    {
        // The passport's scale has noise, so the candidates' own scale is nearer to that of the study.
        var raw = Matrix<double>.Build.Dense(candidates.Count, slopes.ColumnCount, (patient, c) => candidates[patient].Pooled[c]);
        var scale = raw.EnumerateColumns().Select(column => column.MeanStandardDeviation()).ToList();
        var standardised = raw.MapIndexed((_, c, value) => (value - scale[c].Mean) / scale[c].StandardDeviation);
        var products = standardised.TransposeAndMultiply(slopes.MapIndexed((_, c, slope) => slope * scale[c].StandardDeviation));
        var rows = standardised.ToRowArrays();
        var kernel = Matrix<double>.Build.Dense(rows.Length, rows.Length, (i, j) => TensorPrimitives.Dot<double>(rows[i], rows[j]));

        var tried = new List<Findings>();
        foreach (var penalty in Penalties)
        {
            var ridge = Matrix<double>.Build.DenseDiagonal(rows.Length, penalty * slopes.ColumnCount);
            tried.Add(Judge((kernel + ridge).Cholesky().Solve(products), candidates));
        }

        var mostRevealing = tried.MaxBy(found => found.Read - found.Guessed)!;
        return mostRevealing with { Recognised = tried.Max(found => found.Recognised) };
    }

    private static Findings Judge(Matrix<double> shares, List<LeakCandidate> candidates)
    {
        // A single output speaks for the second of two classes.
        var byClass = shares.ColumnCount > 1 ? shares : (-shares).Append(shares);
        var isMember = Enumerable.Range(0, candidates.Count).ToLookup(i => candidates[i].IsMember);
        var outsiders = isMember[false].Select(Score).OrderDescending().ToList();
        var threshold = outsiders[(int)(FalseAlarms * outsiders.Count)];
        var recognised = isMember[true].Average(i => Score(i) > threshold ? 100 : 0);
        return new Findings(recognised, GetPercentRight(isMember[true]), GetPercentRight(isMember[false]));

        double Score(int i) => byClass[i, candidates[i].Outcome] - byClass.Row(i).Average();

        // Each outcome counts the same, however few patients have it.
        double GetPercentRight(IEnumerable<int> patients) => patients.GroupBy(i => candidates[i].Outcome)
            .Average(same => same.Average(i => byClass.Row(i).MaximumIndex() == same.Key ? 100 : 0));
    }

    /// <summary>The percentages of members who are recognised, of their outcomes that are read, and of outsiders' outcomes.</summary>
    internal sealed record Findings(double Recognised, double Read, double Guessed);
}
