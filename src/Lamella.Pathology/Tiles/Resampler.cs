using System.Runtime.CompilerServices;
using System.Runtime.InteropServices;
using System.Runtime.Intrinsics;

namespace Lamella.Pathology;

/// <summary>
/// Applies weights down and across a picture of 4 bytes a pixel and hands out RGB. Whole-number arithmetic: the same bytes on every
/// processor. Not for concurrent use.
/// </summary>
internal sealed class Resampler
{
    private const int HeldBits = 6;
    private static readonly Vector128<byte> RgbOfBgrx = Vector128.Create((byte)2, 1, 0, 6, 5, 4, 10, 9, 8, 14, 13, 12, 255, 255, 255, 255);
    private short[] columns = [];

    /// <summary>Resamples.</summary>
    /// <param name="bgrx">Pixels, 4 bytes each: blue, green, red, unused.</param>
    /// <param name="width">Pixels per row of <paramref name="bgrx"/>.</param>
    /// <param name="across">Weights of columns.</param>
    /// <param name="down">Weights of rows.</param>
    /// <param name="rgb">Receives across.count * down.count * 3 bytes.</param>
    public void Run(ReadOnlySpan<byte> bgrx, int width, AxisWeights across, AxisWeights down, Span<byte> rgb)
    {
        int columnsOut = across.First.Length, rowsOut = down.First.Length, stride = width * 4;

        // The last pairs may reach beyond the row, with weights of zero.
        var padded = stride + (4 * (across.Taps + 1));
        if (columns.Length < padded)
            columns = new short[padded];
        for (var row = 0; row < rowsOut; row++)
        {
            var target = rgb.Slice(row * columnsOut * 3, columnsOut * 3);
            if (across.IsCopy && down.IsCopy)
            {
                Copy(bgrx.Slice((down.First[row] * stride) + (across.First[0] * 4), columnsOut * 4), target);
                continue;
            }

            var pairs = down.Pairs;
            Down(bgrx[(pairs.First[row] * stride)..], stride, pairs.Values.AsSpan(row * pairs.Count, pairs.Count).TrimEnd(0));
            Across(across.Pairs, target);
        }
    }

    private static void Copy(ReadOnlySpan<byte> bgrx, Span<byte> rgb)
    {
        var (from, to) = (0, 0);
        // Four pixels at a time; each store writes four bytes beyond its pixels, which the next one overwrites.
        for (; to + Vector128<byte>.Count <= rgb.Length; from += 16, to += 12)
            Vector128.Shuffle(Vector128.Create(bgrx[from..]), RgbOfBgrx).CopyTo(rgb[to..]);
        for (; to < rgb.Length; from += 4, to += 3)
            (rgb[to], rgb[to + 1], rgb[to + 2]) = (bgrx[from + 2], bgrx[from + 1], bgrx[from]);
    }

    /// <summary>One row of weighted sums, held with 6 bits behind the point.</summary>
    [MethodImpl(MethodImplOptions.AggressiveOptimization)]
    private void Down(ReadOnlySpan<byte> rows, int stride, ReadOnlySpan<int> pairs)
    {
        const int Shift = 14 - HeldBits;
        const int Half = 1 << (Shift - 1);

        // If the last weight is zero, its row may not exist. Any other row does in its place.
        var lastRow = ((2 * pairs.Length) - (pairs[^1] >> 16 == 0 ? 2 : 1)) * stride;
        ref var first = ref MemoryMarshal.GetReference(rows[..(lastRow + stride)]);
        ref var into = ref MemoryMarshal.GetArrayDataReference(columns);
        var lowHalves = Vector256.Create(0xFFFF);
        var at = 0;
        for (; at + 16 <= stride; at += 16)
        {
            var even = Vector256.Create(Half);
            var odd = even;
            for (int pair = 0, row = 0; pair < pairs.Length; pair++, row += 2 * stride)
            {
                var upper = LoadWide(ref first, row + at);
                var lower = LoadWide(ref first, Math.Min(row + stride, lastRow) + at);
                var weights = Vector256.Create(pairs[pair]);
                even += WeightPairs.Multiply((upper & lowHalves) | (lower << 16), weights);
                odd += WeightPairs.Multiply((upper >>> 16) | Vector256.AndNot(lower, lowHalves), weights);
            }

            var sums = ((even >> Shift) & lowHalves) | ((odd >> Shift) << 16);
            sums.AsInt16().StoreUnsafe(ref into, (nuint)at);
        }

        for (; at < stride; at++)
        {
            var sum = Half;
            for (int pair = 0, row = 0; pair < pairs.Length; pair++, row += 2 * stride)
                sum += (rows[row + at] * (short)pairs[pair]) + (rows[Math.Min(row + stride, lastRow) + at] * (pairs[pair] >> 16));
            columns[at] = (short)(sum >> Shift);
        }
    }

    /// <summary>Reads 16 bytes into 16 bits each.</summary>
    [MethodImpl(MethodImplOptions.AggressiveInlining)]
    private static Vector256<int> LoadWide(ref byte first, int at) =>
        Vector256.WidenLower(Vector128.LoadUnsafe(ref first, (nuint)at).ToVector256Unsafe()).AsInt32();

    [MethodImpl(MethodImplOptions.AggressiveOptimization)]
    private void Across(WeightPairs across, Span<byte> rgb)
    {
        const int Shift = 14 + HeldBits;
        ref var channels = ref MemoryMarshal.GetArrayDataReference(columns);
        var half = Vector128.Create(1 << (Shift - 1));
        var white = Vector128.Create(255);
        var firsts = across.First;
        var pairs = across.Values;
        var count = across.Count;
        for (int i = 0, pair = 0; i < firsts.Length; i++)
        {
            var sum = half;
            for (int end = pair + count, at = 4 * firsts[i]; pair < end; pair++, at += 8)
            {
                // Each channel of a pixel goes beside that of its neighbour, red first.
                var neighbours = Vector128.LoadUnsafe(ref channels, (nuint)at).AsByte();
                var paired = Vector128.Shuffle(neighbours, Vector128.Create((byte)4, 5, 12, 13, 2, 3, 10, 11, 0, 1, 8, 9, 6, 7, 14, 15));
                sum += WeightPairs.Multiply(paired.AsInt32(), Vector128.Create(pairs[pair]));
            }

            var levels = Vector128.Min(Vector128.Max(sum >> Shift, Vector128<int>.Zero), white).AsByte();
            var pixel = Vector128.Shuffle(levels, Vector128.Create((byte)0, 4, 8, 12, 0, 0, 0, 0, 0, 0, 0, 0, 0, 0, 0, 0));
            var colour = pixel.AsInt32().ToScalar();
            var target = rgb.Slice(3 * i, 3);
            MemoryMarshal.Write(target, (ushort)colour);
            target[2] = (byte)(colour >> 16);
        }
    }
}
