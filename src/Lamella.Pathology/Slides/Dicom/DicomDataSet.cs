using System.Buffers.Binary;

namespace Lamella.Pathology;

/// <summary>Elements of a DICOM file, as far as they are known here (<see cref="DicomTag"/>).</summary>
internal sealed class DicomDataSet
{
    private readonly Dictionary<DicomTag, byte[]> values = [];
    private readonly Dictionary<DicomTag, List<DicomDataSet>> items = [];

    public void Add(DicomTag tag, byte[] value) => values[tag] = value;

    public void Add(DicomTag tag, List<DicomDataSet> inner) => items[tag] = inner;

    public bool Has(DicomTag tag) => values.ContainsKey(tag);

    /// <summary>Gets the inner data sets of an element; none if it is missing.</summary>
    public IReadOnlyList<DicomDataSet> Items(DicomTag tag) => items.GetValueOrDefault(tag) ?? [];

    /// <summary>Gets a text; empty if it is missing.</summary>
    public string Text(DicomTag tag) => values.TryGetValue(tag, out var value)
        ? DicomText.Decode(value, values.GetValueOrDefault(DicomTag.CharacterSet) ?? []).Trim('\0', ' ') : "";

    /// <summary>Gets a number that is stored as 2 or 4 bytes; null if it is missing.</summary>
    public int? Number(DicomTag tag) => values.GetValueOrDefault(tag) switch
    {
        { Length: 2 } value => BinaryPrimitives.ReadUInt16LittleEndian(value),
        { Length: >= 4 } value => BinaryPrimitives.ReadInt32LittleEndian(value),
        _ => null,
    };

    /// <summary>Gets numbers that are stored as text; none if one is invalid.</summary>
    public double[] Decimals(DicomTag tag)
    {
        var parts = Text(tag).Split('\\').Select(part => double.TryParse(part, NumberStyles.Float, CultureInfo.InvariantCulture,
            out var number) ? number : double.NaN).ToArray();
        return parts.All(double.IsFinite) ? parts : [];
    }

    /// <summary>Gets 8-byte numbers.</summary>
    public long[] Longs(DicomTag tag)
    {
        var value = values.GetValueOrDefault(tag) ?? [];
        return [.. Enumerable.Range(0, value.Length / 8).Select(i => BinaryPrimitives.ReadInt64LittleEndian(value.AsSpan(i * 8)))];
    }
}
