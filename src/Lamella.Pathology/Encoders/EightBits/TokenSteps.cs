using System.Runtime.CompilerServices;

namespace Lamella.Pathology;

/// <summary>
/// The steps between two products, each on one token, which stays in the nearest cache from the first product's sums to the bytes of the
/// next. All rows are padded to whole vectors.
/// </summary>
internal static unsafe class TokenSteps<T>
    where T : struct, ILanes<T>
{
    private const float Levels = 127;

    /// <summary>Gets a layer's outputs from its integer sums.</summary>
    /// <param name="step">The step of the token.</param>
    [MethodImpl(MethodImplOptions.AggressiveInlining)]
    public static T Scale(float* sums, float* steps, float* bias, int at, T step) =>
        T.MultiplyAdd(T.Load(sums + at).ToFloats() * T.Load(steps + at), step, T.Load(bias + at));

    /// <summary>Adds a layer's outputs to a token.</summary>
    [MethodImpl(MethodImplOptions.AggressiveOptimization)]
    public static void Add(RoundedLayer layer, float* sums, float step, float* token)
    {
        var steps = layer.Steps;
        var bias = layer.Bias;
        for (int at = 0, end = layer.Outputs; at < end; at += T.Count)
            (T.Load(token + at) + Scale(sums, steps, bias, at, T.Repeat(step))).Store(token + at);
    }

    /// <summary>Normalises a token into a row.</summary>
    [MethodImpl(MethodImplOptions.AggressiveOptimization)]
    public static void Normalise(PaddedNorm norm, RoundedLayer next, float* token, float* row)
    {
        var end = next.Inputs;
        var sum = T.Repeat(0);
        for (var at = 0; at < end; at += T.Count)
            sum += T.Load(token + at);

        // The signs leave out the padding.
        var signs = next.Signs;
        var mean = T.Repeat(LaneMath<T>.Sum(sum) / norm.Width);
        var squares = T.Repeat(0);
        for (var at = 0; at < end; at += T.Count)
        {
            var centred = (T.Load(token + at) - mean) * T.Load(signs + at);
            squares = T.MultiplyAdd(centred, centred, squares);
        }

        var factors = norm.Factors;
        var shifts = norm.Shifts;
        var inverse = T.Repeat(1 / MathF.Sqrt((LaneMath<T>.Sum(squares) / norm.Width) + norm.Epsilon));
        for (var at = 0; at < end; at += T.Count)
            T.MultiplyAdd((T.Load(token + at) - mean) * inverse, T.Load(factors + at), T.Load(shifts + at)).Store(row + at);
    }

    /// <summary>Activates a hidden layer's outputs into a row. With SwiGLU, its first part gates the second.</summary>
    [MethodImpl(MethodImplOptions.AggressiveOptimization)]
    public static void Activate(RoundedLayer hidden, float* sums, float step, float* row)
    {
        var steps = hidden.Steps;
        var bias = hidden.Bias;
        var width = hidden.PartWidth;
        var ofToken = T.Repeat(step);
        if (hidden.Outputs == width)
        {
            for (var at = 0; at < width; at += T.Count)
                LaneMath<T>.Gelu(Scale(sums, steps, bias, at, ofToken)).Store(row + at);
            return;
        }

        for (var at = 0; at < width; at += T.Count)
            (LaneMath<T>.Silu(Scale(sums, steps, bias, at, ofToken)) * Scale(sums, steps, bias, width + at, ofToken)).Store(row + at);
    }

    /// <summary>Spreads a row's channels (<see cref="ChannelSpread"/>), and rounds it to the bytes of a layer's input.</summary>
    /// <returns>The step of the token.</returns>
    [MethodImpl(MethodImplOptions.AggressiveOptimization)]
    public static float Round(RoundedLayer next, float* row, float* bytes)
    {
        var quarter = next.Inputs / 4;
        SpreadSigned(row, next.Signs, next.Inputs, next.Distance);
        for (var distance = 2 * next.Distance; distance < quarter; distance *= 2)
            Spread(row, next.Inputs, distance);

        var step = (SpreadQuarters(row, quarter) / Levels) + RoundedLayer.Tiny;
        var inverse = T.Repeat(1 / step);
        var rounder = T.Repeat(LaneMath<T>.Rounder + RoundedLayer.Zero);
        for (var at = 0; at < quarter; at += T.Count)
        {
            // Each rounded value has its byte in the lowest bits, and zeros in the next fourteen.
            var first = T.MultiplyAdd(T.Load(row + at), inverse, rounder);
            var second = T.MultiplyAdd(T.Load(row + quarter + at), inverse, rounder);
            var third = T.MultiplyAdd(T.Load(row + (2 * quarter) + at), inverse, rounder);
            var fourth = T.MultiplyAdd(T.Load(row + (3 * quarter) + at), inverse, rounder);
            var lower = T.AddIntegers(first, second << 8) & LaneMath<T>.RepeatBits(ushort.MaxValue);
            T.AddIntegers(lower, T.AddIntegers(third, fourth << 8) << 16).Store(bytes + at);
        }

        return step;
    }

    /// <summary>The first stage of the Walsh-Hadamard transform, which also applies the signs.</summary>
    [MethodImpl(MethodImplOptions.AggressiveOptimization)]
    private static void SpreadSigned(float* row, float* signs, int width, int distance)
    {
        for (var start = 0; start < width; start += 2 * distance)
        {
            for (var at = start; at < start + distance; at += T.Count)
            {
                var first = T.Load(row + at) * T.Load(signs + at);
                var second = T.Load(row + at + distance) * T.Load(signs + at + distance);
                (first + second).Store(row + at);
                (first - second).Store(row + at + distance);
            }
        }
    }

    [MethodImpl(MethodImplOptions.AggressiveOptimization)]
    private static void Spread(float* row, int width, int distance)
    {
        for (var start = row; start < row + width; start += 2 * distance)
        {
            for (var at = start; at < start + distance; at += T.Count)
            {
                var first = T.Load(at);
                var second = T.Load(at + distance);
                (first + second).Store(at);
                (first - second).Store(at + distance);
            }
        }
    }

    /// <summary>The last two stages.</summary>
    /// <returns>The largest magnitude afterwards.</returns>
    [MethodImpl(MethodImplOptions.AggressiveOptimization)]
    private static float SpreadQuarters(float* row, int quarter)
    {
        var largest = T.Repeat(0);
        for (var at = row; at < row + quarter; at += T.Count)
        {
            var first = T.Load(at) + T.Load(at + quarter);
            var second = T.Load(at) - T.Load(at + quarter);
            var third = T.Load(at + (2 * quarter)) + T.Load(at + (3 * quarter));
            var fourth = T.Load(at + (2 * quarter)) - T.Load(at + (3 * quarter));
            (first + third).Store(at);
            (second + fourth).Store(at + quarter);
            (first - third).Store(at + (2 * quarter));
            (second - fourth).Store(at + (3 * quarter));

            // The larger of |a + b| and |a - b| is |a| + |b|.
            var ofEven = LaneMath<T>.Abs(first) + LaneMath<T>.Abs(third);
            var ofOdd = LaneMath<T>.Abs(second) + LaneMath<T>.Abs(fourth);
            largest = T.Max(largest, T.Max(ofEven, ofOdd));
        }

        return LaneMath<T>.Greatest(largest);
    }
}
