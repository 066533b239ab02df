using System.Buffers.Binary;
using PureHDF;

namespace Lamella.Pathology;

/// <summary>
/// Reads and writes bags as HDF5, contiguous and uncompressed: <c>features</c> [n, d] float32, <c>coords</c> [n, 2] int32 (level-0 pixels),
/// optionally <c>tile_labels</c> [n], <c>slide_index</c> [n] and <c>tile_scores</c> [m, 5] float32 (x, y, focus, ink, fold; first the n
/// tiles of the bag, then those that were left out), and the contract as attributes of the root. Also reads bags of CLAM, TRIDENT and
/// STAMP, and tensors that PyTorch or NumPy saved.
/// </summary>
internal static class BagFile
{
    /// <summary>Writes <paramref name="bag"/> atomically.</summary>
    /// <param name="scores">The quality of its tiles, in their order, and of those left out; null or empty if unknown.</param>
    /// <exception cref="LamellaException">A feature is not finite, or the disk is full.</exception>
    public static void Write(string path, FeatureBag bag, IReadOnlyList<ScoredTile>? scores = null)
    {
        BagErrors.RequireFinite(path, bag.Features.Span, bag.Dimension);
        var file = new H5File
        {
            ["features"] = new H5Dataset(bag.Features.ToArray(), fileDims: [(ulong)bag.Count, (ulong)bag.Dimension]),
        };
        if (bag.Coordinates is { } coordinates)
            file["coords"] = new H5Dataset(coordinates, fileDims: [(ulong)bag.Count, 2]);
        if (bag.TileLabels is { } labels)
            file["tile_labels"] = new H5Dataset(labels);
        if (bag.SlideIndex is { } slides)
            file["slide_index"] = new H5Dataset(slides);
        if (scores is { Count: > 0 })
            file["tile_scores"] = new H5Dataset(
                scores.SelectMany(tile => new[] { tile.X, tile.Y, tile.Score.Focus, tile.Score.Ink, tile.Score.Fold }).ToArray(),
                fileDims: [(ulong)scores.Count, BagSource.ScoreColumns]);
        BagAttributes.Write(file, bag);
        DurableFile.Replace(path, stream => file.Write(stream, new H5WriteOptions(PreferCompactDatasetLayout: false)));
    }

    /// <summary>Reads a bag of any supported layout.</summary>
    /// <param name="options">Information that the file may lack; null for Lamella's own bags.</param>
    /// <param name="buffer">Memory for the features, used if large enough; the bag then keeps it. Null for new memory.</param>
    /// <exception cref="LamellaException">
    /// The file is missing or corrupt, has an unsupported layout or values that are not finite, or its contract is unknown or contradicts
    /// the declared one.
    /// </exception>
    public static FeatureBag Read(string path, BagReadOptions? options = null, float[]? buffer = null) =>
        Open(path, options, source =>
        {
            var header = source.Header;
            var contract = header.Contract ?? throw BagErrors.NotDeclared(path, header.Layout);
            var length = header.Count * header.Dimension;
            var features = buffer is { } given && given.Length >= length ? given : GC.AllocateUninitializedArray<float>(length);
            source.ReadFeatures(features.AsSpan(0, length));
            BagErrors.RequireFinite(path, features.AsSpan(0, length), header.Dimension);
            return source.ToBag(features.AsMemory(0, length), contract);
        });

    /// <summary>Reads a bag's header without its features.</summary>
    /// <exception cref="LamellaException">As for <see cref="Read"/>, except that an unknown contract is null.</exception>
    public static BagHeader ReadHeader(string path, BagReadOptions? options = null) => Open(path, options, source => source.Header);

    /// <summary>Reads what a bag says of how it was made. For bags of other programs, it is a proposal to confirm.</summary>
    /// <exception cref="LamellaException">The file is missing or corrupt.</exception>
    public static FeatureContract ReadProposedContract(string path) => Open(path, options: null, source => source.ProposeContract());

