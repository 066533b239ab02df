namespace Lamella.Worker;

/// <summary>
/// Finds each row's share in a weighted sum, by kernel ridge regression: (K + ridge I) shares = products, where K has the rows' inner
/// products. Its time depends on the number of rows, while that of <see cref="RowSolver"/> depends on their length.
/// </summary>
internal sealed class ShareSolver
{
    /// <summary>Keeps the system solvable when all rows are zero.</summary>
    private const double MinRidge = 1e-30;

    /// <summary>So many columns of all rows stay in the processor's cache while every pair is multiplied.</summary>
    private const int CachedColumns = 512;

    /// <summary>The lower triangle L of the Cholesky decomposition, L L' = K + ridge I.</summary>
    private readonly double[][] factor;

    /// <param name="penalty">The ridge, as a share of the rows' mean square.</param>
    public ShareSolver(double[][] gram, double penalty)
    {
        var meanSquare = gram.Select((row, i) => row[i]).Average();
        var ridge = Math.Max(MinRidge, penalty * meanSquare);
        factor = new double[gram.Length][];
        for (var i = 0; i < gram.Length; i++)
        {
            var line = SubstituteForward(gram[i].AsSpan(0, i));
            var unexplained = Math.Max(0, gram[i][i] - Vectors.Dot(line, line));
            factor[i] = [.. line, Math.Sqrt(unexplained + ridge)];
        }
    }

    /// <summary>Computes the inner products of all rows, each pair once.</summary>
    public static double[][] ComputeGram(double[][] rows)
    {
        var gram = Array.ConvertAll(rows, _ => new double[rows.Length]);
        var length = rows.FirstOrDefault()?.Length ?? 0;
        for (var start = 0; start < length; start += CachedColumns)
        {
            var columns = start..Math.Min(length, start + CachedColumns);
            for (var i = 0; i < rows.Length; i++)
            {
                for (var j = 0; j <= i; j++)
                    gram[i][j] += Vectors.Dot(rows[i].AsSpan(columns), rows[j].AsSpan(columns));
            }
        }

        for (var i = 0; i < rows.Length; i++)
        {
            for (var j = 0; j < i; j++)
                gram[j][i] = gram[i][j];
        }

        return gram;
    }

    /// <param name="products">The inner product of each row with the sum.</param>
    public double[] Solve(double[] products)
    {
        var shares = SubstituteForward(products);
        for (var i = shares.Length - 1; i >= 0; i--)
        {
            shares[i] /= factor[i][i];
            Vectors.AddMultiple(-shares[i], factor[i].AsSpan(0, i), shares);
        }

        return shares;
    }

    private double[] SubstituteForward(ReadOnlySpan<double> values)
    {
        var result = new double[values.Length];
        for (var i = 0; i < values.Length; i++)
            result[i] = (values[i] - Vectors.Dot(factor[i].AsSpan(0, i), result)) / factor[i][i];
        return result;
    }
}
