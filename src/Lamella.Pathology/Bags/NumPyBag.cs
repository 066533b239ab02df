using System.Text.RegularExpressions;

namespace Lamella.Pathology;

/// <summary>An open bag that NumPy saved (<c>numpy.lib.format</c>, versions 1 to 3): one array.</summary>
/// <remarks>Some programs write a tile's level and position before its features. These columns are skipped.</remarks>
internal sealed partial class NumPyBag : IOpenBag
{
    /// <summary>The description of an array of numbers takes about a hundred bytes.</summary>
    private const int MaxDescriptionBytes = 10_000;

    private readonly FileStream file;
    private readonly TensorType type;
    private readonly ForeignContract stated;
    private readonly bool isColumnMajor;

    /// <summary>The number of columns before the features.</summary>
    private readonly int skipped;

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

        skipped = CountCoordinates(count, dimension, options.Declared?.Dimension);
        dimension -= skipped;
        stated = ForeignContract.ReadBeside(path, dimension);
        Header = stated.CreateHeader(path, count, dimension, options);
    }

    public BagHeader Header { get; }

    public FeatureContract ProposeContract() => stated.Propose();

    public void ReadFeatures(Span<float> into)
    {
        if (!isColumnMajor && skipped == 0)
        {
            type.Read(file, into);
            return;
        }

        if (!isColumnMajor)
        {
            for (var tile = 0; tile < Header.Count; tile++)
            {
                file.Position += skipped * type.Bytes;
                type.Read(file, into.Slice(tile * Header.Dimension, Header.Dimension));
            }

            return;
        }

        file.Position += (long)skipped * Header.Count * type.Bytes;
        var column = new float[Header.Count];
        for (var feature = 0; feature < Header.Dimension; feature++)
        {
            type.Read(file, column);
            for (var tile = 0; tile < column.Length; tile++)
                into[(tile * Header.Dimension) + feature] = column[tile];
        }
    }

    public RowIndex? TryIndex() => isColumnMajor || skipped > 0 ? null : RowIndexer.TryCreate(this, type, file);

    public FeatureBag ToBag(ReadOnlyMemory<float> features, FeatureContract contract) =>
        new(Header.PatientId, Header.Count, features, contract);

    /// <summary>Counts the leading columns that have positions. Encoders give a multiple of four features, so these are the rest.</summary>
    /// <param name="declared">The number of features that a map states; null for none.</param>
    private int CountCoordinates(int count, int columns, int? declared)
    {
        const int FeatureStep = 4, MaxSampled = 32;
        var extra = columns % FeatureStep;
        if (extra < 2 || columns == extra || (declared is not null && declared != columns - extra))
            return 0;

        var rows = Enumerable.Range(0, Math.Min(count, MaxSampled)).Select(row => ReadStart(row, extra + FeatureStep)).ToList();
        if (!rows.TrueForAll(row => row[..extra].All(float.IsInteger)))
            return 0;
        if (declared is not null)
            return extra;

        // Features may be counts or zeros too. But each tile has a place of its own, and an encoder gives fractions.
        var arePlaces = rows.Count > 1 && rows.DistinctBy(row => string.Join(' ', row[..extra])).Count() == rows.Count;
        return arePlaces && !rows.TrueForAll(row => row[extra..].All(float.IsInteger)) ? extra : 0;

        float[] ReadStart(int row, int length)
        {
            var start = file.Position;
            var values = new float[length];
            for (var column = 0; column < length; column++)
            {
                var place = isColumnMajor ? ((long)column * count) + row : ((long)row * columns) + column;
                file.Position = start + (place * type.Bytes);
                type.Read(file, values.AsSpan(column, 1));
            }

            file.Position = start;
            return values;
        }
    }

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
