namespace Lamella.Federation;

/// <summary>
/// A symmetric matrix. Its packed form is the lower triangle, row by row, with the cells beside the diagonal times √2. So it has the
/// length of the whole matrix.
/// </summary>
internal sealed class SymmetricMatrix(double[][] rows)
{
    private const int MaxSweeps = 30;

    /// <summary>Two vectors count as orthogonal below this cosine, which is far below the noise of any sum.</summary>
    private const double MaxCosine = 1e-6;

    public static int CountCells(int size) => size * (size + 1) / 2;

    /// <summary>Packs a vector times its transpose. The result has the square of the vector's length.</summary>
    public static double[] PackSquare(double[] vector)
    {
        var packed = new double[CountCells(vector.Length)];
        for (var row = 0; row < vector.Length; row++)
        {
            Vectors.AddMultiple(Math.Sqrt(2) * vector[row], vector.AsSpan(0, row), packed.AsSpan(CountCells(row)));
            packed[CountCells(row) + row] = vector[row] * vector[row];
        }

        return packed;
    }

    public static SymmetricMatrix Unpack(double[] packed)
    {
        var rows = CreateRows(size: (int)Math.Sqrt(2.0 * packed.Length));
        for (var row = 0; row < rows.Length; row++)
        {
            for (var column = 0; column < row; column++)
            {
                rows[row][column] = packed[CountCells(row) + column] / Math.Sqrt(2);
                rows[column][row] = rows[row][column];
            }

            rows[row][row] = packed[CountCells(row) + row];
        }

        return new SymmetricMatrix(rows);
    }

    public double[] Pack() => [.. rows.SelectMany((cells, row) => Vectors.Multiply(cells.AsSpan(0, row), Math.Sqrt(2)).Append(cells[row]))];

    public double[] Apply(double[] vector) => Array.ConvertAll(rows, row => Vectors.Dot(row, vector));

    /// <summary>Gets the matrix with the same eigenvectors and other eigenvalues.</summary>
    public SymmetricMatrix MapEigenvalues(Func<double, double> map)
    {
        // With the shift, all eigenvalues are positive. Rotating the rows until they are orthogonal then leaves the eigenvectors, each
        // as long as its eigenvalue (the one-sided Jacobi method, Hestenes 1958).
        var shift = 1 + Math.Sqrt(rows.Sum(row => Vectors.Dot(row, row)));
        var vectors = Array.ConvertAll(rows, row => row.ToArray());
        for (var row = 0; row < rows.Length; row++)
            vectors[row][row] += shift;
        var hasRotated = true;
        for (var sweep = 0; sweep < MaxSweeps && hasRotated; sweep++)
            hasRotated = Sweep(vectors);

        var mapped = CreateRows(rows.Length);
        foreach (var vector in vectors)
        {
            var value = map(Vectors.GetLength(vector) - shift);
            var unit = Vectors.ToUnit(vector);
            for (var row = 0; row < rows.Length; row++)
                Vectors.AddMultiple(value * unit[row], unit, mapped[row]);
        }

        return new SymmetricMatrix(mapped);
    }

    private static double[][] CreateRows(int size) => [.. Enumerable.Range(0, size).Select(_ => new double[size])];

    private static bool Sweep(double[][] vectors)
    {
        var hasRotated = false;
        for (var first = 0; first < vectors.Length; first++)
        {
            for (var second = first + 1; second < vectors.Length; second++)
                hasRotated |= MakeOrthogonal(vectors[first], vectors[second]);
        }

        return hasRotated;
    }

    /// <returns>False if they were orthogonal already.</returns>
    private static bool MakeOrthogonal(double[] first, double[] second)
    {
        var product = Vectors.Dot(first, second);
        var firstSquare = Vectors.Dot(first, first);
        var secondSquare = Vectors.Dot(second, second);
        if (Math.Abs(product) <= MaxCosine * Math.Sqrt(firstSquare * secondSquare))
            return false;

        // Three shears make a rotation in place (Paeth 1986).
        var angle = Math.Atan(2 * product / (secondSquare - firstSquare)) / 2;
        var shear = -Math.Tan(angle / 2);
        Vectors.AddMultiple(shear, second, first);
        Vectors.AddMultiple(Math.Sin(angle), first, second);
        Vectors.AddMultiple(shear, second, first);
        return true;
    }
}
