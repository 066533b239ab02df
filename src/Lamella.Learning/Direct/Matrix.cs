using System.Runtime.CompilerServices;

namespace Lamella.Learning;

/// <summary>A contiguous float32 tensor of two sides, whose shape and values can be read without a call of the engine.</summary>
internal readonly unsafe struct Matrix
{
    /// <summary>Wraps a tensor, which must outlive the matrix.</summary>
    public Matrix(Tensor tensor, int columns)
    {
        var values = TensorMemory.Floats(tensor);
        Stored = tensor;
        Rows = values.Length / columns;
        Columns = columns;

        // The engine's memory never moves.
        Start = (float*)Unsafe.AsPointer(ref values[0]);
    }

    /// <summary>Gets the tensor, which <see cref="Transpose"/> leaves as it is.</summary>
    public Tensor Stored { get; }

    public float* Start { get; }

    public int Rows { get; private init; }

    public int Columns { get; private init; }

    /// <summary>Gets whether the values are stored column by column.</summary>
    public bool IsTransposed { get; private init; }

    public Span<float> Values => new(Start, Rows * Columns);

    /// <summary>Gets whether the values begin at a multiple of 64 bytes, as those of a new tensor do.</summary>
    public bool IsAligned => (nuint)Start % 64 == 0;

    /// <summary>Allocates uninitialised values in the current dispose scope.</summary>
    public static Matrix Allocate(int rows, int columns) => new(empty(rows, columns), columns);

    /// <summary>Exchanges rows and columns, without a copy.</summary>
    public Matrix Transpose() => this with { Rows = Columns, Columns = Rows, IsTransposed = !IsTransposed };

    /// <summary>Exchanges the rows and columns of a matrix that is stored by rows, in a copy that is stored by rows too.</summary>
    [MethodImpl(MethodImplOptions.AggressiveOptimization)]
    public Matrix CopyTurned()
    {
        var copy = Allocate(Columns, Rows);
        var next = copy.Start;
        for (var column = 0; column < Columns; column++)
        {
            for (var row = 0; row < Rows; row++)
                *next++ = Start[(row * Columns) + column];
        }

        return copy;
    }
}
