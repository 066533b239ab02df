using System.Runtime.CompilerServices;

namespace Lamella.Pathology;

/// <summary>Functions of <see cref="ILanes{T}"/>. Their errors are far below those of rounding to 8 bits.</summary>
internal static class LaneMath<T>
    where T : struct, ILanes<T>
{
    public const float Log2OfE = 1.44269504f;

    /// <summary>Adding 1.5 * 2^23 rounds a small float, and leaves the integer in the lowest bits of the sum.</summary>
    public const float Rounder = 12582912;

    /// <summary>Powers of two beyond this would leave the range of floats.</summary>
    private const float MaxExponent = 100;

    [MethodImpl(MethodImplOptions.AggressiveInlining)]
    public static T Abs(T x) => x & RepeatBits(int.MaxValue);

    [MethodImpl(MethodImplOptions.AggressiveInlining)]
    public static T RepeatBits(int bits) => T.Repeat(BitConverter.Int32BitsToSingle(bits));

    /// <summary>Gets 2^x for x up to 100: a polynomial for the fraction, whose exponent then gains the whole part.</summary>
    [MethodImpl(MethodImplOptions.AggressiveInlining)]
    public static T Exp2(T x)
    {
        var bounded = T.Max(x, T.Repeat(-MaxExponent));
        var whole = bounded + T.Repeat(Rounder);
        var fraction = bounded - (whole - T.Repeat(Rounder));
        var power = T.MultiplyAdd(fraction, T.Repeat(0.05517167f), T.Repeat(0.24261113f));
        power = T.MultiplyAdd(fraction, power, T.Repeat(0.69326097f));
        power = T.MultiplyAdd(fraction, power, T.Repeat(0.99992806f));
        return T.AddIntegers(power, whole << 23);
    }

    /// <summary>Gets x / (1 + e^-x).</summary>
    [MethodImpl(MethodImplOptions.AggressiveInlining)]
    public static T Silu(T x) => x / (T.Repeat(1) + Exp2(T.Min(x * T.Repeat(-Log2OfE), T.Repeat(MaxExponent))));

    /// <summary>Gets x times the normal distribution, whose logit is an odd polynomial as far as it matters.</summary>
    [MethodImpl(MethodImplOptions.AggressiveInlining)]
    public static T Gelu(T x)
    {
        var square = T.Min(x * x, T.Repeat(50));
        var slope = T.MultiplyAdd(square, T.Repeat(0.00070303f * Log2OfE), T.Repeat(-0.07401129f * Log2OfE));
        slope = T.MultiplyAdd(square, slope, T.Repeat(-1.59501577f * Log2OfE));
        return x / (T.Repeat(1) + Exp2(T.Min(x * slope, T.Repeat(MaxExponent))));
    }

    /// <summary>Rounds two vectors after a factor, and joins them as pairs of 16 bits.</summary>
    [MethodImpl(MethodImplOptions.AggressiveInlining)]
    public static T Pair(T lower, T upper, T factor)
    {
        var first = T.MultiplyAdd(lower, factor, T.Repeat(Rounder)) & RepeatBits(ushort.MaxValue);
        return T.AddIntegers(first, T.MultiplyAdd(upper, factor, T.Repeat(Rounder)) << 16);
    }

    [MethodImpl(MethodImplOptions.AggressiveInlining)]
    public static float Sum(T x)
    {
        var sum = 0f;
        for (var lane = 0; lane < T.Count; lane++)
            sum += Unsafe.Add(ref Unsafe.As<T, float>(ref x), lane);
        return sum;
    }

    [MethodImpl(MethodImplOptions.AggressiveInlining)]
    public static float Greatest(T x)
    {
        var greatest = float.MinValue;
        for (var lane = 0; lane < T.Count; lane++)
            greatest = float.MaxNative(greatest, Unsafe.Add(ref Unsafe.As<T, float>(ref x), lane));
        return greatest;
    }
}
