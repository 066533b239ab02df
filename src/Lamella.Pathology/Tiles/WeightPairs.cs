using System.Runtime.CompilerServices;
using System.Runtime.Intrinsics;
using System.Runtime.Intrinsics.X86;

namespace Lamella.Pathology;

/// <summary>
/// The weights of an axis without the zeros at their ends, packed two to a number. Processors multiply and add such a pair in one step.
/// </summary>
internal sealed class WeightPairs
{
    public WeightPairs(int[] first, int[] weights, int taps)
    {
        var longest = 0;
        for (var output = 0; output < first.Length; output++)
            longest = Math.Max(longest, weights.AsSpan(output * taps, taps).Trim(0).Length);

        Count = (longest + 1) / 2;
        First = new int[first.Length];
        Values = new int[first.Length * Count];
        for (var output = 0; output < first.Length; output++)
        {
            var all = weights.AsSpan(output * taps, taps);
            First[output] = first[output] + all.IndexOfAnyExcept(0);

            // Each weight is below two, so it fits into 16 bits.
            var used = all.Trim(0);
            for (var tap = 0; tap < used.Length; tap++)
                Values[(output * Count) + (tap / 2)] |= (ushort)used[tap] << (16 * (tap % 2));
        }

        const int Halves = ((AxisWeights.One / 2) << 16) | (AxisWeights.One / 2);
        IsHalving = Count == 1 && !Values.ContainsAnyExcept(Halves)
            && First.SequenceEqual(First.Select((_, output) => First[0] + (2 * output)));
    }

    /// <summary>Gets whether each output pixel is the mean of the next two input pixels.</summary>
    public bool IsHalving { get; }

    /// <summary>Gets the pairs of each output pixel. Its last weights may be zeros for pixels beyond the input.</summary>
    public int Count { get; }

    /// <summary>Gets the first input pixel of each output pixel.</summary>
    public int[] First { get; }

    /// <summary>Gets the pairs [output pixels, <see cref="Count"/>], with the earlier weight in the lower half.</summary>
    public int[] Values { get; }

    /// <summary>Computes low(a) * low(b) + high(a) * high(b), where each half is a signed number of 16 bits.</summary>
    [MethodImpl(MethodImplOptions.AggressiveInlining)]
    public static Vector128<int> Multiply(Vector128<int> a, Vector128<int> b) => Sse2.IsSupported
        ? Sse2.MultiplyAddAdjacent(a.AsInt16(), b.AsInt16())
        : MultiplyAnywhere(a, b);

    /// <inheritdoc cref="Multiply(Vector128{int}, Vector128{int})"/>
    [MethodImpl(MethodImplOptions.AggressiveInlining)]
    public static Vector256<int> Multiply(Vector256<int> a, Vector256<int> b) => Avx2.IsSupported
        ? Avx2.MultiplyAddAdjacent(a.AsInt16(), b.AsInt16())
        : Vector256.Create(Multiply(a.GetLower(), b.GetLower()), Multiply(a.GetUpper(), b.GetUpper()));

    /// <summary>Adds every two neighbouring numbers.</summary>
    [MethodImpl(MethodImplOptions.AggressiveInlining)]
    public static Vector256<int> Add(Vector256<short> values) => Multiply(values.AsInt32(), Vector256<short>.One.AsInt32());

    /// <summary>Multiplies on a processor without that instruction.</summary>
    [MethodImpl(MethodImplOptions.AggressiveInlining)]
    internal static Vector128<int> MultiplyAnywhere(Vector128<int> a, Vector128<int> b) =>
        (((a << 16) >> 16) * ((b << 16) >> 16)) + ((a >> 16) * (b >> 16));
}
