using System.Runtime.InteropServices;
using Microsoft.Win32.SafeHandles;

namespace Lamella.Pathology;

/// <summary>The positions of the rows in a validated, uncompressed bag file. Reads single rows without the HDF5 library.</summary>
/// <param name="header">The file's header.</param>
/// <param name="valueBytes">2 for float16, 4 for float32.</param>
/// <param name="blockRows">Number of rows that are stored together.</param>
/// <param name="blocks">Position of each such block in the file.</param>
/// <param name="written">The time of the file's last change when it was validated.</param>
internal sealed class RowIndex(BagHeader header, int valueBytes, int blockRows, long[] blocks, DateTime written)
{
    /// <summary>Size of a read that stays in the processor's cache until it is converted.</summary>
    private const int ReadBytes = 128 << 10;

    /// <summary>Largest gap between two rows that costs less to read than another call of the system.</summary>
    private const int MaxGapBytes = 4096;

    private readonly int rowBytes = header.Dimension * valueBytes;

    public BagHeader Header => header;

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

    /// <summary>Reads rows; returns false if the file has changed or is unreadable.</summary>
    public bool TryRead(ReadOnlySpan<int> rows, Span<float> destination)
    {
        try
        {
            using var file = File.OpenHandle(header.Path);
            return TryRead(file, rows, destination) && File.GetLastWriteTimeUtc(file) == written;
        }
        catch (IOException)
        {
            return false;
        }
    }

    private bool TryRead(SafeFileHandle file, ReadOnlySpan<int> rows, Span<float> destination)
    {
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
                if (valueBytes == sizeof(float))
                    MemoryMarshal.Cast<byte, float>(stored).CopyTo(destination);
                else
                    HalfFloats.Widen(MemoryMarshal.Cast<byte, Half>(stored), destination);
                destination = destination[header.Dimension..];
            }

            rows = rows[count..];
        }

        return true;
    }

    private long PositionOf(int row) => blocks[row / blockRows] + ((long)(row % blockRows) * rowBytes);
}
