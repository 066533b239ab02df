using System.Numerics.Tensors;
using PureHDF;
using PureHDF.VOL.Native;

namespace Lamella.Pathology;

/// <summary>An open HDF5 bag. Shapes are checked against the limits and the file's size before anything is read.</summary>
internal sealed class BagSource : IOpenBag
{
    private readonly NativeFile file;
    private readonly FiniteStream stream;
    private readonly BagReadOptions options;
    private readonly string path;
    private readonly NativeDataset features;
    private readonly ForeignContract? stated;

    public BagSource(NativeFile file, FiniteStream stream, string path, BagReadOptions options)
    {
        this.file = file;
        this.stream = stream;
        this.path = path;
        this.options = options.For(path);
        var layout = LayoutOf();
        features = Dataset(layout is BagLayout.Stamp ? "feats" : "features");
        var (count, dimension) = FeatureShape();
        stated = layout is BagLayout.Lamella ? null : ForeignContract.Read(layout, file, dimension);
        var contract = stated is null ? BagAttributes.Contract(path, file) : stated.Resolve(path, options);
        if (contract is not null && contract.Dimension != dimension)
            throw BagErrors.Corrupt(path, $"has {dimension} features per row; its contract states {contract.Dimension}.");
        var places = file.LinkExists("coords") ? LengthOf(Dataset("coords")) : (ulong?)null;

        // TRIDENT stores a slide's embedding beside the coordinates of all its tiles.
        var isEmbedding = stated is not null && count == 1 && places != 2;
        var patient = layout is BagLayout.Lamella ? BagAttributes.Text(file, "patient") : "";
        Header = new BagHeader(
            path,
            patient.Length > 0 ? patient : Path.GetFileNameWithoutExtension(path),
            layout,
            count,
            dimension,
            contract,
            HasCoordinates: places is not null && !isEmbedding && PixelsPerUnit(layout) is not null,
            HasTileLabels: layout is BagLayout.Lamella && file.LinkExists("tile_labels"),
            SourceSha256: layout is BagLayout.Lamella ? BagAttributes.Text(file, "source_sha256") : "")
        {
            Encoder = stated?.Encoder ?? "",
            Arithmetic = layout is BagLayout.Lamella ? BagAttributes.Text(file, BagAttributes.Arithmetic) : "",
            HasPlaces = places == 2UL * (ulong)count,
            Objection = stated?.FindObjection(options),
        };
    }

    public BagHeader Header { get; }

    public FeatureContract ProposeContract() => Header.Contract ?? stated!.Propose();

    public FeatureBag ToBag(ReadOnlyMemory<float> features, FeatureContract contract) =>
        new(Header.PatientId, Header.Count, features, contract, ReadCoordinates(), ReadTileLabels(), ReadSlideIndex(), ReadSlides(),
            Header.SourceSha256)
        {
            Places = Header is { HasPlaces: true, HasCoordinates: false } ? ReadCoordinates(scale: 1) : null,
            Arithmetic = Header.Arithmetic,
        };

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

    public RowIndex? TryIndex()
    {
        _ = (ReadCoordinates(), ReadTileLabels(), ReadSlideIndex(), ReadSlides());
        return Header.Contract is null ? null : RowIndexer.TryCreate(features, Header, stream);
    }

    public List<KeyValuePair<string, string>> ReadStatements()
    {
        List<KeyValuePair<string, string>> statements = [.. BagStatements.ReadAttributes(file), .. BagStatements.ReadAttributes(features)];
        if (file.LinkExists("coords"))
            statements.AddRange(BagStatements.ReadAttributes(Dataset("coords")));

        // Where a file states no resolution, only the positions show the size of its tiles.
        if (stated?.Mpp is null && Header.HasPlaces && TileStride.Find(ReadCoordinates(scale: 1)) is { } stride)
            statements.Add(KeyValuePair.Create(ForeignComparison.Stride, $"{stride}"));
        return statements;
    }

