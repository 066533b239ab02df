using System.Collections.Concurrent;

namespace Lamella.Learning;

/// <summary>
/// Decides whether x W' may use a turned copy of W. BLAS is faster with one, but may then add in another order. So a shape gets the copy
/// only after a trial on this processor has given the same bytes.
/// </summary>
internal static class TurnedProduct
{
    /// <summary>Only multiples of this many rows are tried. They come from full draws of tiles, which repeat in every step.</summary>
    private const int RowStep = 256;

    private static readonly ConcurrentDictionary<Shape, bool> Trials = new();

    public static bool IsAllowed(Matrix x, Matrix weight)
    {
        // The order of a sum may also depend on alignment and on the number of threads.
        if (x.Rows % RowStep != 0 || !weight.IsAligned)
            return false;
        return Trials.GetOrAdd(new Shape(x.Rows, x.Columns, weight.Rows, TorchEngine.Threads), GivesSameBytes);
    }

    private static bool GivesSameBytes(Shape shape)
    {
        using var scope = NewDisposeScope();
        var x = Draw(shape.Rows, shape.Inputs, key: 1);
        var weight = Draw(shape.Outputs, shape.Inputs, key: 2);
        var usual = Draw(shape.Rows, shape.Outputs, key: 3);
        var turned = Draw(shape.Rows, shape.Outputs, key: 3);
        Blas.Multiply(x, weight.Transpose(), usual, kept: 1);
        Blas.Multiply(x, weight.CopyTurned(), turned, kept: 1);
        return usual.Values.SequenceEqual(turned.Values);
    }

    private static Matrix Draw(int rows, int columns, ulong key)
    {
        var matrix = Matrix.Allocate(rows, columns);
        var random = new RandomStream(key, step: 0);
        foreach (ref var value in matrix.Values)
            value = (float)(random.NextDouble() - 0.5);
        return matrix;
    }

    private sealed record Shape(int Rows, int Inputs, int Outputs, int Threads);
}
