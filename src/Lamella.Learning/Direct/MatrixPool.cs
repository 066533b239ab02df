namespace Lamella.Learning;

/// <summary>Supplies the matrices of a pass. Passes ask in the same order, so each reuses those of the last whose shapes fit.</summary>
internal sealed class MatrixPool
{
    private readonly List<Matrix> matrices = [];
    private int taken;

    /// <summary>Starts a pass, which invalidates all matrices taken so far.</summary>
    public void BeginPass() => taken = 0;

    /// <summary>Gets a matrix with undefined values.</summary>
    public Matrix Take(int rows, int columns)
    {
        var place = taken++;
        if (place == matrices.Count)
        {
            matrices.Add(Allocate(rows, columns));
        }
        else if (matrices[place].Rows != rows || matrices[place].Columns != columns)
        {
            matrices[place].Stored.Dispose();
            matrices[place] = Allocate(rows, columns);
        }

        return matrices[place];
    }

    /// <summary>Computes a b in the next matrix.</summary>
    public Matrix Multiply(Matrix a, Matrix b)
    {
        var product = Take(a.Rows, b.Columns);
        Blas.Multiply(a, b, product, kept: 0);
        return product;
    }

    /// <summary>Frees all matrices.</summary>
    public void Clear()
    {
        matrices.ForEach(matrix => matrix.Stored.Dispose());
        matrices.Clear();
    }

    private static Matrix Allocate(int rows, int columns) => new(empty(rows, columns).DetachFromDisposeScope(), columns);
}
