using System.Text.Json.Serialization;

namespace Lamella.Pathology;

/// <summary>An encoder in the registry, as stored in <c>{sha256}.json</c>.</summary>
internal sealed record RegisteredEncoder
{
    /// <summary>Gets the SHA-256 in lower-case hex (<see cref="EncoderDigest"/>), which identifies the encoder in a contract.</summary>
    public required string Sha256 { get; init; }

    /// <summary>Gets the name on this machine, which is unique.</summary>
    public required string Name { get; init; }

    /// <summary>Gets the licence, as entered by the user.</summary>
    public required string Licence { get; init; }

    /// <summary>Gets the size in bytes, with all files.</summary>
    public required long Bytes { get; init; }

    /// <summary>Gets the names of the files beside the model that contain weights; null without any.</summary>
    [JsonIgnore(Condition = JsonIgnoreCondition.WhenWritingNull)]
    public IReadOnlyList<string>? WeightFiles { get; init; }

    /// <summary>Gets the number of features per tile d.</summary>
    public required int Dimension { get; init; }

    /// <summary>Gets the required side of tiles in pixels; null for any.</summary>
    public required int? InputSide { get; init; }

    /// <summary>Gets the version of the standard operators.</summary>
    public required int Opset { get; init; }

    /// <summary>Gets how to scale pixels for the encoder.</summary>
    public required InputScaling Scaling { get; init; }

    /// <summary>Gets the name of the <see cref="KnownEncoder"/> that it was compared with; null: with none.</summary>
    [JsonIgnore(Condition = JsonIgnoreCondition.WhenWritingNull)]
    public string? Like { get; init; }

    /// <summary>
    /// Gets the SHA-256 of the file of weights that it was made from; null for an ONNX file, for weights in several parts, and in records
    /// of release 0.4 or earlier.
    /// </summary>
    [JsonIgnore(Condition = JsonIgnoreCondition.WhenWritingNull)]
    public string? SourceSha256 { get; init; }

    /// <summary>Gets the number of blocks, if it was made from published weights; null for an ONNX file.</summary>
    [JsonIgnore(Condition = JsonIgnoreCondition.WhenWritingNull)]
    public int? Blocks { get; init; }

    /// <summary>Gets what the conversion of published weights found; null for an ONNX file, and in records of release 0.2.</summary>
    [JsonIgnore(Condition = JsonIgnoreCondition.WhenWritingNull)]
    public IReadOnlyList<string>? Notes { get; init; }

    /// <summary>Gets how it did in 8 bits; null if it was not tried, or cannot run so.</summary>
    [JsonPropertyName("fast8")]
    [JsonIgnore(Condition = JsonIgnoreCondition.WhenWritingNull)]
    public EightBitCheck? EightBits { get => field is { IsUsable: true } ? field : Int8 ?? field; init; }

    /// <summary>Gets the other encoder that release 0.2 made from the same weights; null if there is none.</summary>
    [JsonIgnore(Condition = JsonIgnoreCondition.WhenWritingNull)]
    public EarlierEncoder? Earlier { get; init; }

    /// <summary>Gets when the encoder was added.</summary>
    public required DateTimeOffset AddedAt { get; init; }

    /// <summary>Gets the path of the file; not stored, so that the folder can be moved.</summary>
    [JsonIgnore]
    public string File { get; init; } = "";

    /// <summary>Gets the names of all its files, which share a folder; the model comes first.</summary>
    internal IEnumerable<string> FileNames => (string[])[Sha256 + ".onnx", .. WeightFiles ?? []];

    /// <summary>Gets the precision of a new contract. Only a vision transformer that was tried in 8 bits has a choice.</summary>
    internal EncoderPrecision FastestPrecision => EightBits is null ? EncoderPrecision.Float32 : EncoderPrecision.Fast8;

    /// <summary>Gets the only check, or the only usable one, that some stored records have.</summary>
    [JsonInclude]
    [JsonIgnore(Condition = JsonIgnoreCondition.WhenWritingNull)]
    private EightBitCheck? Int8 { get; init; }

    /// <summary>Lists what may differ from the model as its makers use it, each as a clause.</summary>
    public IEnumerable<string> ListWarnings()
    {
        var known = Like is null ? null : KnownEncoder.Find(Like);
        if (Blocks is { } blocks && known?.Blocks is { } published && published != blocks)
            yield return $"it has {Readable.Counted(blocks, "block")}, and {Like} as published has {published}";
        foreach (var note in Notes ?? (Blocks is null ? [] : known?.LegacyEpsilon is not null ? [known.LegacyNote]
            : known is null && InputSide == KnownEncoder.Dinov2Side ? [KnownEncoder.Dinov2Note] : []))
            yield return PrintableText.Of(note);
    }

    /// <summary>Describes <see cref="Earlier"/> as release 0.2 did, so without notes. It shares the name and the check of 8 bits.</summary>
    /// <param name="registry">The registry's folder.</param>
    internal RegisteredEncoder? DescribeEarlier(string registry)
    {
        if (Earlier is not { } earlier)
            return null;

        var described = this with
        {
            Sha256 = earlier.Sha256,
            Bytes = earlier.Bytes,
            InputSide = earlier.InputSide,
            Scaling = earlier.Scaling,
            Like = earlier.Like,
            Notes = null,
            Earlier = null,
        };
        return described with { File = EncoderRegistry.GetFile(registry, described) };
    }

    public string ToJson() => EncoderRecordFile.Text(this);
}
