using System.Numerics.Tensors;
using PureHDF;
using PureHDF.VOL.Native;

namespace Lamella.Pathology;

/// <summary>An open bag file. Shapes are checked against the limits and the file's size before anything is read.</summary>
internal sealed class BagSource
{
    private readonly NativeFile file;
    private readonly FiniteStream stream;
    private readonly BagReadOptions options;
    private readonly string path;
    private readonly NativeDataset features;

    public BagSource(NativeFile file, FiniteStream stream, string path, BagReadOptions options)
    {
        (this.file, this.stream, this.path, this.options) = (file, stream, path, options);
        var layout = LayoutOf();
        features = Dataset(layout is BagLayout.Stamp ? "feats" : "features");
        var (count, dimension) = FeatureShape();
        var contract = layout is BagLayout.Lamella ? BagAttributes.Contract(path, file)
            : ForeignContract.Resolve(path, layout, file, options, dimension);
        if (contract is not null && contract.Dimension != dimension)
            throw layout is BagLayout.Lamella
                ? BagErrors.Corrupt(path, $"has {dimension} features per row; its contract states {contract.Dimension}.")
                : BagErrors.Differs(path, "dimension", dimension, contract.Dimension);
        var patient = layout is BagLayout.Lamella ? BagAttributes.Text(file, "patient") : "";
        Header = new BagHeader(
            path,
            options.PatientId ?? (patient.Length > 0 ? patient : Path.GetFileNameWithoutExtension(path)),
            layout,
            count,
            dimension,
            contract,
            HasCoordinates: file.LinkExists("coords") && PixelsPerUnit(layout) is not null,
            HasTileLabels: layout is BagLayout.Lamella && file.LinkExists("tile_labels"),
            SourceSha256: layout is BagLayout.Lamella ? BagAttributes.Text(file, "source_sha256") : "");
    }

    public BagHeader Header { get; }

    /// <summary>Gets what the bag says of how it was made: its contract, or a proposal for bags of other programs.</summary>
    public FeatureContract ProposeContract() => Header.Contract ?? ForeignContract.Propose(Header.Layout, file, Header.Dimension);

    public void ReadFeatures(Span<float> into)
    {
        switch (features.Type.Size)
        {
            case 4:
                features.Read(into);
                break;
            case 2:
                using (var halves = new Scratch<Half>(into.Length))
                {
                    features.Read(halves.Span);
                    TensorPrimitives.ConvertToSingle(halves.Span, into);
                }

                break;
            default:
                var doubles = new double[into.Length];
                features.Read(doubles.AsSpan());
                for (var i = 0; i < doubles.Length; i++)
                    into[i] = (float)doubles[i];
                break;
        }
    }

    /// <summary>Validates the whole bag and finds its rows; null if only the HDF5 library can read them.</summary>
    public RowIndex? TryIndex()
    {
        _ = (ReadCoordinates(), ReadTileLabels(), ReadSlideIndex(), ReadSlides());
        return Header.Contract is null ? null : RowIndexer.TryCreate(features, Header, stream);
    }

    public int[]? ReadCoordinates()
    {
        if (!Header.HasCoordinates)
            return null;
        var coords = Dataset("coords");
        RequireLength(coords, "coords", Header.Count * 2L);
        var scale = PixelsPerUnit(Header.Layout)!.Value;
        var whole = (coords.Type.Class, coords.Type.Size) switch
        {
            (H5DataTypeClass.FixedPoint, 4) when scale == 1 && coords.Type.FixedPoint!.IsSigned => coords.Read<int[]>(),
            (H5DataTypeClass.FixedPoint, 4) => Array.ConvertAll(coords.Read<uint[]>(), value => ToPixel(value * scale)),
            (H5DataTypeClass.FixedPoint, 8) => Array.ConvertAll(coords.Read<long[]>(), value => ToPixel(value * scale)),
            (H5DataTypeClass.FloatingPoint, 4) => Array.ConvertAll(coords.Read<float[]>(), value => ToPixel(value * scale)),
            (H5DataTypeClass.FloatingPoint, 8) => Array.ConvertAll(coords.Read<double[]>(), value => ToPixel(value * scale)),
            var (kind, size) => throw BagErrors.Corrupt(path, $"has coords of type {kind} with {size} bytes; supported: integers "
                + "or floats of 4 or 8 bytes."),
        };
        return whole;
    }

    public byte[]? ReadTileLabels()
    {
        if (!Header.HasTileLabels)
            return null;
        var labels = Dataset("tile_labels");
        RequireLength(labels, "tile_labels", Header.Count);
        return labels.Read<byte[]>();
    }

    public int[]? ReadSlideIndex()
    {
        if (Header.Layout is not BagLayout.Lamella || !file.LinkExists("slide_index"))
            return null;
        var index = Dataset("slide_index");
        RequireLength(index, "slide_index", Header.Count);
        return index.Read<int[]>();
    }

    public string[] ReadSlides() =>
        Header.Layout is BagLayout.Lamella && file.AttributeExists("slides") ? file.Attribute("slides").Read<string[]>() : [];

