using System.Runtime.CompilerServices;
using System.Runtime.InteropServices;
using System.Runtime.Intrinsics;

namespace Lamella.Pathology;

/// <summary>Calculates statistics of a plane with exact integer sums.</summary>
internal sealed class PlaneStatistics
{
    private const int BinBits = 2, Bins = 768;
    private const int Low = -FixedPlane.One / 2;

    /// <summary>Vectors that are added in 32 bits. Magnitudes are below 2^13, so 16 pairs of products stay below 2^31.</summary>
    private const int RunLength = 16;

    private const double Flat = 1e-6;
    private static readonly double[] Levels = [0.05, 0.25, 0.5, 0.75, 0.95];
    private readonly int[] counts = new int[Bins];
    private readonly int[] blocks;
    private readonly short[] row;

    public PlaneStatistics(int side)
    {
        blocks = new int[side / 4 * (side / 4)];
        row = new short[side + FixedPlane.Lanes];
    }

    /// <summary>Calculates mean and standard deviation.</summary>
    public static (double Mean, double Deviation) Moments(FixedPlane plane)
    {
        var n = (double)plane.Side * plane.Side;
        var mean = Sum(plane.Padded) / n;
        return (mean / FixedPlane.One, Spread(mean, Product(plane.Padded, plane.Padded) / n) / FixedPlane.One);
    }

    /// <summary>Calculates Pearson's correlation; 0 if a plane is constant.</summary>
    public static double Correlation(FixedPlane a, FixedPlane b)
    {
        var ((meanA, deviationA), (meanB, deviationB)) = (Moments(a), Moments(b));
        if (deviationA < Flat || deviationB < Flat)
            return 0;
        var product = Product(a.Padded, b.Padded) / ((double)a.Side * a.Side * FixedPlane.One * FixedPlane.One);
        return (product - (meanA * meanB)) / (deviationA * deviationB);
    }

    /// <summary>
    /// Third standardised moment s, bounded to (-1, 1) as s / (1 + |s|), 0 for a flat plane; then the 5, 25, 50, 75 and 95 % quantiles. All
    /// from a histogram with bins of 1/256 over [-.5, 2.5), which what lies outside enters at its nearer end; within a bin a quantile is
    /// interpolated.
    /// </summary>
    [MethodImpl(MethodImplOptions.AggressiveOptimization)]
    public void Distribution(FixedPlane plane, Span<double> into)
    {
        Count(plane);
        var n = (double)plane.Side * plane.Side;
        into[0] = Skewness(n);
        int below = 0, bin = 0;
        for (var level = 0; level < Levels.Length; level++)
        {
            var wanted = Levels[level] * n;
            while (bin < Bins - 1 && below + counts[bin] < wanted)
                below += counts[bin++];
            var within = counts[bin] == 0 ? 0 : (wanted - below) / counts[bin];
            into[level + 1] = ((double)Low / FixedPlane.One) + ((bin + within) * (1 << BinBits) / FixedPlane.One);
        }
    }

    /// <summary>Standard deviations of the means of blocks of 4, 8 and 16 px: structure of that size.</summary>
    public void BlockDeviations(FixedPlane plane, Span<double> into)
    {
        AddFours(plane);
        into[0] = BlockDeviation(plane.Side / 4, 4);
        Pool(plane.Side / 4, plane.Side / 8);
        into[1] = BlockDeviation(plane.Side / 8, 8);
        Pool(plane.Side / 8, plane.Side / 16);
        into[2] = BlockDeviation(plane.Side / 16, 16);
    }

    [MethodImpl(MethodImplOptions.AggressiveOptimization)]
    private static long Sum(ReadOnlySpan<short> values)
    {
        var vectors = MemoryMarshal.Cast<short, Vector256<short>>(values);
        var total = Vector256<long>.Zero;
        for (var start = 0; start < vectors.Length; start += RunLength)
        {
            var sum = Vector256<int>.Zero;
            foreach (var vector in vectors.Slice(start, Math.Min(RunLength, vectors.Length - start)))
                sum += WeightPairs.Add(vector);
            total += Vector256.WidenLower(sum) + Vector256.WidenUpper(sum);
        }

        return Vector256.Sum(total);
    }

