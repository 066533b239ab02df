using System.Numerics;

namespace Lamella.Federation;

/// <summary>
/// Adds weighted vectors: float32 in, float64 sums, and never a fused multiply-add, so that the bytes are the same on any x64 processor and
/// with hardware intrinsics off.
/// </summary>
/// <remarks>
/// Floating-point sums depend on their order, so updates are added by site id. Sites send changes instead of weights, which would
/// lose more to rounding. FedProx with mu 0 then equals FedAvg to the bit.
/// </remarks>
internal static class WeightedSum
{
    /// <summary>Computes sum[i] += weight * values[i].</summary>
    /// <param name="sum">Running sums [n].</param>
    /// <param name="values">A site's values [n].</param>
    public static void Add(Span<double> sum, ReadOnlySpan<float> values, double weight)
    {
        if (sum.Length != values.Length)
            throw new ArgumentException($"{values.Length} values do not fit {sum.Length} sums.", nameof(values));
        var i = 0;
        if (Vector.IsHardwareAccelerated)
        {
            var w = new Vector<double>(weight);
            var half = Vector<double>.Count;
            for (; i <= values.Length - (2 * half); i += 2 * half)
            {
                Vector.Widen(new Vector<float>(values[i..]), out var low, out var high);
                (new Vector<double>(sum[i..]) + (low * w)).CopyTo(sum[i..]);
                (new Vector<double>(sum[(i + half)..]) + (high * w)).CopyTo(sum[(i + half)..]);
            }
        }

        for (; i < values.Length; i++)
            sum[i] += values[i] * weight;
    }
}
