using System.Buffers;
using System.Numerics;
using System.Runtime.CompilerServices;
using System.Runtime.InteropServices;

namespace Lamella.Federation;

/// <summary>Some tiles of one patient in borrowed memory. Every operation reads them with the length 1.</summary>
internal sealed class TileSample : IDisposable
{
    /// <summary>Even a tile that resembles no other gets this share of the mean crowding, so that it cannot take all the weight.</summary>
    private const double MinCrowding = 0.02;

    private readonly int dimension;
    private readonly float[] values;
    private readonly double[] inverseLengths;

    public TileSample(ReadOnlySpan<int> rows, int dimension, TileReader read)
    {
        this.dimension = dimension;
        values = ArrayPool<float>.Shared.Rent(rows.Length * dimension);
        read(rows, values.AsSpan(0, rows.Length * dimension));
        inverseLengths = new double[rows.Length];
        MeasureLengths();
    }

    private int Count => inverseLengths.Length;

    /// <summary>Gets each tile's product with a direction.</summary>
    public double[] Project(double[] direction)
    {
        var narrow = Array.ConvertAll(direction, value => (float)value);
        var products = new double[Count];
        for (var tile = 0; tile < Count; tile++)
            products[tile] = inverseLengths[tile] * Dot(GetRow(tile), narrow);

        return products;
    }

    /// <summary>Gets the weighted sum of the tiles.</summary>
    public double[] Combine(double[] weights)
    {
        var sum = new float[dimension];
        for (var tile = 0; tile < Count; tile++)
            AddMultiple((float)(weights[tile] * inverseLengths[tile]), GetRow(tile), sum);

        return Vectors.Widen(sum);
    }

    /// <summary>
    /// Gets the direction from the tiles' mean to those that resemble few others. Each tile weighs 1 over its crowding, which is the sum
    /// of its positive cosines to the others, to the fourth power. The sample cannot be used afterwards.
    /// </summary>
    public double[] FindUnusual()
    {
        // Two tiles are equally unusual.
        if (Count < 3)
            return new double[dimension];

        Centre();
        var crowding = new double[Count];
        for (var first = 0; first < Count; first++)
        {
            for (var second = 0; second < first; second++)
            {
                var cosine = Math.Max(0, inverseLengths[first] * inverseLengths[second] * Dot(GetRow(first), GetRow(second)));
                var likeness = cosine * cosine * cosine * cosine;
                crowding[first] += likeness;
                crowding[second] += likeness;
            }
        }

        var floor = (MinCrowding * crowding.Average()) + LinearAttentionBlock.MinLength;
        return Vectors.ToUnit(Combine(Array.ConvertAll(crowding, own => floor / (own + floor))));
    }

    public void Dispose() => ArrayPool<float>.Shared.Return(values);

    [MethodImpl(MethodImplOptions.AggressiveOptimization)]
    private static float Dot(ReadOnlySpan<float> first, ReadOnlySpan<float> second)
    {
        var left = MemoryMarshal.Cast<float, Vector<float>>(first);
        var right = MemoryMarshal.Cast<float, Vector<float>>(second);

        // Two sums let the processor work on one while it waits for the other.
        var even = Vector<float>.Zero;
        var odd = Vector<float>.Zero;
        var lane = 0;
        for (; lane < left.Length - 1; lane += 2)
        {
            even += left[lane] * right[lane];
            odd += left[lane + 1] * right[lane + 1];
        }

        var sum = Vector.Sum(even + odd);
        for (var i = lane * Vector<float>.Count; i < first.Length; i++)
            sum += first[i] * second[i];

        return sum;
    }

    [MethodImpl(MethodImplOptions.AggressiveOptimization)]
    private static void AddMultiple(float factor, ReadOnlySpan<float> row, Span<float> sum)
    {
        var terms = MemoryMarshal.Cast<float, Vector<float>>(row);
        var sums = MemoryMarshal.Cast<float, Vector<float>>(sum);
        for (var lane = 0; lane < terms.Length; lane++)
            sums[lane] += factor * terms[lane];

        for (var i = terms.Length * Vector<float>.Count; i < row.Length; i++)
            sum[i] += factor * row[i];
    }

    private Span<float> GetRow(int tile) => values.AsSpan(tile * dimension, dimension);

    private void MeasureLengths()
    {
        for (var tile = 0; tile < Count; tile++)
            inverseLengths[tile] = 1 / Math.Max(LinearAttentionBlock.MinLength, Math.Sqrt(Dot(GetRow(tile), GetRow(tile))));
    }

    /// <summary>Replaces each tile by its difference from the mean, times its length.</summary>
    private void Centre()
    {
        var mean = Array.ConvertAll(Combine([.. Enumerable.Repeat(1.0 / Count, Count)]), value => (float)value);
        for (var tile = 0; tile < Count; tile++)
            AddMultiple((float)(-1 / inverseLengths[tile]), mean, GetRow(tile));

        MeasureLengths();
    }
}
