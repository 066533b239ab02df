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
            var from = pixels.Slice(3 * i, 48);
            var (a, b, c) = (Vector128.Create(from), Vector128.Create(from[16..]), Vector128.Create(from[32..]));
            var sixteen = Vector128.Shuffle(a, Vector128.Create(1, 4, 7, 10, 13, N, N, N, N, N, N, N, N, N, N, N))
                | Vector128.Shuffle(b, Vector128.Create(N, N, N, N, N, 0, 3, 6, 9, 12, 15, N, N, N, N, N))
                | Vector128.Shuffle(c, Vector128.Create(N, N, N, N, N, N, N, N, N, N, N, 2, 5, 8, 11, 14));
            Vector256.WidenLower(sixteen.ToVector256Unsafe()).AsInt16().CopyTo(green, i);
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
                Vector256.Narrow(WeightPairs.Add(left), WeightPairs.Add(right)).CopyTo(half, to);
            }

            for (; x < side - 1; x += 2, to++)
                half[to] = (short)(green[above + x] + green[above + x + 1] + green[below + x] + green[below + x + 1]);
        }
    }

    /// <summary>Calculates the mean squared difference between neighbours.</summary>
    [MethodImpl(MethodImplOptions.AggressiveOptimization)]
    private static double Contrast(ReadOnlySpan<short> plane, int side)
    {
        const int Lanes = 16;
        var sum = 0L;
        for (var y = 0; y < side - 1; y++)
        {
            var row = plane.Slice(y * side, side);
            var below = plane.Slice((y + 1) * side, side);
            var sums = Vector256<int>.Zero;
            var x = 0;
            for (; x + Lanes < side; x += Lanes)
                sums += SquareSteps(row, below, x, Vector256<short>.AllBitsSet);

            // The last vector overlaps the one before, whose pixels it skips.
            if (x > 0)
            {
                var start = side - 1 - Lanes;
                var isNew = Vector256.GreaterThanOrEqual(Vector256<short>.Indices, Vector256.Create((short)(x - start)));
                sums += SquareSteps(row, below, start, isNew);
                x = side - 1;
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

    /// <summary>Squares the differences to the right and below for 16 pixels, and adds them for every two pixels.</summary>
    [MethodImpl(MethodImplOptions.AggressiveInlining)]
    private static Vector256<int> SquareSteps(ReadOnlySpan<short> row, ReadOnlySpan<short> below, int x, Vector256<short> isCounted)
    {
        var part = row.Slice(x, 17);
        var here = Vector256.Create(part);
        var right = ((Vector256.Create(part[1..]) - here) & isCounted).AsInt32();
        var down = ((Vector256.Create(below.Slice(x, 16)) - here) & isCounted).AsInt32();
        return WeightPairs.Multiply(right, right) + WeightPairs.Multiply(down, down);
    }
}
