using System.Runtime.CompilerServices;

namespace Lamella.Pathology;

/// <summary>Spreads the channels of a token, or of one output's weights (<see cref="ChannelSpread"/>), and rounds them to bytes.</summary>
internal static unsafe class RowRounding<T>
    where T : struct, ILanes<T>
{
    /// <summary>Rounds a row of a layer's inputs, which it overwrites. The bytes take a channel from each quarter in turn.</summary>
    /// <param name="levels">The largest distance of a byte from <see cref="RoundedLayer.Zero"/>.</param>
    /// <returns>The step of the row.</returns>
    [MethodImpl(MethodImplOptions.AggressiveOptimization)]
    public static float Round(RoundedLayer layer, float* row, float levels, float* bytes)
    {
        nint quarter = layer.Inputs / 4;
        var largest = SpreadEights(row, layer.Signs, layer.Inputs, layer.Distance);
        if (layer.Inputs == 16 * layer.Distance)
            largest = SpreadHalves(row, 2 * quarter);
        else if (layer.Inputs == 32 * layer.Distance)
            largest = SpreadQuarters(row, quarter);

        var step = (largest.Greatest() / levels) + RoundedLayer.Tiny;
        var inverse = T.Repeat(1 / step);
        var rounder = T.Repeat(LaneMath<T>.Rounder + RoundedLayer.Zero);
        for (var at = row; at < row + quarter; at += T.Count, bytes += T.Count)
        {
            // Each rounded value has its byte in the lowest bits, and zeros in the next fourteen.
            var first = T.MultiplyAdd(T.Load(at), inverse, rounder);
            var second = T.MultiplyAdd(T.Load(at + quarter), inverse, rounder);
            var third = T.MultiplyAdd(T.Load(at + (2 * quarter)), inverse, rounder);
            var fourth = T.MultiplyAdd(T.Load(at + (3 * quarter)), inverse, rounder);
            var lower = T.AddIntegers(first, second << 8) & LaneMath<T>.RepeatBits(ushort.MaxValue);
            T.AddIntegers(lower, T.AddIntegers(third, fourth << 8) << 16).Store(bytes);
        }

        return step;
    }

    /// <summary>Applies the signs, and the first three stages of the Walsh-Hadamard transform.</summary>
    /// <returns>The largest magnitudes afterwards, as do the other stages.</returns>
    [MethodImpl(MethodImplOptions.AggressiveOptimization)]
    private static T SpreadEights(float* row, float* signs, nint width, nint distance)
    {
        var largest = T.Repeat(0);
        for (nint start = 0; start < width; start += 8 * distance)
        {
            for (var at = start; at < start + distance; at += T.Count)
            {
                var lower = row + at;
                var upper = lower + (4 * distance);
                SpreadSigned(lower, signs + at, distance, out var a, out var b, out var c, out var d);
                SpreadSigned(upper, signs + at + (4 * distance), distance, out var e, out var f, out var g, out var h);
                var ofFirst = T.Max(Mix(a, e, lower, upper), Mix(b, f, lower + distance, upper + distance));
                lower += 2 * distance;
                upper += 2 * distance;
                var ofLast = T.Max(Mix(c, g, lower, upper), Mix(d, h, lower + distance, upper + distance));
                largest = T.Max(largest, T.Max(ofFirst, ofLast));
            }
        }

        return largest;
    }

    /// <summary>Takes four signed vectors through two stages.</summary>
    [MethodImpl(MethodImplOptions.AggressiveInlining)]
    private static void SpreadSigned(float* values, float* signs, nint distance, out T a, out T b, out T c, out T d)
    {
        var first = T.Load(values) * T.Load(signs);
        var second = T.Load(values + distance) * T.Load(signs + distance);
        var third = T.Load(values + (2 * distance)) * T.Load(signs + (2 * distance));
        var fourth = T.Load(values + (3 * distance)) * T.Load(signs + (3 * distance));
        a = first + second + (third + fourth);
        b = first - second + (third - fourth);
        c = first + second - (third + fourth);
        d = first - second - (third - fourth);
    }

    /// <summary>The last stage for groups of 16.</summary>
    [MethodImpl(MethodImplOptions.AggressiveOptimization)]
    private static T SpreadHalves(float* row, nint half)
    {
        var largest = T.Repeat(0);
        for (var at = row; at < row + half; at += T.Count)
            largest = T.Max(largest, Mix(T.Load(at), T.Load(at + half), at, at + half));
        return largest;
    }

    /// <summary>The last two stages for groups of 32.</summary>
    [MethodImpl(MethodImplOptions.AggressiveOptimization)]
    private static T SpreadQuarters(float* row, nint quarter)
    {
        var largest = T.Repeat(0);
        for (var lower = row; lower < row + quarter; lower += T.Count)
        {
            var upper = lower + (2 * quarter);
            var first = T.Load(lower);
            var second = T.Load(lower + quarter);
            var third = T.Load(upper);
            var fourth = T.Load(upper + quarter);
            var ofSums = Mix(first + second, third + fourth, lower, upper);
            var ofDifferences = Mix(first - second, third - fourth, lower + quarter, upper + quarter);
            largest = T.Max(largest, T.Max(ofSums, ofDifferences));
        }

        return largest;
    }

    /// <summary>Stores a + b and a - b.</summary>
    /// <returns>The larger of their magnitudes, which is |a| + |b|.</returns>
    [MethodImpl(MethodImplOptions.AggressiveInlining)]
    private static T Mix(T a, T b, float* sum, float* difference)
    {
        (a + b).Store(sum);
        (a - b).Store(difference);
        return LaneMath<T>.Abs(a) + LaneMath<T>.Abs(b);
    }
}
