using System.Numerics;
using System.Runtime.CompilerServices;
using System.Runtime.InteropServices;

namespace Lamella.Learning;

/// <summary>Operations on each value by itself, which round alike on every processor.</summary>
internal static class Elementwise
{
    /// <summary>Gets the values that fill whole vectors.</summary>
    [MethodImpl(MethodImplOptions.AggressiveInlining)]
    public static Span<Vector<float>> AsVectors(Span<float> values) => MemoryMarshal.Cast<float, Vector<float>>(values);

    /// <summary>Adds each term to the sum at its place.</summary>
    [MethodImpl(MethodImplOptions.AggressiveOptimization)]
    public static void Add(Span<float> sums, Span<float> terms)
    {
        var sumVectors = AsVectors(sums);
        var termVectors = AsVectors(terms);
        for (var i = 0; i < sumVectors.Length; i++)
            sumVectors[i] += termVectors[i];
        for (var i = sumVectors.Length * Vector<float>.Count; i < sums.Length; i++)
            sums[i] += terms[i];
    }

    /// <summary>Adds a multiple of one row to each row of sums, with one factor for each.</summary>
    [MethodImpl(MethodImplOptions.AggressiveOptimization)]
    public static void AddOuterProduct(Span<float> sums, ReadOnlySpan<float> factors, Span<float> row)
    {
        var rowVectors = AsVectors(row);
        foreach (var factor in factors)
        {
            var sumVectors = AsVectors(sums);
            for (var i = 0; i < rowVectors.Length; i++)
                sumVectors[i] += rowVectors[i] * factor;
            for (var i = rowVectors.Length * Vector<float>.Count; i < row.Length; i++)
                sums[i] += row[i] * factor;
            sums = sums[row.Length..];
        }
    }

    /// <summary>Multiplies each value whose sign is at most 0. NaN is kept, so that divergence is noticed.</summary>
    [MethodImpl(MethodImplOptions.AggressiveOptimization)]
    public static void ScaleUnlessPositive(Span<float> values, Span<float> signs, float factor)
    {
        var valueVectors = AsVectors(values);
        var signVectors = AsVectors(signs);

        // Adding 0 turns -0 into the +0 that the engine's ReLU gives.
        for (var i = 0; i < valueVectors.Length; i++)
        {
            var isScaled = Vector.LessThanOrEqual(signVectors[i], Vector<float>.Zero);
            valueVectors[i] = Vector.ConditionalSelect(isScaled, (valueVectors[i] * factor) + Vector<float>.Zero, valueVectors[i]);
        }

        for (var i = valueVectors.Length * Vector<float>.Count; i < values.Length; i++)
            values[i] = signs[i] <= 0 ? (values[i] * factor) + 0f : values[i];
    }

    /// <summary>Repeats a row.</summary>
    public static void FillRows(Span<float> rows, ReadOnlySpan<float> row)
    {
        row.CopyTo(rows);

        // Each copy doubles the rows that are filled.
        for (var filled = row.Length; filled < rows.Length; filled *= 2)
            rows[..Math.Min(filled, rows.Length - filled)].CopyTo(rows[filled..]);
    }
}
