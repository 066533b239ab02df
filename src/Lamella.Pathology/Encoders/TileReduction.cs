using System.Runtime.CompilerServices;
using System.Runtime.InteropServices;
using System.Runtime.Intrinsics;

namespace Lamella.Pathology;

/// <summary>
/// Reduces a tile by a whole factor k: each pixel is the rounded mean of k x k pixels. Ignores incomplete squares at the right and lower
/// edge.
/// </summary>
internal sealed class TileReduction
{
    /// <summary>Minimum side of the reduced tile.</summary>
    public const int MinSide = 32;

    private const int MaxFactor = 128, Shift = 40, Lanes = 16;
    private readonly int tileSize;
    private readonly ushort[] column;
    private readonly byte[] means, reduced;
    private readonly ulong reciprocal;

    /// <summary>Creates a reduction to about 1 um/px.</summary>
    /// <param name="tileSize">Side of the tile, at least 32 px.</param>
    /// <param name="micronsPerPixel">um/px of the tile; 0 if unknown, for no reduction.</param>
    public TileReduction(int tileSize, double micronsPerPixel)
    {
        this.tileSize = tileSize;
        Factor = FactorOf(tileSize, micronsPerPixel);
        Side = tileSize / Factor;

        // Vectors may reach beyond a row by their own length, and that of a square.
        column = new ushort[(tileSize * 3) + Lanes + (Factor * 3)];
        means = new byte[column.Length];
        reduced = new byte[Factor == 1 ? 0 : Side * Side * 3];

        // Sums are below 2^23 and squares of k at most 2^14, so multiplying by the rounded-up reciprocal of 40 bits divides exactly.
        reciprocal = ((1UL << Shift) / (ulong)(Factor * Factor)) + ((Factor & (Factor - 1)) == 0 ? 0UL : 1);
    }

    /// <summary>Gets the factor k.</summary>
    public int Factor { get; }

    /// <summary>Gets the side of the reduced tile.</summary>
    public int Side { get; }

    /// <summary>Calculates k = round(1 / um/px), at least 1 and small enough for a side of at least 32 px.</summary>
    public static int FactorOf(int tileSize, double micronsPerPixel)
    {
        var most = Math.Min(MaxFactor, tileSize / MinSide);
        return micronsPerPixel > 0 ? (int)Math.Clamp(Math.Round(1 / micronsPerPixel, MidpointRounding.AwayFromZero), 1, most) : 1;
    }

    /// <summary>Reduces a tile. The result is valid until the next call; for k = 1 it is the tile itself.</summary>
    [MethodImpl(MethodImplOptions.AggressiveOptimization)]
    public ReadOnlySpan<byte> Reduce(ReadOnlySpan<byte> rgb)
    {
        if (Factor == 1)
            return rgb;
        for (var y = 0; y < Side; y++)
        {
            var rows = rgb.Slice(y * Factor * tileSize * 3, Factor * tileSize * 3);
            var into = reduced.AsSpan(y * Side * 3, Side * 3);
            AddRows(rows);
            if (Factor is 2 or 4 or 8 or 16)
                AverageByShift(into);
            else
                Average(into);
        }

        return reduced;
    }

    [MethodImpl(MethodImplOptions.AggressiveOptimization)]
    private void AddRows(ReadOnlySpan<byte> rows)
    {
        Span<ushort> sums = column;
        var rowBytes = tileSize * 3;
        ref var first = ref MemoryMarshal.GetReference(rows);
        for (var next = 0; next < rowBytes; next += Lanes)
        {
            // The last vector overlaps the one before, so that it ends with the row.
            var start = Math.Min(next, rowBytes - Lanes);
            var sum = Vector256<ushort>.Zero;
            for (var at = start; at < rows.Length; at += rowBytes)
                sum += Vector256.WidenLower(Vector128.LoadUnsafe(ref first, (uint)at).ToVector256Unsafe());
            sum.CopyTo(sums.Slice(start, Lanes));
        }
    }

    /// <summary>Averages the square at every pixel of the row, and keeps every k-th. Up to k = 16, the sums fit into 16 bits.</summary>
    [MethodImpl(MethodImplOptions.AggressiveOptimization)]
    private void AverageByShift(Span<byte> into)
    {
        Span<byte> all = means;
        ref var sums = ref MemoryMarshal.GetArrayDataReference(column);
        var step = 3 * Factor;
        var shift = int.Log2(Factor * Factor);
        var half = Vector256.Create((ushort)(Factor * Factor / 2));
        var length = Side * step;
        for (var start = 0; start < length; start += Lanes)
        {
            var sum = half;
            for (var at = start; at < start + step; at += 6)
                sum += Vector256.LoadUnsafe(ref sums, (uint)at) + Vector256.LoadUnsafe(ref sums, (uint)at + 3);
            var mean = sum >>> shift;
            Vector128.Narrow(mean.GetLower(), mean.GetUpper()).CopyTo(all.Slice(start, Lanes));
        }

        // The next pixel overwrites the fourth byte.
        var from = 0;
        for (var to = 0; to < into.Length - 3; from += step, to += 3)
            Unsafe.CopyBlockUnaligned(ref into[to], ref all[from], 4);
        all.Slice(from, 3).CopyTo(into[^3..]);
    }

    [MethodImpl(MethodImplOptions.AggressiveOptimization)]
    private void Average(Span<byte> into)
    {
        var half = (ulong)(Factor * Factor / 2);
        for (int i = 0, at = 0; i < into.Length; i += 3)
        {
            var (r, g, b) = (half, half, half);
            for (var step = 0; step < Factor; step++, at += 3)
            {
                r += column[at];
                g += column[at + 1];
                b += column[at + 2];
            }

            (into[i], into[i + 1], into[i + 2]) = (Divide(r), Divide(g), Divide(b));
        }
    }

    private byte Divide(ulong sum) => (byte)((sum * reciprocal) >> Shift);
}
