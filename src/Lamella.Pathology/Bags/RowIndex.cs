using System.Runtime.CompilerServices;
using System.Runtime.InteropServices;
using Microsoft.Win32.SafeHandles;

namespace Lamella.Pathology;

/// <summary>The positions of the rows in an uncompressed bag file. Reads single rows without the HDF5 library.</summary>
/// <param name="header">The file's header.</param>
/// <param name="valueBytes">2 for float16, 4 for float32.</param>
/// <param name="blockRows">Number of rows that are stored together.</param>
/// <param name="blocks">Position of each such block in the file.</param>
/// <param name="written">The time of the file's last change when its rows were found.</param>
internal sealed class RowIndex(BagHeader header, int valueBytes, int blockRows, long[] blocks, DateTime written)
{
    /// <summary>Size of a read that stays in the processor's cache until it is converted.</summary>
    private const int ReadBytes = 128 << 10;

    /// <summary>Largest gap between two rows that costs less to read than another call of the system.</summary>
    private const int MaxGapBytes = 8192;

    private readonly int rowBytes = header.Dimension * valueBytes;

    public BagHeader Header => header;

    /// <summary>Gets or sets how many of the first rows are known to be finite. A race between readers only repeats a check.</summary>
    public int ValidRows { get; set; }

    private int MaxRows => Math.Max(1, ReadBytes / rowBytes);

    /// <summary>Returns true if the file contains exactly these bytes as its first rows.</summary>
    public bool StartsWith(ReadOnlySpan<byte> values)
    {
        using var file = File.OpenHandle(header.Path);
        using var buffer = new Scratch<byte>(MaxRows * rowBytes);
        for (var row = 0; !values.IsEmpty;)
        {
            var count = Math.Min(MaxRows, blockRows - (row % blockRows));
            var stored = buffer.Span[..Math.Min(values.Length, count * rowBytes)];
            if (RandomAccess.Read(file, stored, PositionOf(row)) < stored.Length || !values.StartsWith(stored))
                return false;
            values = values[stored.Length..];
            row += count;
        }

        return true;
    }

    /// <summary>Reads the rows that have not been checked yet, and gets whether all values are finite.</summary>
    public bool Validate()
    {
        var first = ValidRows;
        return first == header.Count || TryOpenAndRead([.. Enumerable.Range(first, header.Count - first)], [], convert: null);
    }

    /// <summary>Reads rows as they are.</summary>
    public bool TryRead(ReadOnlySpan<int> rows, Span<float> destination) => TryRead(rows, destination, CopyRow);

    /// <summary>The conversion that changes nothing.</summary>
    public static void CopyRow(ReadOnlySpan<float> row, Span<float> destination) => row.CopyTo(destination);

    /// <summary>Reads rows; returns false if the file has changed, is unreadable, or has a value that is not finite.</summary>
    /// <param name="rows">At least one number; ascending.</param>
    public bool TryRead(ReadOnlySpan<int> rows, Span<float> destination, RowConversion convert)
    {
        // A pass from the start checks the rows on its way. Before a draw, all are checked, so that an error does not depend on chance.
        var isPass = rows[0] <= ValidRows && rows[^1] - rows[0] == rows.Length - 1;
        return (isPass || Validate()) && TryOpenAndRead(rows, destination, convert);
    }

    /// <param name="convert">Null only checks the rows.</param>
    private bool TryOpenAndRead(ReadOnlySpan<int> rows, Span<float> destination, RowConversion? convert)
    {
        try
        {
            using var file = File.OpenHandle(header.Path);
            return TryRead(file, rows, destination, convert) && File.GetLastWriteTimeUtc(file) == written;
        }
        catch (IOException)
        {
            return false;
        }
    }

    [MethodImpl(MethodImplOptions.AggressiveOptimization)]
    private bool TryRead(SafeFileHandle file, ReadOnlySpan<int> rows, Span<float> destination, RowConversion? convert)
    {
        using var wide = new Scratch<float>(header.Dimension);
        using var buffer = new Scratch<byte>(MaxRows * rowBytes);
        while (!rows.IsEmpty)
        {
            var (start, count) = (PositionOf(rows[0]), 1);
            var end = start + rowBytes;
            while (count < rows.Length && PositionOf(rows[count]) is var next && next - end is >= 0 and <= MaxGapBytes
                && next + rowBytes - start <= buffer.Span.Length)
                (end, count) = (next + rowBytes, count + 1);
            if (RandomAccess.Read(file, buffer.Span[..(int)(end - start)], start) < end - start)
                return false;
            foreach (var row in rows[..count])
            {
                var stored = buffer.Span.Slice((int)(PositionOf(row) - start), rowBytes);
                if (!IsValid(row, stored))
                    return false;
                if (convert is null)
                    continue;
                convert(ToFloats(stored, wide.Span), destination);
                destination = destination[header.Dimension..];
            }

            rows = rows[count..];
        }

        return true;
    }

    private bool IsValid(int row, ReadOnlySpan<byte> stored)
    {
        if (row < ValidRows)
            return true;

        var isFinite = valueBytes == sizeof(float)
            ? BagErrors.AllFinite(MemoryMarshal.Cast<byte, float>(stored))
            : HalfFloats.AreFinite(MemoryMarshal.Cast<byte, Half>(stored));
        if (isFinite)
            ValidRows = row + 1;
        return isFinite;
    }

    private ReadOnlySpan<float> ToFloats(ReadOnlySpan<byte> stored, Span<float> buffer)
    {
        if (valueBytes == sizeof(float))
            return MemoryMarshal.Cast<byte, float>(stored);
        HalfFloats.Widen(MemoryMarshal.Cast<byte, Half>(stored), buffer);
        return buffer;
    }

    [MethodImpl(MethodImplOptions.AggressiveInlining)]
    private long PositionOf(int row)
    {
        var block = blocks.Length == 1 ? 0 : row / blockRows;
        return blocks[block] + ((long)(row - (block * blockRows)) * rowBytes);
    }
}