    public ScoredTile[] ReadScores()
    {
        if (Header.Layout is not BagLayout.Lamella || !file.LinkExists("tile_scores"))
            return [];
        var scores = Dataset("tile_scores");
        if (scores.Space.Dimensions is not [var rows, ScoreColumns] || rows < (ulong)Header.Count || rows > MaxTiles)
            throw BagErrors.Corrupt(path, $"has tile_scores of shape [{string.Join(", ", scores.Space.Dimensions)}] for {Header.Count} "
                + "rows of features.");
        return [.. scores.Read<float[]>().Chunk(ScoreColumns).Select(
            (row, i) => new ScoredTile(ToPixel(row[0]), ToPixel(row[1]), new TileScore(row[2], row[3], row[4]), i < Header.Count))];
    }

    private BagLayout LayoutOf()
    {
        if (file.AttributeExists(BagAttributes.Format))
        {
            var format = BagAttributes.Text(file, BagAttributes.Format);
            FormatVersion.RequireTag(path, format, BagAttributes.FormatValue);
            return format == BagAttributes.FormatValue ? BagLayout.Lamella
                : throw BagErrors.Corrupt(path, $"has the format '{format}'; this version supports '{BagAttributes.FormatValue}'.");
        }

        if (file.LinkExists("feats"))
            return BagLayout.Stamp;
        if (!file.LinkExists("features"))
            throw BagErrors.Corrupt(path, "contains neither 'features' nor 'feats'.");
        return file.LinkExists("coords") && Dataset("coords").AttributeExists("patch_size_level0") ? BagLayout.Trident : BagLayout.Clam;
    }

    private (int Count, int Dimension) FeatureShape()
    {
        var shape = features.Space.Dimensions;
        if (features.Type.Class is not H5DataTypeClass.FloatingPoint || features.Type.Size is not (2 or 4 or 8))
            throw BagErrors.Corrupt(path, $"has features of type {features.Type.Class} with {features.Type.Size} bytes; supported: "
                + "floats of 2, 4 or 8 bytes.");
        var (count, dimension) = shape switch
        {
            [var d] => (1UL, d),
            [var n, var d] => (n, d),
            [1, var n, var d] => (n, d),
            _ => throw BagErrors.Corrupt(path, $"has features of shape [{string.Join(", ", shape)}]; supported: [n, d], [1, n, d] or [d]."),
        };
        if (count is 0 or > MaxTiles || dimension is 0 or > MaxDimension || count * dimension > MaxElements)
            throw BagErrors.Corrupt(path, $"states {count} rows of {dimension} features; supported: 1 x 1 to {MaxTiles} x "
                + $"{MaxDimension}, at most {MaxElements} values.");
        var stored = (long)(count * dimension) * features.Type.Size;
        var length = new FileInfo(path).Length;
        if (stored > (features.Layout.Class is H5DataLayoutClass.Chunked ? length * MaxCompression : length))
            throw BagErrors.Corrupt(path, $"states {stored} bytes of features, but the file has only {length} bytes.");
        return ((int)count, (int)dimension);
    }

    private double? PixelsPerUnit(BagLayout layout) =>
        layout is BagLayout.Lamella ? 1 : ForeignCoordinates.PixelsPerUnit(layout, file, options, Stride);

    /// <summary>Gets the smallest distance between x coordinates: the tile's side, if tiles do not overlap.</summary>
    private double Stride()
    {
        var coords = Dataset("coords");
        if (coords.Type.Class is not H5DataTypeClass.FixedPoint || coords.Type.Size is not 8)
            return 0;
        var values = coords.Read<long[]>();
        var columns = values.Where((_, i) => i % 2 == 0).Distinct().Order().ToArray();
        return columns.Zip(columns.Skip(1), (left, right) => right - left).DefaultIfEmpty(0).Min();
    }

    private NativeDataset Dataset(string name) =>
        file.LinkExists(name) && file.Get(name) is NativeDataset dataset ? dataset
            : throw BagErrors.Corrupt(path, $"has no dataset '{name}'.");

    private void RequireLength(NativeDataset dataset, string name, long expected)
    {
        var shape = dataset.Space.Dimensions;
        if (shape.Aggregate(1UL, (product, side) => checked(product * side)) != (ulong)expected)
            throw BagErrors.Corrupt(path, $"has {name} of shape [{string.Join(", ", shape)}] for {Header.Count} rows of features.");
    }

    private int ToPixel(double value) =>
        Math.Abs(value) <= int.MaxValue ? (int)Math.Round(value) : throw BagErrors.Corrupt(path, $"has an invalid coordinate: {value}.");

    /// <summary>Number of columns of the tiles' scores.</summary>
    public const int ScoreColumns = 5;

    /// <summary>Maximum number of rows in a bag.</summary>
    private const int MaxTiles = 4_000_000;

    /// <summary>Maximum number of features per row.</summary>
    private const int MaxDimension = 65_536;

    /// <summary>Maximum number of values in a bag: 2 GB.</summary>
    private const long MaxElements = 536_870_912;

    /// <summary>Maximum compression ratio; Deflate reaches at most 1032 : 1.</summary>
    private const long MaxCompression = 1_100;
}
