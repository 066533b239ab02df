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
    private const int HeldBits = 6, AcrossShift = 14 + HeldBits;
    private short[] columns = [];

    private static Vector128<byte> RgbOfBgrx => Vector128.Create((byte)2, 1, 0, 6, 5, 4, 10, 9, 8, 14, 13, 12, 0, 0, 0, 0);

    /// <summary>Resamples.</summary>
    /// <param name="bgrx">Pixels, 4 bytes each: blue, green, red, unused.</param>
    /// <param name="width">Pixels per row of <paramref name="bgrx"/>.</param>
    /// <param name="across">Weights of columns.</param>
    /// <param name="down">Weights of rows.</param>
    /// <param name="rgb">Receives across.count * down.count * 3 bytes.</param>
    [MethodImpl(MethodImplOptions.AggressiveOptimization)]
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
            if (pairs.IsHalving && across.Pairs.IsHalving)
            {
                var corner = bgrx[((pairs.First[row] * stride) + (across.Pairs.First[0] * 4))..];
                Halve(corner, corner[stride..], target);
                continue;
            }

            Down(bgrx[(pairs.First[row] * stride)..], stride, pairs.Values.AsSpan(row * pairs.Count, pairs.Count).TrimEnd(0));
            Across(across.Quads, target);
        }
    }

    [MethodImpl(MethodImplOptions.AggressiveOptimization)]
    private static void Copy(ReadOnlySpan<byte> bgrx, Span<byte> rgb)
    {
        var (from, to) = (0, 0);
        // Four pixels at a time; each store writes four bytes beyond its pixels, which the next one overwrites.
        for (; to + Vector128<byte>.Count <= rgb.Length; from += 16, to += 12)
            Vector128.Shuffle(Vector128.Create(bgrx[from..]), RgbOfBgrx).CopyTo(rgb[to..]);
        for (; to < rgb.Length; from += 4, to += 3)
            (rgb[to], rgb[to + 1], rgb[to + 2]) = (bgrx[from + 2], bgrx[from + 1], bgrx[from]);
    }

    /// <summary>Takes the rounded means of 2 x 2 pixels, which is what the weights give for a step of exactly two.</summary>
    [MethodImpl(MethodImplOptions.AggressiveOptimization)]
    private static void Halve(ReadOnlySpan<byte> above, ReadOnlySpan<byte> below, Span<byte> rgb)
    {
        ref var firstAbove = ref MemoryMarshal.GetReference(above[..(rgb.Length / 3 * 8)]);
        ref var firstBelow = ref MemoryMarshal.GetReference(below[..(rgb.Length / 3 * 8)]);
        var lowBytes = Vector256.Create((ushort)0xFF);
        var half = Vector256.Create((ushort)2);
        var from = 0;
        var to = 0;

        // Four output pixels at a time; the next store overwrites the last four bytes.
        for (; to + Vector128<byte>.Count <= rgb.Length; from += 32, to += 12)
        {
            var upper = Vector256.LoadUnsafe(ref firstAbove, (uint)from).AsUInt16();
            var lower = Vector256.LoadUnsafe(ref firstBelow, (uint)from).AsUInt16();
            var blueAndRed = (AddNeighbours((upper & lowBytes) + (lower & lowBytes)) + half) >>> 2;
            var green = (AddNeighbours((upper >>> 8) + (lower >>> 8)) + half) >>> 2;

            // The means are in every second pixel, so those of the upper half can go between those of the lower.
            var means = (blueAndRed | (green << 8)).AsUInt64();
            var pixels = ((means.GetLower() & Vector128.Create(0xFFFFFFFFUL)) | (means.GetUpper() << 32)).AsByte();
            var ordered = Vector128.Shuffle(pixels, Vector128.Create((byte)2, 1, 0, 10, 9, 8, 6, 5, 4, 14, 13, 12, 0, 0, 0, 0));
            ordered.StoreUnsafe(ref MemoryMarshal.GetReference(rgb), (uint)to);
        }

        for (; to < rgb.Length; from += 8, to += 3)
        {
            for (var channel = 0; channel < 3; channel++)
            {
                var at = from + 2 - channel;
                rgb[to + channel] = (byte)((above[at] + above[at + 4] + below[at] + below[at + 4] + 2) >> 2);
            }
        }
    }

    /// <summary>Adds every second pixel to the one before it.</summary>
    [MethodImpl(MethodImplOptions.AggressiveInlining)]
    private static Vector256<ushort> AddNeighbours(Vector256<ushort> pixels) => pixels + (pixels.AsUInt64() >>> 32).AsUInt16();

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
        var lowBytes = Vector256.Create(0x00FF00FF);
        var at = 0;
        for (; at + 32 <= stride; at += 32)
        {
            var blue = Vector256.Create(Half);
            var green = blue;
            var red = blue;
            for (int pair = 0, row = 0; pair < pairs.Length; pair++, row += 2 * stride)
            {
                // Each number is a pixel. Each channel goes beside that of the pixel below.
                var upper = Vector256.LoadUnsafe(ref first, (uint)(row + at)).AsInt32();
                var lower = Vector256.LoadUnsafe(ref first, (uint)(Math.Min(row + stride, lastRow) + at)).AsInt32();
                var bluesAndGreens = (upper & lowHalves) | (lower << 16);
                var reds = (upper >>> 16) | Vector256.AndNot(lower, lowHalves);
                var weights = Vector256.Create(pairs[pair]);
                blue += WeightPairs.Multiply(bluesAndGreens & lowBytes, weights);
                green += WeightPairs.Multiply((bluesAndGreens.AsUInt16() >>> 8).AsInt32(), weights);
                red += WeightPairs.Multiply(reds & lowBytes, weights);
            }

            var blueAndGreen = ((blue >> Shift) & lowHalves) | ((green >> Shift) << 16);
            Vector256.ZipLower(blueAndGreen, red >> Shift).AsInt16().StoreUnsafe(ref into, (nuint)at);
            Vector256.ZipUpper(blueAndGreen, red >> Shift).AsInt16().StoreUnsafe(ref into, (nuint)at + 16);
        }

        for (; at < stride; at++)
        {
            var sum = Half;
            for (int pair = 0, row = 0; pair < pairs.Length; pair++, row += 2 * stride)
                sum += (rows[row + at] * (short)pairs[pair]) + (rows[Math.Min(row + stride, lastRow) + at] * (pairs[pair] >> 16));
            columns[at] = (short)(sum >> Shift);
        }
    }

    /// <summary>Sums along the row that <see cref="Down"/> has left, four output pixels at a time.</summary>
    [MethodImpl(MethodImplOptions.AggressiveOptimization)]
    private void Across(WeightQuads across, Span<byte> rgb)
    {
        ref var channels = ref MemoryMarshal.GetArrayDataReference(columns);
        var half = Vector256.Create(1 << (AcrossShift - 1));
        var weights = across.Values;
        var count = across.Count;
        var next = 0;
        foreach (var (first, second, third, fourth) in across.Starts)
        {
            var even = half;
            var odd = half;
            for (var at = 0; at < 8 * count; at += 8, next += 2)
            {
                even += WeightPairs.Multiply(LoadNeighbours(ref channels, first + at, third + at), weights[next]);
                odd += WeightPairs.Multiply(LoadNeighbours(ref channels, second + at, fourth + at), weights[next + 1]);
            }

            // Each number gets one channel of all four pixels.
            var merged = ToLevels(even) | (ToLevels(odd) << 8);
            var planes = (merged.GetLower() | (merged.GetUpper() << 16)).AsByte();
            var pixels = Vector128.Shuffle(planes, Vector128.Create((byte)0, 4, 8, 1, 5, 9, 2, 6, 10, 3, 7, 11, 0, 0, 0, 0));
            rgb = ByteShuffles.Append(pixels, 12, rgb);
        }
    }

    /// <summary>Loads two pixels into each half. Each channel of a pixel goes beside that of its neighbour, red first.</summary>
    [MethodImpl(MethodImplOptions.AggressiveInlining)]
    private static Vector256<int> LoadNeighbours(ref short channels, int lowerAt, int upperAt)
    {
        var order = Vector128.Create((byte)4, 5, 12, 13, 2, 3, 10, 11, 0, 1, 8, 9, 6, 7, 14, 15);
        var lower = Vector128.LoadUnsafe(ref channels, (uint)lowerAt).AsByte();
        var upper = Vector128.LoadUnsafe(ref channels, (uint)upperAt).AsByte();
        return ByteShuffles.ShuffleBoth(lower, upper, Vector256.Create(order)).AsInt32();
    }

    [MethodImpl(MethodImplOptions.AggressiveInlining)]
    private static Vector256<int> ToLevels(Vector256<int> sums) =>
        Vector256.Min(Vector256.Max(sums >> AcrossShift, Vector256<int>.Zero), Vector256.Create(255));
}
