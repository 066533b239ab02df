using System.Runtime.InteropServices;
using PureHDF;
using PureHDF.Selections;
using PureHDF.VOL.Native;

namespace Lamella.Pathology;

/// <summary>
/// Finds the rows of a bag in its file. The HDF5 library does not expose addresses, so this records where the library reads, and accepts
/// the positions only if the bytes there equal the values that the library returned.
/// </summary>
internal static class RowIndexer
{
    /// <summary>Finds the rows; returns null unless they are plain float16 or float32.</summary>
    public static RowIndex? TryCreate(NativeDataset features, BagHeader header, FiniteStream stream) => features.Type.Size switch
    {
        2 => TryFromFirstRow<Half>(features, header, stream) ?? TryCreate<Half>(features, header, stream, HalfFloats.AreFinite),
        4 => TryFromFirstRow<float>(features, header, stream) ?? TryCreate<float>(features, header, stream, BagErrors.AllFinite),
        _ => null,
    };

    /// <summary>Does the same for a bag that stores its rows as one array.</summary>
    /// <param name="file">The stream from which the bag reads.</param>
    public static RowIndex? TryCreate(IOpenBag bag, TensorType type, FileStream file)
    {
        var header = bag.Header;
        if (header.Contract is null || type.Name is not ("Half" or "Float"))
            return null;

        var written = File.GetLastWriteTimeUtc(file.SafeFileHandle);
        using var values = new Scratch<float>(header.Count * header.Dimension);
        bag.ReadFeatures(values.Span);

        // The reader has stopped behind the last value.
        var start = file.Position - ((long)values.Span.Length * type.Bytes);
        if (start < 0 || !BagErrors.AllFinite(values.Span))
            return null;

        var index = new RowIndex(header, type.Bytes, header.Count, [start], written) { ValidRows = header.Count };
        var firstRow = new float[header.Dimension];
        return index.TryRead([0], firstRow) && values.Span.StartsWith(firstRow) ? index : null;
    }

    /// <summary>In a contiguous dataset only the byte order can differ, and a row of unequal bytes shows it.</summary>
    private static RowIndex? TryFromFirstRow<T>(NativeDataset features, BagHeader header, FiniteStream stream) where T : unmanaged
    {
        if (features.Layout.Class is not H5DataLayoutClass.Contiguous || features.Space.Dimensions is not [_, var columns])
            return null;

        var written = stream.LastWriteTime;
        var row = new T[header.Dimension];
        var bytes = MemoryMarshal.AsBytes(row.AsSpan());
        var first = new HyperslabSelection(rank: 2, starts: [0, 0], blocks: [1, columns]);
        var starts = stream.RecordReads(bytes.Length, () => features.Read(row.AsSpan(), fileSelection: first));
        if (starts.Length != 1 || !bytes.ContainsAnyExcept(bytes[0]))
            return null;

        var index = new RowIndex(header, features.Type.Size, header.Count, starts, written);
        return index.StartsWith(bytes) ? index : null;
    }

    /// <summary>Reads and validates all features, and compares them all with the file.</summary>
    private static RowIndex? TryCreate<T>(NativeDataset features, BagHeader header, FiniteStream stream,
        Func<ReadOnlySpan<T>, bool> areFinite) where T : unmanaged
    {
        var isChunked = features.Layout.Class is H5DataLayoutClass.Chunked;
        var rowBytes = (long)header.Dimension * features.Type.Size;
        var blockRows = isChunked && features.Layout.Chunks is [.., var rows, _] ? (int)rows : header.Count;
        if (blockRows < 1 || header.Count * rowBytes > int.MaxValue)
            return null;
        var written = stream.LastWriteTime;
        using var values = new Scratch<T>(header.Count * header.Dimension);
        var blocks = stream.RecordReads(blockRows * rowBytes, () => features.Read(values.Span));
        if (blocks.Length != ((header.Count - 1) / blockRows) + 1 || !areFinite(values.Span))
            return null;
        var index = new RowIndex(header, features.Type.Size, blockRows, blocks, written) { ValidRows = header.Count };
        return index.StartsWith(MemoryMarshal.AsBytes(values.Span)) ? index : null;
    }
}
