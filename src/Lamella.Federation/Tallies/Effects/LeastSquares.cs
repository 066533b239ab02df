namespace Lamella.Federation;

/// <summary>Sums the normal equations of a linear regression in which each hospital has an intercept of its own.</summary>
internal static class LeastSquares
{
    /// <summary>Gets X'y and X'X as the cells of a <see cref="NewtonStep"/>, after centring X and y at the hospital's means.</summary>
    public static double[] Sum(IReadOnlyList<double[]> rows, double[] responses, int width)
    {
        var cells = new double[NewtonStep.CountCells(width)];
        if (rows.Count == 0)
            return cells;
        var means = Enumerable.Range(0, width).Select(column => rows.Average(row => row[column])).ToList();
        foreach (var (row, y) in rows.Zip(Centre(responses)))
        {
            double[] x = [.. row.Zip(means, (value, mean) => value - mean)];
            NewtonStep.AddPatient(cells, x, residual: y, weight: 1);
        }

        return cells;
    }

    /// <summary>Gets the part of some values that centred columns explain, by the Gram-Schmidt process.</summary>
    public static double[] Project(double[] values, IEnumerable<double[]> columns)
    {
        const double RoundingError = 1e-8;
        var basis = new List<double[]>();
        var explained = new double[values.Length];
        foreach (var column in columns.Select(Centre))
        {
            foreach (var earlier in basis)
                AddMultiple(column, earlier, -GetSlope(column, earlier));

            // Nothing remains of a column that is constant, or that follows from the earlier ones.
            if (NewtonStep.Dot(column, column) < RoundingError)
                continue;
            basis.Add(column);
            AddMultiple(explained, column, GetSlope(values, column));
        }

        return explained;
    }

    public static double[] Centre(double[] values)
    {
        var mean = values.DefaultIfEmpty().Average();
        return Array.ConvertAll(values, value => value - mean);
    }

    private static double GetSlope(double[] y, double[] x) => NewtonStep.Dot(x, y) / NewtonStep.Dot(x, x);

    private static void AddMultiple(double[] sum, double[] values, double factor)
    {
        for (var row = 0; row < sum.Length; row++)
            sum[row] += factor * values[row];
    }
}
