using System.Runtime.CompilerServices;
using System.Runtime.Intrinsics;
using System.Runtime.Intrinsics.X86;
using static System.Runtime.InteropServices.MemoryMarshal;

namespace Lamella.Worker;

/// <summary>
/// Scales and sums the columns of row-major values in double precision. A vector spans neighbouring columns, so each column is rounded as
/// in a plain loop, on every processor. The runtime splits the vectors where the processor's are shorter.
/// </summary>
internal static class ColumnArithmetic
{
    /// <summary>Writes (value - mean) / deviation for each value of a row. Columns beyond the scale are copied.</summary>
    /// <param name="reciprocal">One divided by each deviation.</param>
    [MethodImpl(MethodImplOptions.AggressiveOptimization)]
    public static void Scale(ReadOnlySpan<float> row, Standardiser scale, ReadOnlySpan<double> reciprocal, Span<float> destination)
    {
        var means = Cast<double, Wide>(scale.Mean.AsSpan());
        var deviations = Cast<double, Wide>(scale.Deviation.AsSpan());
        var reciprocals = Cast<double, Wide>(reciprocal);
        var values = Cast<float, Vector512<float>>(row);
        var scaled = Cast<float, Vector512<float>>(destination);
        for (var i = 0; i < means.Length; i++)
        {
            var low = Divide(Vector512.WidenLower(values[i]) - means[i].Low, deviations[i].Low, reciprocals[i].Low);
            var high = Divide(Vector512.WidenUpper(values[i]) - means[i].High, deviations[i].High, reciprocals[i].High);
            scaled[i] = Vector512.Narrow(low, high);
        }

        for (var c = means.Length * Vector512<float>.Count; c < scale.Mean.Length; c++)
            destination[c] = (float)((row[c] - scale.Mean[c]) / scale.Deviation[c]);
        row[scale.Mean.Length..].CopyTo(destination[scale.Mean.Length..]);
    }

    /// <summary>Adds each value to the sum of its column.</summary>
    [MethodImpl(MethodImplOptions.AggressiveOptimization)]
    public static void Add(ReadOnlySpan<float> rows, Span<double> sum)
    {
        var sums = Cast<double, Wide>(sum);
        for (; !rows.IsEmpty; rows = rows[sum.Length..])
        {
            var row = Cast<float, Vector512<float>>(rows);
            for (var i = 0; i < sums.Length; i++)
                sums[i].Add(Vector512.WidenLower(row[i]), Vector512.WidenUpper(row[i]));
            for (var c = sums.Length * Vector512<float>.Count; c < sum.Length; c++)
                sum[c] += rows[c];
        }
    }

    /// <summary>Adds each value and its square, both divided by <paramref name="count"/>, to the sums of its column.</summary>
    [MethodImpl(MethodImplOptions.AggressiveOptimization)]
    public static void AddMoments(ReadOnlySpan<float> rows, double count, Span<double> sum, Span<double> squares)
    {
        var first = Cast<double, Wide>(sum);
        var second = Cast<double, Wide>(squares);
        var counts = Vector512.Create(count);
        var reciprocals = Vector512.Create(1 / count);
        for (; !rows.IsEmpty; rows = rows[sum.Length..])
        {
            var row = Cast<float, Vector512<float>>(rows);
            for (var i = 0; i < first.Length; i++)
            {
                var low = Vector512.WidenLower(row[i]);
                var high = Vector512.WidenUpper(row[i]);
                first[i].Add(Divide(low, counts, reciprocals), Divide(high, counts, reciprocals));
                second[i].Add(Divide(low * low, counts, reciprocals), Divide(high * high, counts, reciprocals));
            }

            for (var c = first.Length * Vector512<float>.Count; c < sum.Length; c++)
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
        var cuts = Cast<float, Vector512<float>>(cut);
        var counts = Cast<int, Vector512<int>>(count);
        for (; !rows.IsEmpty; rows = rows[cut.Length..])
        {
            var row = Cast<float, Vector512<float>>(rows);
            for (var i = 0; i < cuts.Length; i++)
                counts[i] -= Vector512.GreaterThan(row[i], cuts[i]).AsInt32();
            for (var c = cuts.Length * Vector512<float>.Count; c < cut.Length; c++)
                count[c] += rows[c] > cut[c] ? 1 : 0;
        }
    }

    /// <summary>
    /// Divides faster than the processor does, with the same bits (Brisebarre, Muller and Raina 2004, "Accelerating correctly rounded
    /// floating-point division when the divisor is known in advance"). The remainder corrects the product with the reciprocal.
    /// </summary>
    [MethodImpl(MethodImplOptions.AggressiveInlining)]
    private static Vector512<double> Divide(Vector512<double> value, Vector512<double> divisor, Vector512<double> reciprocal)
    {
        if (!Avx512F.IsSupported)
            return value / divisor;

        var estimate = value * reciprocal;
        var excess = Avx512F.FusedMultiplySubtract(estimate, divisor, value);
        return Avx512F.FusedMultiplyAddNegated(excess, reciprocal, estimate);
    }

    /// <summary>As many doubles as a vector has floats.</summary>
    private struct Wide
    {
        public Vector512<double> Low, High;

        [MethodImpl(MethodImplOptions.AggressiveInlining)]
        public void Add(Vector512<double> low, Vector512<double> high) => (Low, High) = (Low + low, High + high);
    }
}
