using System.Runtime.CompilerServices;

namespace Lamella.Pathology;

/// <summary>
/// The steps between two products, each on one token, which stays in the nearest cache from the first product's sums to the bytes of the
/// next. All rows are padded to whole vectors.
/// </summary>
internal static unsafe class TokenSteps<T>
    where T : struct, ILanes<T>
{
    /// <summary>Gets a layer's outputs from its integer sums.</summary>
    /// <param name="step">The step of the token.</param>
    [MethodImpl(MethodImplOptions.AggressiveInlining)]
    public static T Scale(float* sums, float* steps, float* bias, nint at, T step) =>
        T.MultiplyAdd(T.Load(sums + at).ToFloats() * T.Load(steps + at), step, T.Load(bias + at));

    /// <summary>Adds a layer's outputs to a token.</summary>
    [MethodImpl(MethodImplOptions.AggressiveOptimization)]
    public static void Add(RoundedLayer layer, float* sums, float step, float* token)
    {
        var steps = layer.Steps;
        var bias = layer.Bias;
        for (nint at = 0, end = layer.Outputs; at < end; at += T.Count)
            (T.Load(token + at) + Scale(sums, steps, bias, at, T.Repeat(step))).Store(token + at);
    }

    /// <summary>Normalises a token into a row.</summary>
    [MethodImpl(MethodImplOptions.AggressiveOptimization)]
    public static void Normalise(PaddedNorm norm, RoundedLayer next, float* token, float* row)
    {
        var end = next.Inputs;
        var sum = T.Repeat(0);
        for (nint at = 0; at < end; at += T.Count)
            sum += T.Load(token + at);

        // The signs leave out the padding.
        var signs = next.Signs;
        var mean = T.Repeat(sum.Sum() / norm.Width);
        var squares = T.Repeat(0);
        for (nint at = 0; at < end; at += T.Count)
        {
            var centred = (T.Load(token + at) - mean) * T.Load(signs + at);
            squares = T.MultiplyAdd(centred, centred, squares);
        }

        var factors = norm.Factors;
        var shifts = norm.Shifts;
        var inverse = T.Repeat(1 / MathF.Sqrt((squares.Sum() / norm.Width) + norm.Epsilon));
        for (nint at = 0; at < end; at += T.Count)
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
            for (nint at = 0; at < width; at += T.Count)
                LaneMath<T>.Gelu(Scale(sums, steps, bias, at, ofToken)).Store(row + at);
            return;
        }

        for (nint at = 0; at < width; at += T.Count)
            (LaneMath<T>.Silu(Scale(sums, steps, bias, at, ofToken)) * Scale(sums, steps, bias, width + at, ofToken)).Store(row + at);
    }
}