    /// <summary>Reads the quality of a bag's tiles and of those left out; empty if the bag does not contain it.</summary>
    /// <exception cref="LamellaException">The file is missing or corrupt.</exception>
    public static IReadOnlyList<ScoredTile> ReadScores(string path) => Open(path, options: null, source => source.ReadScores());

    /// <summary>Reads a bag's features alone, without validating them.</summary>
    internal static void ReadFeatures(string path, BagReadOptions options, Scratch<float> into) => Open(path, options, source =>
    {
        source.ReadFeatures(into.Span);
        return true;
    });

    /// <inheritdoc cref="IOpenBag.TryIndex"/>
    internal static RowIndex? TryIndex(string path, BagReadOptions options) => Open(path, options, source => source.TryIndex());

    /// <inheritdoc cref="IOpenBag.ReadStatements"/>
    internal static List<KeyValuePair<string, string>> ReadStatements(string path) =>
        Open(path, options: null, source => source.ReadStatements());

    /// <summary>Reads where a bag's tiles are on their slide; null if its file does not say.</summary>
    internal static TileSquares? ReadSquares(string path, BagReadOptions options) =>
        Open(path, options, source => (source as BagSource)?.ReadSquares());

    private static T Open<T>(string path, BagReadOptions? options, Func<IOpenBag, T> use)
    {
        if (!File.Exists(path))
            throw BagErrors.Missing(path);
        options ??= new BagReadOptions();
        if (path.EndsWith(SlideStoreFolder.TensorEnding, StringComparison.OrdinalIgnoreCase))
        {
            using var tensors = TorchFile.Open(path, (what, fault) => BagErrors.Corrupt(path, what, fault));
            return use(new TorchBag(tensors, path, options));
        }

        if (path.EndsWith(SlideStoreFolder.ArrayEnding, StringComparison.OrdinalIgnoreCase))
        {
            using var array = File.OpenRead(path);
            return use(new NumPyBag(array, path, options));
        }

        try
        {
            LzfFilter.Register();
            RequireWhole(path);
            using var stream = new FiniteStream(new FileStream(path, FileMode.Open, FileAccess.Read, FileShare.Read));
            using var file = H5File.Open(stream);
            return use(new BagSource(file, stream, path, options));
        }
        catch (Exception fault) when (fault.Message.StartsWith("Could not find filter", StringComparison.Ordinal))
        {
            throw BagErrors.Unsupported(path, "is compressed by a method other than gzip or LZF.");
        }
        catch (Exception fault) when (fault is not (LamellaException or UnauthorizedAccessException))
        {
            // The library may throw anything on damaged files.
            throw BagErrors.Corrupt(path, $"is not a readable HDF5 bag ({fault.Message})", fault);
        }
    }

    /// <summary>How an HDF5 file begins (File Format Specification 3.0, II.A).</summary>
    private static ReadOnlySpan<byte> Signature => [0x89, (byte)'H', (byte)'D', (byte)'F', 0x0D, 0x0A, 0x1A, 0x0A];

    /// <summary>Checks the first bytes of an HDF5 file: signature and length.</summary>
    private static void RequireWhole(string path)
    {
        Span<byte> head = stackalloc byte[64];
        using var handle = File.OpenHandle(path);
        var length = RandomAccess.GetLength(handle);
        if (RandomAccess.Read(handle, head, 0) < head.Length || !head.StartsWith(Signature))
            throw BagErrors.Corrupt(path, "is not an HDF5 file: the signature is missing.");

        // The end-of-file address follows version-specific fields. In practice, files have 8-byte offsets.
        var (offsetSize, at) = head[8] switch
        {
            0 => (head[13], 40),
            1 => (head[13], 44),
            2 or 3 => (head[9], 28),
            _ => throw BagErrors.Corrupt(path, $"has an unknown HDF5 superblock version {head[8]}."),
        };
        if (offsetSize != 8)
            throw BagErrors.Corrupt(path, $"uses {offsetSize}-byte HDF5 offsets; supported: 8.");
        var end = BinaryPrimitives.ReadUInt64LittleEndian(head[at..]);
        if (end > (ulong)length)
            throw BagErrors.Corrupt(path, $"is truncated: it has {length} of {end} bytes.");
    }
}
