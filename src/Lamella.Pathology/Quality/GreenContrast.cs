using System.Runtime.CompilerServices;
using System.Runtime.Intrinsics;

namespace Lamella.Pathology;

/// <summary>Measures the contrast between neighbouring pixels of a square picture, in the green light that stains absorb most.</summary>
internal static class GreenContrast
{
    // No byte of the source.
    private const byte N = 255;

    /// <summary>Gets the mean squared difference between neighbours, at the picture's resolution and at half of it.</summary>
    /// <param name="green">Receives the green of each pixel.</param>
    /// <param name="half">Receives the sums of 2 x 2 of these.</param>
    public static (double Fine, double Coarse) Measure(ReadOnlySpan<byte> rgb, int side, short[] green, short[] half)
    {
        TakeGreen(rgb, green);
        Halve(green, side, half);

        // Pixels of the half resolution are sums of four, so their squares are 16 times as large.
        return (Contrast(green, side), Contrast(half, side / 2) / 16);
    }

    /// <summary>Copies the green of all pixels, 16 at a time: five, six and five of them are in three vectors of 16 bytes.</summary>
    [MethodImpl(MethodImplOptions.AggressiveOptimization)]
    private static void TakeGreen(ReadOnlySpan<byte> pixels, short[] green)
    {
        var i = 0;
        for (; i <= green.Length - 16; i += 16)
        {
            var from = pixels[(3 * i)..];
            var (a, b, c) = (Vector128.Create(from), Vector128.Create(from[16..]), Vector128.Create(from[32..]));
            var sixteen = Vector128.Shuffle(a, Vector128.Create(1, 4, 7, 10, 13, N, N, N, N, N, N, N, N, N, N, N))
                | Vector128.Shuffle(b, Vector128.Create(N, N, N, N, N, 0, 3, 6, 9, 12, 15, N, N, N, N, N))
                | Vector128.Shuffle(c, Vector128.Create(N, N, N, N, N, N, N, N, N, N, N, 2, 5, 8, 11, 14));
            Vector128.WidenLower(sixteen).AsInt16().CopyTo(green, i);
            Vector128.WidenUpper(sixteen).AsInt16().CopyTo(green, i + 8);
        }

        for (; i < green.Length; i++)
            green[i] = pixels[(3 * i) + 1];
    }

    [MethodImpl(MethodImplOptions.AggressiveOptimization)]
    private static void Halve(short[] green, int side, short[] half)
    {
        for (var y = 0; y < side / 2; y++)
        {
            var (above, below) = (2 * y * side, ((2 * y) + 1) * side);
            var (x, to) = (0, y * (side / 2));
            for (; x <= side - 32; x += 32, to += 16)
            {
                var left = Vector256.Create(green, above + x) + Vector256.Create(green, below + x);
                var right = Vector256.Create(green, above + x + 16) + Vector256.Create(green, below + x + 16);
                Vector256.Narrow(AddPairs(left), AddPairs(right)).CopyTo(half, to);
            }

            for (; x < side - 1; x += 2, to++)
                half[to] = (short)(green[above + x] + green[above + x + 1] + green[below + x] + green[below + x + 1]);
        }
    }

    private static Vector256<int> AddPairs(Vector256<short> values) =>
        (values.AsInt32() & Vector256.Create(0xFFFF)) + (values.AsInt32() >>> 16);

    /// <summary>Calculates the mean squared difference between neighbours.</summary>
    [MethodImpl(MethodImplOptions.AggressiveOptimization)]
    private static double Contrast(ReadOnlySpan<short> plane, int side)
    {
        var sum = 0L;
        for (var y = 0; y < side - 1; y++)
        {
            var row = plane.Slice(y * side, side);
            var below = plane.Slice((y + 1) * side, side);
            var (x, sums) = (0, Vector256<int>.Zero);
            for (; x <= row.Length - 17; x += 16)
            {
                var here = Vector256.Create(row[x..]);
                sums += Squares(Vector256.Create(row[(x + 1)..]) - here) + Squares(Vector256.Create(below[x..]) - here);
            }

            sum += Vector256.Sum(Vector256.WidenLower(sums) + Vector256.WidenUpper(sums));
            for (; x < row.Length - 1; x++)
            {
                int right = row[x + 1] - row[x], down = below[x] - row[x];
                sum += (right * right) + (down * down);
            }
        }

        return sum / ((side - 1.0) * (side - 1));
    }

    private static Vector256<int> Squares(Vector256<short> values)
    {
        var (lower, upper) = Vector256.Widen(values);
        return (lower * lower) + (upper * upper);
    }
}
