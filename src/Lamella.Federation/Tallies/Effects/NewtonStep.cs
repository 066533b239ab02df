namespace Lamella.Federation;

/// <summary>The gradient and the information of a small regression, summed over hospitals.</summary>
/// <param name="cells">As <see cref="Stratum"/> lists them.</param>
internal sealed class NewtonStep(ImmutableArray<double> cells, int width)
{
    public double[] Gradient => [.. cells.Take(width)];

    private ImmutableArray<double> Cells => cells;

    /// <summary>Gets the step from 0 that ends where some steps from other coefficients agree, each weighted by its information.</summary>
    public static NewtonStep Join(List<(NewtonStep Step, double[] From)> parts) => new(
        [.. parts[0].Step.Cells.Select((_, j) => parts.Sum(part => part.Step.Cells[j]
            + (j < part.From.Length ? part.From.Select((value, k) => value * part.Step.InformationOf(j, k)).Sum() : 0)))],
            parts[0].From.Length);

    /// <summary>Adds a number to the diagonal of the information, which shortens the step where the information is small.</summary>
    public NewtonStep Damp(double added) =>
        new(Enumerable.Range(0, width).Aggregate(cells, (all, j) => all.SetItem(CellOf(j, j), InformationOf(j, j) + added)), width);

    /// <summary>Inverts the information after adding a number to its diagonal; null unless that is positive definite.</summary>
    public double[][]? Invert(double added = 0)
    {
        double[][] rows = [.. Enumerable.Range(0, width).Select(j => (double[])[.. Enumerable.Range(0, width).Select(k =>
            InformationOf(j, k) + (j == k ? added : 0))])];

        // Gauss-Jordan elimination in place; the pivots of a positive definite matrix are all positive.
        foreach (var (j, own) in rows.Index())
        {
            var pivot = own[j];
            if (!(pivot > 0))
                return null;
            own[j] = 1;
            for (var k = 0; k < width; k++)
                own[k] /= pivot;
            foreach (var other in rows.Where(row => row != own))
            {
                var factor = other[j];
                other[j] = 0;
                for (var k = 0; k < width; k++)
                    other[k] -= factor * own[k];
            }
        }

        return rows;
    }

    /// <summary>Multiplies the gradient by an inverse of the information.</summary>
    public double[] Solve(double[][] inverse) => Array.ConvertAll(inverse, row => row.Zip(cells, (a, b) => a * b).Sum());

    private double InformationOf(int j, int k) => cells[CellOf(j, k)];

    private int CellOf(int j, int k) => width + (Math.Max(j, k) * (Math.Max(j, k) + 1) / 2) + Math.Min(j, k);
}
