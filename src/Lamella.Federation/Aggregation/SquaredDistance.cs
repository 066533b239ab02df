using System.Numerics;

namespace Lamella.Federation;

/// <summary>
/// Computes squared lengths in float64 with four running sums by index modulo four, so that the result does not depend on the processor's
/// vector width.
/// </summary>
internal static class SquaredDistance
{
    private const int Lanes = 4;

    /// <summary>Gets the sum of squares of a vector [n].</summary>
    public static double Of(ReadOnlySpan<float> a)
    {
        Span<double> sums = stackalloc double[Lanes];
        var i = 0;
        if (Vector.IsHardwareAccelerated && Vector<double>.Count == Lanes)
        {
            var low = Vector<double>.Zero;
            for (; i <= a.Length - (2 * Lanes); i += 2 * Lanes)
            {
                Vector.Widen(new Vector<float>(a[i..]), out var a0, out var a1);
                low += a0 * a0;
                low += a1 * a1;
            }

            low.CopyTo(sums);
        }

        for (; i < a.Length; i++)
        {
            double d = a[i];
            sums[i % Lanes] += d * d;
        }

        return sums[0] + sums[1] + sums[2] + sums[3];
    }
}