    [MethodImpl(MethodImplOptions.AggressiveOptimization)]
    private static long Product(ReadOnlySpan<short> a, ReadOnlySpan<short> b)
    {
        var first = MemoryMarshal.Cast<short, Vector256<int>>(a);
        var second = MemoryMarshal.Cast<short, Vector256<int>>(b);
        var total = Vector256<long>.Zero;
        for (var start = 0; start < first.Length; start += RunLength)
        {
            var sum = Vector256<int>.Zero;
            var end = Math.Min(start + RunLength, first.Length);
            for (var i = start; i < end; i++)
                sum += WeightPairs.Multiply(first[i], second[i]);
            total += Vector256.WidenLower(sum) + Vector256.WidenUpper(sum);
        }

        return Vector256.Sum(total);
    }

    private static double Spread(double mean, double meanSquare) => Math.Sqrt(Math.Max(0, meanSquare - (mean * mean)));

    [MethodImpl(MethodImplOptions.AggressiveOptimization)]
    private void Count(FixedPlane plane)
    {
        var bins = counts.AsSpan(0, Bins);
        bins.Clear();
        for (var y = 0; y < plane.Side; y++)
        {
            for (var x = 0; x < plane.Side; x += FixedPlane.Lanes)
            {
                var values = Vector256.Create(plane.Values, (y * plane.Stride) + x);
                var found = (values - Vector256.Create((short)Low)) >> BinBits;
                Vector256.Clamp(found, Vector256<short>.Zero, Vector256.Create((short)(Bins - 1))).CopyTo(row, x);
            }

            foreach (var bin in row.AsSpan(0, plane.Side))
                bins[bin]++;
        }
    }

    [MethodImpl(MethodImplOptions.AggressiveOptimization)]
    private double Skewness(double n)
    {
        long sum = 0, squares = 0, cubes = 0;
        for (var bin = 0; bin < counts.Length; bin++)
        {
            var first = (long)counts[bin] * bin;
            sum += first;
            squares += first * bin;
            cubes += first * bin * bin;
        }

        var mean = sum / n;
        var deviation = Spread(mean, squares / n);
        if (deviation < Flat)
            return 0;
        var skewness = ((cubes / n) - (3 * mean * (squares / n)) + (2 * mean * mean * mean)) / (deviation * deviation * deviation);
        return skewness / (1 + Math.Abs(skewness));
    }

    [MethodImpl(MethodImplOptions.AggressiveOptimization)]
    private void AddFours(FixedPlane plane)
    {
        var across = plane.Side / 4;
        var values = plane.Values;
        var stride = plane.Stride;
        Span<short> columns = row;
        for (var y = 0; y < across; y++)
        {
            // Four magnitudes below 2^13 fit into 16 bits.
            for (int x = 0, at = 4 * y * stride; x < stride; x += FixedPlane.Lanes, at += FixedPlane.Lanes)
            {
                var upper = Vector256.Create(values, at) + Vector256.Create(values, at + stride);
                var lower = Vector256.Create(values, at + (2 * stride)) + Vector256.Create(values, at + (3 * stride));
                (upper + lower).CopyTo(columns[x..]);
            }

            for (var block = 0; block < across; block++)
            {
                var four = columns.Slice(4 * block, 4);
                blocks[(y * across) + block] = four[0] + four[1] + four[2] + four[3];
            }
        }
    }

    /// <summary>Adds four neighbours into one, in place: what is written was read before.</summary>
    [MethodImpl(MethodImplOptions.AggressiveOptimization)]
    private void Pool(int from, int to)
    {
        for (var y = 0; y < to; y++)
        {
            for (var x = 0; x < to; x++)
            {
                var at = (2 * y * from) + (2 * x);
                blocks[(y * to) + x] = blocks[at] + blocks[at + 1] + blocks[at + from] + blocks[at + from + 1];
            }
        }
    }

    [MethodImpl(MethodImplOptions.AggressiveOptimization)]
    private double BlockDeviation(int across, int block)
    {
        long sum = 0, squares = 0;
        foreach (long value in blocks.AsSpan(0, across * across))
        {
            sum += value;
            squares += value * value;
        }

        var n = (double)across * across;
        return Spread(sum / n, squares / n) / (block * block * FixedPlane.One);
    }
}
