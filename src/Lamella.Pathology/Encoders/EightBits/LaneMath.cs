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

    /// <summary>
    /// Gets x times the normal distribution. That is max(x, 0), less a dip which depends on |x| alone. A fitted polynomial with roots at 0
    /// and 4 gives the dip within 0.00013.
    /// </summary>
    [MethodImpl(MethodImplOptions.AggressiveInlining)]
    public static T Gelu(T x)
    {
        var size = T.Min(Abs(x), T.Repeat(4));
        var dip = T.MultiplyAdd(size, T.Repeat(-0.000048533065f), T.Repeat(0.0012431094f));
        dip = T.MultiplyAdd(size, dip, T.Repeat(-0.01025396f));
        dip = T.MultiplyAdd(size, dip, T.Repeat(0.035095918f));
        dip = T.MultiplyAdd(size, dip, T.Repeat(-0.035738311f));
        dip = T.MultiplyAdd(size, dip, T.Repeat(-0.061619264f));
        dip = T.MultiplyAdd(size, dip, T.Repeat(0.1241703f));
        var roots = size * (size - T.Repeat(4));
        return T.MultiplyAdd(roots, dip, T.Max(x, T.Repeat(0)));
    }

    /// <summary>Rounds two vectors after a factor, and joins them as pairs of 16 bits.</summary>
    [MethodImpl(MethodImplOptions.AggressiveInlining)]
    public static T Pair(T lower, T upper, T factor)
    {
        var first = T.MultiplyAdd(lower, factor, T.Repeat(Rounder)) & RepeatBits(ushort.MaxValue);
        return T.AddIntegers(first, T.MultiplyAdd(upper, factor, T.Repeat(Rounder)) << 16);
    }
}
