using System.Buffers.Binary;
using System.Numerics;
using System.Runtime.InteropServices;

namespace Lamella.Federation;

/// <summary>
/// Writes values as a masked file: 8 bytes each, little-endian, plus or minus AES-256 in counter mode for each other site. Each block
/// begins with the number 1, by which the sum shows whether all masks have cancelled.
/// </summary>
/// <remarks>
/// A value is round(value * 2^27), added modulo 2^64. One of 2^28 or more is refused, so 128 hospitals cannot wrap. A block has
/// 65,536 words, and the counters are big-endian from 0.
/// </remarks>
internal sealed class MaskedWriter : IDisposable
{
    /// <summary>Words of a block, the leading 1 included.</summary>
    internal const int BlockWords = 1 << 16;

    /// <summary>Words that are masked at a time: they stay in the processor's cache while every mask is added.</summary>
    private const int PieceWords = 1 << 13;

    private readonly Stream target;
    private readonly (ICryptoTransform Cipher, bool Adds)[] masks;
    private readonly ulong[] words;
    private readonly byte[] counters, stream;
    private readonly long total;
    private long written;
    private int filled;

    internal MaskedWriter(Stream target, long count, (ICryptoTransform Cipher, bool Adds)[] masks)
    {
        (this.target, this.masks, total) = (target, masks, GetLength(count) / sizeof(ulong));
        var length = (int)Math.Min(PieceWords, total + (total % 2));
        (words, counters, stream) = (new ulong[length], new byte[length * sizeof(ulong)], new byte[length * sizeof(ulong)]);
    }

    /// <summary>Gets the length of a masked file with so many values, in bytes.</summary>
    public static long GetLength(long count) => (count + ((count + BlockWords - 2) / (BlockWords - 1))) * sizeof(ulong);

    /// <summary>Writes the next values, each multiplied by a factor. The file is complete after the last value.</summary>
    /// <exception cref="LamellaException">A value cannot be encoded.</exception>
    public void Write<T>(ReadOnlySpan<T> values, double factor = 1)
        where T : IFloatingPoint<T>
    {
        while (!values.IsEmpty)
        {
            if (filled == 0 && written % BlockWords == 0)
                words[filled++] = 1;
            var room = words.AsSpan(filled, Math.Min(values.Length, words.Length - filled));
            for (var i = 0; i < room.Length; i++)
                room[i] = FixedPoint.Encode(double.CreateTruncating(values[i]) * factor);
            values = values[room.Length..];
            filled += room.Length;
            if (filled == words.Length || written + filled == total)
                WritePiece();
        }
    }

    public void Dispose()
    {
        foreach (var (cipher, _) in masks)
            cipher.Dispose();
    }

    /// <summary>Adds or subtracts words modulo 2^64.</summary>
    internal static void Add(Span<ulong> sum, ReadOnlySpan<ulong> values, bool adds = true)
    {
        var sums = MemoryMarshal.Cast<ulong, Vector<ulong>>(sum);
        var added = MemoryMarshal.Cast<ulong, Vector<ulong>>(values);
        for (var i = 0; i < sums.Length; i++)
            sums[i] = adds ? sums[i] + added[i] : sums[i] - added[i];
        for (var i = sums.Length * Vector<ulong>.Count; i < sum.Length; i++)
            sum[i] = adds ? sum[i] + values[i] : sum[i] - values[i];
    }

    private void WritePiece()
    {
        for (var i = 1; i < words.Length; i += 2)
            BinaryPrimitives.WriteInt64BigEndian(counters.AsSpan(i * sizeof(ulong)), (written + i) / 2);
        foreach (var (cipher, adds) in masks)
        {
            cipher.TransformBlock(counters, 0, counters.Length, stream, 0);
            Add(words.AsSpan(0, filled), MemoryMarshal.Cast<byte, ulong>(stream), adds);
        }

        target.Write(MemoryMarshal.AsBytes(words.AsSpan(0, filled)));
        (written, filled) = (written + filled, 0);
    }
}
