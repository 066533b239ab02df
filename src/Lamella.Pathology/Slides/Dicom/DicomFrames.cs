using System.Buffers.Binary;
using Microsoft.Win32.SafeHandles;

namespace Lamella.Pathology;

/// <summary>Finds and reads the frames of a DICOM file: compressed tiles, or plain pixels. Thread-safe.</summary>
internal sealed class DicomFrames : IDisposable
{
    /// <summary>Bytes of a tag and a length before each part of compressed pixels.</summary>
    private const int PartHead = 8;

    private readonly SafeFileHandle file;
    private readonly bool isPlain;

    // Frame i begins at the i-th place and ends before the next.
    private readonly long[] places;

    /// <param name="path">The file.</param>
    /// <param name="count">Number of its frames.</param>
    /// <param name="plainBytes">Bytes of a frame without compression; 0 for compressed ones.</param>
    /// <exception cref="SlideException">The pixels are missing or damaged.</exception>
    public DicomFrames(string path, int count, long plainBytes)
    {
        isPlain = plainBytes > 0;
        file = File.OpenHandle(path, FileMode.Open, FileAccess.Read, FileShare.ReadWrite | FileShare.Delete);
        try
        {
            using var stream = DicomHeader.Open(path);
            var (parser, tables) = (new DicomParser(stream), new DicomDataSet());
            parser.Read(tables, DicomTag.Pixels);
            parser.ReadHead();
            // Before anything is made for so many frames.
            if (count < 1 || count > (stream.Length - stream.Position) / (isPlain ? plainBytes : PartHead))
                throw new EndOfStreamException();
            places = isPlain ? [.. Enumerable.Range(0, count + 1).Select(i => stream.Position + (i * plainBytes))]
                : Find(stream.Position, count, tables.Longs(DicomTag.FrameOffsets));
            if (places[^1] > stream.Length)
                throw new EndOfStreamException();
            if (places[0] < 0 || places.Zip(places.Skip(1)).Any(frame => frame.First > frame.Second))
                throw SlideException.Damaged("its list of tiles is invalid");
        }
        catch (Exception fault)
        {
            file.Dispose();
            if (fault is EndOfStreamException or InvalidDataException)
                throw SlideException.Damaged("tiles are missing at its end", fault);
            throw;
        }
    }

    /// <summary>Reads a frame as it is stored; empty where nothing was scanned.</summary>
    /// <exception cref="SlideException">The frame is damaged.</exception>
    public byte[] Read(int frame)
    {
        var bytes = new byte[places[frame + 1] - places[frame]];
        if (RandomAccess.Read(file, bytes, places[frame]) < bytes.Length)
            throw SlideException.Damaged("a tile is cut off");
        if (isPlain)
            return bytes;

        // A frame can be in several parts, each with a head.
        var (from, to) = (0, 0);
        while (from + PartHead <= bytes.Length && LengthOf(bytes.AsSpan(from)) is { } length && length <= bytes.Length - from - PartHead)
        {
            bytes.AsSpan(from + PartHead, (int)length).CopyTo(bytes.AsSpan(to));
            (from, to) = (from + PartHead + (int)length, to + (int)length);
        }

        return bytes[..to];
    }

    public void Dispose() => file.Dispose();

    /// <summary>
    /// Finds compressed frames. The first part may list where each begins; long files do that in an element before. Otherwise each part is
    /// a frame, unless there are more parts than frames.
    /// </summary>
    private long[] Find(long at, int count, long[] listed)
    {
        var tableBytes = Require(at);
        var first = at + PartHead + tableBytes;
        if (listed.Length != count && tableBytes == count * (long)sizeof(uint))
        {
            var table = new byte[tableBytes];
            RandomAccess.Read(file, table, at + PartHead);
            listed = [.. Enumerable.Range(0, count).Select(i => (long)BinaryPrimitives.ReadUInt32LittleEndian(table.AsSpan(4 * i)))];
        }

        if (listed.Length == count)
            return [.. listed.Select(offset => first + offset), EndOf(first + listed[^1])];
        var places = new long[count + 1];
        places[0] = first;
        for (var i = 0; i < count; i++)
            places[i + 1] = places[i] + PartHead + Require(places[i]);
        return LengthAt(places[^1]) is null ? places : FindByMarks(first, count);
    }

    /// <summary>Finds frames of several parts by the mark with which an image begins. An empty part is an empty frame.</summary>
    private long[] FindByMarks(long part, int count)
    {
        var starts = new List<long>();
        for (; starts.Count <= count && LengthAt(part) is { } length; part += PartHead + (long)length)
        {
            if (starts.Count == 0 || length == 0 || IsImageStart(part + PartHead))
                starts.Add(part);
        }

        return starts.Count == count ? [.. starts, part] : throw SlideException.Damaged("it has another number of tiles than it says");
    }

    /// <summary>Returns true at the mark of JPEG, of JPEG 2000, or of a JP2 file.</summary>
    private bool IsImageStart(long at)
    {
        Span<byte> mark = stackalloc byte[6];
        return mark[..RandomAccess.Read(file, mark, at)] is [0xFF, 0xD8, 0xFF, ..] or [0xFF, 0x4F, 0xFF, 0x51, ..]
            or [0, 0, 0, 0x0C, 0x6A, 0x50];
    }

    /// <summary>Gets where the last frame ends.</summary>
    private long EndOf(long part)
    {
        while (LengthAt(part) is { } length)
            part += PartHead + (long)length;
        return part;
    }

    private uint Require(long part) => LengthAt(part) ?? throw new InvalidDataException();

    private uint? LengthAt(long part)
    {
        Span<byte> head = stackalloc byte[PartHead];
        return RandomAccess.Read(file, head, part) < PartHead ? throw new EndOfStreamException() : LengthOf(head);
    }

    /// <summary>Gets the length of a part; null after the last.</summary>
    private static uint? LengthOf(ReadOnlySpan<byte> head) =>
        head[..4] is [0xFE, 0xFF, 0x00, 0xE0] ? BinaryPrimitives.ReadUInt32LittleEndian(head[4..]) : null;
}
