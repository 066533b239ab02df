using System.Runtime.CompilerServices;
using System.Runtime.InteropServices;
using System.Runtime.Intrinsics;
using System.Runtime.Intrinsics.X86;

namespace Lamella.Pathology;

/// <summary>Reorders bytes with vectors.</summary>
internal static class ByteShuffles
{
    private const int Lanes = 16;

    /// <summary>Reorders each of two vectors by its half of the indices, which are 0 to 15, and joins them.</summary>
    [MethodImpl(MethodImplOptions.AggressiveInlining)]
    public static Vector256<byte> ShuffleBoth(Vector128<byte> lower, Vector128<byte> upper, Vector256<byte> orders) => Avx2.IsSupported
        ? Avx2.Shuffle(Vector256.Create(lower, upper), orders)
        : Vector256.Create(Vector128.Shuffle(lower, orders.GetLower()), Vector128.Shuffle(upper, orders.GetUpper()));

    /// <summary>Writes the first bytes of a vector, and returns the rest of the target, whose beginning may be overwritten too.</summary>
    [MethodImpl(MethodImplOptions.AggressiveInlining)]
    public static Span<byte> Append(Vector128<byte> bytes, int count, Span<byte> target) =>
        bytes.TryCopyTo(target) ? target[count..] : AppendLast(bytes, Math.Min(count, target.Length), target);

    /// <summary>Turns the rows of a matrix into columns.</summary>
    [MethodImpl(MethodImplOptions.AggressiveOptimization)]
    public static void Transpose(ReadOnlySpan<byte> source, int rows, int columns, Span<byte> target)
    {
        if (rows < Lanes || columns < Lanes)
        {
            for (var at = 0; at < rows * columns; at++)
                target[(at % columns * rows) + (at / columns)] = source[at];
            return;
        }

        ref var from = ref MemoryMarshal.GetReference(source[..(rows * columns)]);
        ref var into = ref MemoryMarshal.GetReference(target[..(rows * columns)]);
        Span<byte> square = stackalloc byte[Lanes * Lanes];
        for (var top = 0; top < rows; top += Lanes)
        {
            for (var left = 0; left < columns; left += Lanes)
            {
                // The last squares overlap those before. Interleaving the halves of 16 rows four times transposes them.
                var y = Math.Min(top, rows - Lanes);
                var x = Math.Min(left, columns - Lanes);
                InterleaveTwice(ref Unsafe.Add(ref from, (y * columns) + x), (uint)columns, ref square[0], Lanes);
                InterleaveTwice(ref square[0], Lanes, ref Unsafe.Add(ref into, (x * rows) + y), (uint)rows);
            }
        }
    }

    private static Span<byte> AppendLast(Vector128<byte> bytes, int count, Span<byte> target)
    {
        MemoryMarshal.AsBytes(new Span<Vector128<byte>>(ref bytes))[..count].CopyTo(target);
        return target[count..];
    }

    [MethodImpl(MethodImplOptions.AggressiveInlining)]
    private static void InterleaveTwice(ref byte source, nuint sourceStride, ref byte target, nuint targetStride)
    {
        for (nuint row = 0; row < 4; row++)
        {
            var first = Vector128.LoadUnsafe(ref source, row * sourceStride);
            var second = Vector128.LoadUnsafe(ref source, (row + 4) * sourceStride);
            var third = Vector128.LoadUnsafe(ref source, (row + 8) * sourceStride);
            var fourth = Vector128.LoadUnsafe(ref source, (row + 12) * sourceStride);
            var (evenLeft, evenRight) = Vector128.Zip(first, third);
            var (oddLeft, oddRight) = Vector128.Zip(second, fourth);
            var at = 4 * row * targetStride;
            Vector128.ZipLower(evenLeft, oddLeft).StoreUnsafe(ref target, at);
            Vector128.ZipUpper(evenLeft, oddLeft).StoreUnsafe(ref target, at + targetStride);
            Vector128.ZipLower(evenRight, oddRight).StoreUnsafe(ref target, at + (2 * targetStride));
            Vector128.ZipUpper(evenRight, oddRight).StoreUnsafe(ref target, at + (3 * targetStride));
        }
    }
}
