using System.Text.Json.Serialization;

namespace Lamella.Storage;

/// <summary>Encodes files of tiles into one bag for each patient. Paths are absolute.</summary>
internal sealed record BagsJob : JobSpec
{
    /// <summary>Gets the folder that the index's files are relative to, then other folders that it names.</summary>
    public required ImmutableArray<string> Tiles { get; init; }

    /// <summary>Gets the table of the tiles.</summary>
    public required string Index { get; init; }

    /// <summary>Gets how the index is read.</summary>
    public required JsonElement IndexOptions { get; init; }

    public required string Output { get; init; }

    /// <summary>Gets the encoder's ONNX file; null for the built-in encoder.</summary>
    public string? Encoder { get; init; }

    /// <summary>Gets the files and folders that belong to the encoder.</summary>
    public ImmutableArray<string> EncoderFiles { get; init; } = [];

    /// <summary>Gets how the encoder is run. A tile size of 0 stands for the most common one.</summary>
    public required JsonElement EncoderOptions { get; init; }

    /// <summary>Gets the share of positive tiles from which a patient's outcome is 1; null to write no outcome.</summary>
    public double? PositiveShare { get; init; }

    [JsonIgnore]
    public override IEnumerable<string> Reads => [.. Tiles, Index, .. EncoderFiles];

    [JsonIgnore]
    public override string? Writes => Output;
}
