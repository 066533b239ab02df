using System.Numerics;
using System.Runtime.CompilerServices;
using static System.Runtime.InteropServices.MemoryMarshal;

namespace Lamella.Worker;

/// <summary>
/// Scales and sums the columns of row-major values in double precision. A vector spans neighbouring columns, so each column is rounded as
/// in a plain loop, on every processor.
/// </summary>
internal static class ColumnArithmetic
{
    /// <summary>Replaces each value with (value - mean) / deviation.</summary>
    [MethodImpl(MethodImplOptions.AggressiveOptimization)]
    public static void Scale(Span<float> rows, int width, Standardiser scale)
    {
        var means = Cast<double, Wide>(scale.Mean.AsSpan());
        var deviations = Cast<double, Wide>(scale.Deviation.AsSpan());
        for (; !rows.IsEmpty; rows = rows[width..])
        {
            var row = Cast<float, Vector<float>>(rows);
            for (var i = 0; i < means.Length; i++)
            {
                Vector.Widen(row[i], out var low, out var high);
                row[i] = Vector.Narrow((low - means[i].Low) / deviations[i].Low, (high - means[i].High) / deviations[i].High);
            }

            for (var c = means.Length * Vector<float>.Count; c < scale.Mean.Length; c++)
                rows[c] = (float)((rows[c] - scale.Mean[c]) / scale.Deviation[c]);
        }
    }

    /// <summary>Adds each value to the sum of its column.</summary>
    [MethodImpl(MethodImplOptions.AggressiveOptimization)]
    public static void Add(ReadOnlySpan<float> rows, Span<double> sum)
    {
        var sums = Cast<double, Wide>(sum);
        for (; !rows.IsEmpty; rows = rows[sum.Length..])
        {
            var row = Cast<float, Vector<float>>(rows);
            for (var i = 0; i < sums.Length; i++)
                sums[i].Add(Vector.WidenLower(row[i]), Vector.WidenUpper(row[i]));
            for (var c = sums.Length * Vector<float>.Count; c < sum.Length; c++)
                sum[c] += rows[c];
        }
    }

    /// <summary>Adds each value and its square, both divided by <paramref name="count"/>, to the sums of its column.</summary>
    [MethodImpl(MethodImplOptions.AggressiveOptimization)]
    public static void AddMoments(ReadOnlySpan<float> rows, double count, Span<double> sum, Span<double> squares)
    {
        var first = Cast<double, Wide>(sum);
        var second = Cast<double, Wide>(squares);
        var counts = new Vector<double>(count);
        for (; !rows.IsEmpty; rows = rows[sum.Length..])
        {
            var row = Cast<float, Vector<float>>(rows);
            for (var i = 0; i < first.Length; i++)
            {
                Vector.Widen(row[i], out var low, out var high);
                first[i].Add(low / counts, high / counts);
                second[i].Add(low * low / counts, high * high / counts);
            }

            for (var c = first.Length * Vector<float>.Count; c < sum.Length; c++)
            {
                sum[c] += rows[c] / count;
                squares[c] += (double)rows[c] * rows[c] / count;
            }
        }
    }

    /// <summary>Counts the values above the cut of their column.</summary>
    [MethodImpl(MethodImplOptions.AggressiveOptimization)]
    public static void CountAbove(ReadOnlySpan<float> rows, ReadOnlySpan<float> cut, Span<int> count)
    {
        var cuts = Cast<float, Vector<float>>(cut);
        var counts = Cast<int, Vector<int>>(count);
        for (; !rows.IsEmpty; rows = rows[cut.Length..])
        {
            var row = Cast<float, Vector<float>>(rows);
            for (var i = 0; i < cuts.Length; i++)
                counts[i] -= Vector.GreaterThan(row[i], cuts[i]);
            for (var c = cuts.Length * Vector<float>.Count; c < cut.Length; c++)
                count[c] += rows[c] > cut[c] ? 1 : 0;
        }
    }

    /// <summary>As many doubles as a vector has floats.</summary>
    private struct Wide
    {
        public Vector<double> Low, High;

        [MethodImpl(MethodImplOptions.AggressiveInlining)]
        public void Add(Vector<double> low, Vector<double> high) => (Low, High) = (Low + low, High + high);
    }
}
