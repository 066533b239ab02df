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

    public static double[] Centre(double[] values)
    {
        var mean = values.DefaultIfEmpty().Average();
        return Array.ConvertAll(values, value => value - mean);
    }
}