    /// <summary>Reads where the tiles are in level-0 pixels; null if that is unknown.</summary>
    public TileSquares? ReadSquares()
    {
        if (ReadCoordinates() is not { } corners)
            return null;

        var coords = Dataset("coords");
        var side = ForeignCoordinates.FindSide(Header.Layout, file, coords, options) ?? TileStride.FindOrGuess(corners);
        return new TileSquares(corners, side) { SlideWidth = BagAttributes.Number(coords, "level0_width") };
    }

    private int[]? ReadCoordinates() => Header.HasCoordinates ? ReadCoordinates(PixelsPerUnit(Header.Layout)!.Value) : null;

    private int[] ReadCoordinates(double scale)
    {
        var coords = Dataset("coords");
        RequireLength(coords, "coords", Header.Count * 2L);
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

    private byte[]? ReadTileLabels()
    {
        if (!Header.HasTileLabels)
            return null;
        var labels = Dataset("tile_labels");
        RequireLength(labels, "tile_labels", Header.Count);
        return labels.Read<byte[]>();
    }

    private int[]? ReadSlideIndex()
    {
        if (Header.Layout is not BagLayout.Lamella || !file.LinkExists("slide_index"))
            return null;
        var index = Dataset("slide_index");
        RequireLength(index, "slide_index", Header.Count);
        return index.Read<int[]>();
    }

    private string[] ReadSlides() =>
        Header.Layout is BagLayout.Lamella && file.AttributeExists("slides") ? file.Attribute("slides").Read<string[]>() : [];

    public ScoredTile[] ReadScores()
    {
        if (Header.Layout is not BagLayout.Lamella || !file.LinkExists("tile_scores"))
            return [];
        var scores = Dataset("tile_scores");
        if (scores.Space.Dimensions is not [var rows, ScoreColumns] || rows < (ulong)Header.Count || rows > BagShape.MaxTiles)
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
        {
            throw file.LinkExists("coords") ? BagErrors.OnlyCoordinates(path)
                : BagErrors.Unsupported(path, "contains neither 'features' nor 'feats'.");
        }

        return file.LinkExists("coords") && Dataset("coords").AttributeExists("patch_size_level0") ? BagLayout.Trident : BagLayout.Clam;
    }

    private (int Count, int Dimension) FeatureShape()
    {
        if (features.Type.Class is not H5DataTypeClass.FloatingPoint || features.Type.Size is not (2 or 4 or 8))
            throw BagErrors.Unsupported(path, $"has features of type {features.Type.Class} with {features.Type.Size} bytes; supported: "
                + "floats of 2, 4 or 8 bytes.");
        var (count, dimension) = BagShape.Of(path, features.Space.Dimensions);
        var stored = (long)count * dimension * features.Type.Size;
        var length = new FileInfo(path).Length;
        if (stored > (features.Layout.Class is H5DataLayoutClass.Chunked ? length * MaxCompression : length))
            throw BagErrors.Corrupt(path, $"states {stored} bytes of features, but the file has only {length} bytes.");
        return (count, dimension);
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

    private NativeDataset Dataset(string name)
    {
        if (!file.LinkExists(name) || file.Get(name) is not NativeDataset dataset)
            throw BagErrors.Corrupt(path, $"has no dataset '{name}'.");
        LzfFilter.Prepare(dataset);
        return dataset;
    }

    private void RequireLength(NativeDataset dataset, string name, long expected)
    {
        var shape = dataset.Space.Dimensions;
        if (LengthOf(dataset) != (ulong)expected)
            throw BagErrors.Corrupt(path, $"has {name} of shape [{string.Join(", ", shape)}] for {Header.Count} rows of features.");
    }

    private static ulong LengthOf(NativeDataset dataset) => dataset.Space.Dimensions.Aggregate(1UL, (all, side) => checked(all * side));

    private int ToPixel(double value) =>
        Math.Abs(value) <= int.MaxValue ? (int)Math.Round(value) : throw BagErrors.Corrupt(path, $"has an invalid coordinate: {value}.");

    /// <summary>Number of columns of the tiles' scores.</summary>
    public const int ScoreColumns = 5;

    /// <summary>Maximum compression ratio; Deflate reaches at most 1032 : 1.</summary>
    private const long MaxCompression = 1_100;
}
