namespace Lamella.Federation;

/// <summary>
/// The gradient U of a log-likelihood and its information matrix I, summed over hospitals. Newton's method adds <c>inverse(I) U</c> to the
/// coefficients.
/// </summary>
/// <param name="cells">The gradient, and then the lower triangle of the information by rows.</param>
/// <param name="width">The number of coefficients.</param>
internal sealed class NewtonStep(ImmutableArray<double> cells, int width)
{
    public ImmutableArray<double> Cells => cells;

    public double[] Gradient => [.. cells.Take(width)];

    public static int CountCells(int width) => width + (width * (width + 1) / 2);

    /// <summary>Gets the cell of the information in a row and a column.</summary>
    public static int CellOf(int width, int row, int column)
    {
        var lowerRow = Math.Max(row, column);
        var lowerColumn = Math.Min(row, column);
        return width + (lowerRow * (lowerRow + 1) / 2) + lowerColumn;
    }

    /// <summary>
    /// Gets the step from 0 that ends where this one does. From the coefficients b it ends at <c>b + inverse(I) U</c>, which is
    /// <c>inverse(I) (U + I b)</c>.
    /// </summary>
    public NewtonStep StartAtZero(double[] coefficients)
    {
        var sums = new double[CountCells(coefficients.Length)];
        var information = GetInformation();
        for (var row = 0; row < coefficients.Length; row++)
        {
            sums[row] = Gradient[row] + Dot(coefficients, information[row]);
            for (var column = 0; column <= row; column++)
                sums[CellOf(coefficients.Length, row, column)] = information[row][column];
        }

        return new NewtonStep([.. sums], coefficients.Length);
    }

    /// <summary>Adds <c>residual x</c> to the gradient in some cells, and <c>weight x x'</c> to their information.</summary>
    public static void AddPatient(double[] cells, double[] x, double residual, double weight)
    {
        for (var row = 0; row < x.Length; row++)
        {
            cells[row] += residual * x[row];
            for (var column = 0; column <= row; column++)
                cells[CellOf(x.Length, row, column)] += weight * x[row] * x[column];
        }
    }

    /// <summary>Gets the scalar product of two vectors.</summary>
    public static double Dot(double[] first, double[] second) => first.Zip(second, (a, b) => a * b).Sum();

    /// <summary>Adds a number to the diagonal of the information, which shortens the step where the information is small.</summary>
    public NewtonStep Damp(double added, int firstTerm = 0)
    {
        var damped = cells.ToArray();
        for (var term = firstTerm; term < width; term++)
            damped[CellOf(width, term, term)] += added;
        return new NewtonStep([.. damped], width);
    }

    /// <summary>Gets the step for only the first terms.</summary>
    public NewtonStep Take(int terms) => new([.. cells.Take(terms), .. cells.Skip(width).Take(CountCells(terms) - terms)], terms);

    /// <summary>Gets the step without the first terms.</summary>
    public NewtonStep Skip(int terms)
    {
        var information = GetInformation().Skip(terms).SelectMany((row, place) => row.Skip(terms).Take(place + 1));
        return new NewtonStep([.. Gradient.Skip(terms), .. information], width - terms);
    }

    /// <summary>Damps all terms but the first well above the noise, so that they may be constant or repeat each other.</summary>
    public NewtonStep DampNuisanceTerms() => Damp(3 * Tally.MinSignal * Tally.SumNoise, firstTerm: 1);

    /// <summary>Inverts the information after adding a number to its diagonal; null unless that is positive definite.</summary>
    public double[][]? Invert(double added = 0)
    {
        // Gauss-Jordan elimination in place; the pivots of a positive definite matrix are all positive.
        var rows = Damp(added).GetInformation();
        foreach (var (j, pivotRow) in rows.Index())
        {
            var pivot = pivotRow[j];
            if (!(pivot > 0))
                return null;

            pivotRow[j] = 1;
            for (var k = 0; k < width; k++)
                pivotRow[k] /= pivot;
            foreach (var other in rows.Where(row => row != pivotRow))
            {
                var factor = other[j];
                other[j] = 0;
                for (var k = 0; k < width; k++)
                    other[k] -= factor * pivotRow[k];
            }
        }

        return rows;
    }

    /// <summary>Multiplies the gradient by an inverse of the information.</summary>
    public double[] Solve(double[][] inverse) => Array.ConvertAll(inverse, row => Dot(row, Gradient));

    private double[][] GetInformation()
    {
        var matrix = new double[width][];
        for (var row = 0; row < width; row++)
        {
            matrix[row] = new double[width];
            for (var column = 0; column < width; column++)
                matrix[row][column] = cells[CellOf(width, row, column)];
        }

        return matrix;
    }
}
