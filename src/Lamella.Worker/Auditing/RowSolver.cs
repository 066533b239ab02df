namespace Lamella.Worker;

/// <summary>Explains a sum as a weighted sum of known rows, by least squares with a ridge (Cholesky).</summary>
internal sealed class RowSolver
{
    /// <summary>Share of a column's square that is added to the ridge, so that columns which repeat others do no harm.</summary>
    private const double Stabiliser = 1e-9;

    private readonly double[][] factor, whitened;

    /// <param name="ridge">The variance of the noise on a sum, divided by that of a row's weight.</param>
    public RowSolver(double[][] rows, double ridge)
    {
        var columns = Enumerable.Range(0, rows[0].Length).Select(c => Array.ConvertAll(rows, row => row[c])).ToArray();
        factor = new double[columns.Length][];
        for (var c = 0; c < columns.Length; c++)
        {
            var line = Whiten([.. columns.Take(c).Select(earlier => Vectors.Dot(earlier, columns[c]))]);
            var square = Vectors.Dot(columns[c], columns[c]);
            var unexplained = Math.Max(0, square - Vectors.Dot(line, line));
            factor[c] = [.. line, Math.Sqrt(unexplained + ridge + (Stabiliser * (1 + square)))];
        }

        whitened = Array.ConvertAll(rows, Whiten);
        Leverages = Array.ConvertAll(whitened, row => Vectors.Dot(row, row));
    }

    /// <summary>Gets the share of each row's own weight that <see cref="Solve"/> recovers, from 0 to 1.</summary>
    public double[] Leverages { get; }

    /// <summary>Estimates the weight of each row in a sum.</summary>
    public double[] Solve(double[] sum)
    {
        var target = Whiten(sum);
        return Array.ConvertAll(whitened, row => Vectors.Dot(row, target));
    }

    private double[] Whiten(double[] values)
    {
        var result = new double[values.Length];
        for (var c = 0; c < values.Length; c++)
            result[c] = (values[c] - Vectors.Dot(factor[c].AsSpan(0, c), result.AsSpan(0, c))) / factor[c][c];
        return result;
    }
}
