using System.Numerics.Tensors;

namespace Lamella.Pathology;

/// <summary>
/// Resizes a vision transformer's position embeddings to another number of patches, as PyTorch's bicubic interpolation does.
/// </summary>
internal static class PositionTable
{
    /// <param name="table">[from, from, width].</param>
    /// <param name="smooths">PyTorch's <c>antialias</c>.</param>
    /// <returns>[to, to, width].</returns>
    public static float[] Resize(float[] table, int from, int to, bool smooths)
    {
        if (from == to)
            return table;
        var (width, weights) = (table.Length / (from * from), Enumerable.Range(0, to).Select(i => WeightsOf(i, from, to, smooths))
            .ToList());
        var resized = new float[to * to * width];
        var sum = new double[width];
        for (var place = 0; place < to * to; place++)
        {
            Array.Clear(sum);
            foreach (var (row, down) in weights[place / to])
            {
                foreach (var (column, across) in weights[place % to])
                {
                    for (var i = 0; i < width; i++)
                        sum[i] += down * across * table[(((row * from) + column) * width) + i];
                }
            }

            TensorPrimitives.ConvertTruncating<double, float>(sum, resized.AsSpan(place * width, width));
        }

        return resized;
    }

    /// <summary>Plain interpolation repeats the edge. Smoothing widens the kernel, and leaves out what lies beyond the edge.</summary>
    private static List<(int At, double Weight)> WeightsOf(int index, int from, int to, bool smooths)
    {
        var (centre, stretch) = (((index + 0.5) * from / to) - 0.5, smooths ? Math.Max(1, (double)from / to) : 1);
        var taps = Enumerable.Range((int)Math.Floor(centre - (2 * stretch)), (int)(4 * stretch) + 2)
            .Where(at => !smooths || (at >= 0 && at < from))
            .Select(at => (At: Math.Clamp(at, 0, from - 1), Weight: Cubic(Math.Abs(at - centre) / stretch, smooths ? -0.5 : -0.75)))
            .ToList();
        var total = taps.Sum(tap => tap.Weight);
        return [.. taps.Where(tap => tap.Weight != 0).Select(tap => (tap.At, tap.Weight / total))];
    }

    /// <summary>The cubic kernel of Keys (1981).</summary>
    private static double Cubic(double x, double a) => x <= 1 ? ((((a + 2) * x) - (a + 3)) * x * x) + 1 : x < 2
        ? a * (x - 1) * (x - 2) * (x - 2) : 0;
}
