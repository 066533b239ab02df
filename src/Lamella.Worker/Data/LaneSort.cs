using System.Numerics;
using System.Runtime.CompilerServices;

namespace Lamella.Worker;

/// <summary>Sorts each lane of a list of vectors with a bitonic network (Batcher 1968), whose steps are the same for all lanes.</summary>
internal static class LaneSort
{
    /// <summary>Gets the length of the memory that sorting a number of vectors needs.</summary>
    public static int GetCapacity(int count) => (int)BitOperations.RoundUpToPowerOf2((uint)Math.Max(4, count));

    /// <summary>Sorts the first <paramref name="count"/> vectors, which contain no NaN, and overwrites the rest.</summary>
    /// <param name="values">As long as <see cref="GetCapacity"/> requires.</param>
    [MethodImpl(MethodImplOptions.AggressiveOptimization)]
    public static void Sort(Span<Vector<float>> values, int count)
    {
        values[count..].Fill(new Vector<float>(float.PositiveInfinity));
        for (var i = 0; i < count; i += 2)
            Order(ref values[i], ref values[i + 1]);

        // Short runs are finished piece by piece, while the piece is in the processor's cache.
        var piece = Math.Min(values.Length, 512);
        for (var start = 0; start < count; start += piece)
            Merge(values.Slice(start, piece), Math.Min(piece, count - start), 4);
        Merge(values, count, 2 * piece);
    }

    /// <summary>Merges sorted runs of half the <paramref name="size"/> until one is left. Skips blocks that contain only padding.</summary>
    [MethodImpl(MethodImplOptions.AggressiveOptimization)]
    private static void Merge(Span<Vector<float>> values, int count, int size)
    {
        for (; size <= values.Length; size *= 2)
        {
            Fold(values, count, size);
            var block = size / 4;
            for (; block >= 4; block /= 4)
                Quarter(values, count, block);
            for (var i = 0; block == 2 && i < count; i += 2)
                Order(ref values[i], ref values[i + 1]);
        }
    }

    /// <summary>Moves the values of blocks with two sorted halves into their final quarters.</summary>
    [MethodImpl(MethodImplOptions.AggressiveOptimization)]
    private static void Fold(Span<Vector<float>> values, int count, int size)
    {
        var quarter = size / 4;
        for (var start = 0; start < count; start += size)
        {
            for (int i = start, j = start + size - 1; i < start + quarter; i++, j--)
            {
                var (a, b, c, d) = (values[i], values[i + quarter], values[j - quarter], values[j]);
                Order(ref a, ref d);
                Order(ref b, ref c);
                Order(ref a, ref b);
                Order(ref c, ref d);
                (values[i], values[i + quarter], values[j - quarter], values[j]) = (a, b, c, d);
            }
        }
    }

    /// <summary>Moves the values of bitonic blocks into their final quarters.</summary>
    [MethodImpl(MethodImplOptions.AggressiveOptimization)]
    private static void Quarter(Span<Vector<float>> values, int count, int size)
    {
        var quarter = size / 4;
        for (var start = 0; start < count; start += size)
        {
            for (int i = start, j = start + (size / 2); i < start + quarter; i++, j++)
            {
                var (a, b, c, d) = (values[i], values[i + quarter], values[j], values[j + quarter]);
                Order(ref a, ref c);
                Order(ref b, ref d);
                Order(ref a, ref b);
                Order(ref c, ref d);
                (values[i], values[i + quarter], values[j], values[j + quarter]) = (a, b, c, d);
            }
        }
    }

    [MethodImpl(MethodImplOptions.AggressiveInlining)]
    private static void Order(ref Vector<float> low, ref Vector<float> high) =>
        (low, high) = (Vector.MinNative(low, high), Vector.MaxNative(high, low));
}
