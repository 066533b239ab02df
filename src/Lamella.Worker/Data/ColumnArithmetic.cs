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
        // Going down the columns keeps their sums in registers.
        var sums = Cast<double, Wide>(sum);
        for (var i = 0; i < sums.Length; i++)
        {
            var total = sums[i];
            for (var at = i * Vector512<float>.Count; at < rows.Length; at += sum.Length)
            {
                var values = Vector512.Create(rows[at..]);
                total.Add(Vector512.WidenLower(values), Vector512.WidenUpper(values));
            }

            sums[i] = total;
        }

        for (var c = sums.Length * Vector512<float>.Count; c < sum.Length; c++)
        {
            for (var at = c; at < rows.Length; at += sum.Length)
                sum[c] += rows[at];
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
        for (var i = 0; i < first.Length; i++)
        {
            var ofValues = first[i];
            var ofSquares = second[i];
            for (var at = i * Vector512<float>.Count; at < rows.Length; at += sum.Length)
            {
                var values = Vector512.Create(rows[at..]);
                var low = Vector512.WidenLower(values);
                var high = Vector512.WidenUpper(values);
                ofValues.Add(Divide(low, counts, reciprocals), Divide(high, counts, reciprocals));
                ofSquares.Add(Divide(low * low, counts, reciprocals), Divide(high * high, counts, reciprocals));
            }

            first[i] = ofValues;
            second[i] = ofSquares;
        }

        for (var c = first.Length * Vector512<float>.Count; c < sum.Length; c++)
        {
            for (var at = c; at < rows.Length; at += sum.Length)
            {
                sum[c] += rows[at] / count;
                squares[c] += (double)rows[at] * rows[at] / count;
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
        if (!Fma.IsSupported)
            return value / divisor;

        var estimate = value * reciprocal;
        var excess = Vector512.FusedMultiplyAdd(estimate, divisor, -value);
        return Vector512.FusedMultiplyAdd(-excess, reciprocal, estimate);
    }

    /// <summary>As many doubles as a vector has floats.</summary>
    private struct Wide
    {
        public Vector512<double> Low, High;

        [MethodImpl(MethodImplOptions.AggressiveInlining)]
        public void Add(Vector512<double> low, Vector512<double> high) => (Low, High) = (Low + low, High + high);
    }
}
