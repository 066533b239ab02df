using System.Text.RegularExpressions;

namespace Lamella.Pathology;

/// <summary>An open bag that NumPy saved (<c>numpy.lib.format</c>, versions 1 to 3): one array, without the tiles' positions.</summary>
internal sealed partial class NumPyBag : IOpenBag
{
    /// <summary>The description of an array of numbers takes about a hundred bytes.</summary>
    private const int MaxDescriptionBytes = 10_000;

    private readonly FileStream file;
    private readonly TensorType type;
    private readonly ForeignContract stated;
    private readonly bool isColumnMajor;

    public NumPyBag(FileStream file, string path, BagReadOptions options)
    {
        this.file = file;
        var description = ReadDescription(file, path);
        var shape = Shape().Match(description);
        var order = Order().Match(description);
        if (!shape.Success || !order.Success)
            throw BagErrors.Corrupt(path, "does not state the shape and order of its array.");
        var floats = FloatType().Match(description);
        if (!floats.Success)
            throw BagErrors.Unsupported(path, "contains another type than little-endian float16, float32 or float64.");

        var bits = 8 * int.Parse(floats.Groups["bytes"].Value, CultureInfo.InvariantCulture);
        type = TensorType.OfSafetensors($"F{bits}")!;
        isColumnMajor = order.Groups["fortran"].Success;
        var sides = shape.Groups["side"].Captures.Select(side => ulong.Parse(side.Value, CultureInfo.InvariantCulture));
        var (count, dimension) = BagShape.Of(path, [.. sides]);
        var end = file.Position + ((long)count * dimension * type.Bytes);
        if (file.Length < end)
            throw BagErrors.Corrupt(path, $"is truncated: it has {file.Length} of {end} bytes.");
        if (file.Length > end)
            throw BagErrors.Unsupported(path, "contains more than one array.");

        stated = ForeignContract.ReadBeside(path, dimension);
        Header = new BagHeader(path, options.PatientId ?? Path.GetFileNameWithoutExtension(path), stated.Layout, count, dimension,
            stated.Resolve(path, options), HasCoordinates: false, HasTileLabels: false, SourceSha256: "")
        {
            Encoder = stated.Encoder,
            Objection = stated.FindObjection(options),
        };
    }

    public BagHeader Header { get; }

    public FeatureContract ProposeContract() => stated.Propose();

    public void ReadFeatures(Span<float> into)
    {
        if (!isColumnMajor)
        {
            type.Read(file, into);
            return;
        }

        var column = new float[Header.Count];
        for (var feature = 0; feature < Header.Dimension; feature++)
        {
            type.Read(file, column);
            for (var tile = 0; tile < column.Length; tile++)
                into[(tile * Header.Dimension) + feature] = column[tile];
        }
    }

    public RowIndex? TryIndex() => isColumnMajor ? null : RowIndexer.TryCreate(this, type, file);

    public FeatureBag ToBag(ReadOnlyMemory<float> features, FeatureContract contract) =>
        new(Header.PatientId, Header.Count, features, contract);

    /// <summary>Reads the text before the values, which is a dictionary in Python's notation.</summary>
    private static string ReadDescription(Stream file, string path)
    {
        // Six bytes of signature and two of version precede the text's length.
        const int StartBytes = 8;
        using var reader = new BinaryReader(file, Encoding.Latin1, leaveOpen: true);
        var start = Encoding.Latin1.GetString(reader.ReadBytes(StartBytes));
        if (file.Length < StartBytes + sizeof(uint) || !start.StartsWith("\u0093NUMPY", StringComparison.Ordinal))
            throw BagErrors.Corrupt(path, "is not a NumPy file: the signature is missing.");
        var length = (int)start[6] switch
        {
            1 => reader.ReadUInt16(),
            2 or 3 => reader.ReadUInt32(),
            var version => throw BagErrors.Unsupported(path, $"has the unknown NumPy format {version}."),
        };
        if (length > MaxDescriptionBytes)
            throw BagErrors.Corrupt(path, $"has a header of more than {MaxDescriptionBytes} bytes.");
        return Encoding.Latin1.GetString(reader.ReadBytes((int)length)).Replace(" ", "").Replace('"', '\'');
    }

    [GeneratedRegex(@"'shape':\((?>(?<side>[0-9]{1,18})L?(,|(?=\))))*\)")]
    private static partial Regex Shape();

    [GeneratedRegex("'fortran_order':((?<fortran>True)|False)")]
    private static partial Regex Order();

    [GeneratedRegex("'descr':'<f(?<bytes>[248])'")]
    private static partial Regex FloatType();
}
