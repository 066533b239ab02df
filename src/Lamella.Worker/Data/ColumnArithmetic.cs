using System.Numerics;
using System.Runtime.CompilerServices;
using System.Runtime.Intrinsics.X86;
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
        using var memory = new Scratch<Wide>(deviations.Length);
        var reciprocals = memory.Span;
        for (var i = 0; i < deviations.Length; i++)
            reciprocals[i] = new Wide { Low = Vector<double>.One / deviations[i].Low, High = Vector<double>.One / deviations[i].High };

        for (; !rows.IsEmpty; rows = rows[width..])
        {
            var row = Cast<float, Vector<float>>(rows);
            for (var i = 0; i < means.Length; i++)
            {
                Vector.Widen(row[i], out var low, out var high);
                low = Divide(low - means[i].Low, deviations[i].Low, reciprocals[i].Low);
                high = Divide(high - means[i].High, deviations[i].High, reciprocals[i].High);
                row[i] = Vector.Narrow(low, high);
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
        var reciprocals = new Vector<double>(1 / count);
        for (; !rows.IsEmpty; rows = rows[sum.Length..])
        {
            var row = Cast<float, Vector<float>>(rows);
            for (var i = 0; i < first.Length; i++)
            {
                Vector.Widen(row[i], out var low, out var high);
                first[i].Add(Divide(low, counts, reciprocals), Divide(high, counts, reciprocals));
                second[i].Add(Divide(low * low, counts, reciprocals), Divide(high * high, counts, reciprocals));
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

    /// <summary>
    /// Divides faster than the processor does, with the same bits (Brisebarre, Muller and Raina 2004, "Accelerating correctly rounded
    /// floating-point division when the divisor is known in advance"). The remainder corrects the product with the reciprocal.
    /// </summary>
    [MethodImpl(MethodImplOptions.AggressiveInlining)]
    private static Vector<double> Divide(Vector<double> value, Vector<double> divisor, Vector<double> reciprocal)
    {
        if (!Fma.IsSupported)
            return value / divisor;

        var estimate = value * reciprocal;
        var excess = Vector.FusedMultiplyAdd(estimate, divisor, -value);
        return Vector.FusedMultiplyAdd(-excess, reciprocal, estimate);
    }

    /// <summary>As many doubles as a vector has floats.</summary>
    private struct Wide
    {
        public Vector<double> Low, High;

        [MethodImpl(MethodImplOptions.AggressiveInlining)]
        public void Add(Vector<double> low, Vector<double> high) => (Low, High) = (Low + low, High + high);
    }
}
