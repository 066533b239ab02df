using System.Text.Json.Serialization;

namespace Lamella.Storage;

/// <summary>Checks an encoder, converts published weights, and writes the files for the registry. Paths are absolute.</summary>
internal sealed record EncoderJob : JobSpec
{
    /// <summary>Gets the ONNX file, the published weights, or their folder.</summary>
    public required string Source { get; init; }

    /// <summary>Gets the files and folders that belong to it.</summary>
    public required ImmutableArray<string> Files { get; init; }

    /// <summary>Gets an empty folder for the encoder's files.</summary>
    public required string Output { get; init; }

    /// <summary>Gets the name of the published model that it is; null: not compared.</summary>
    public string? Like { get; init; }

    /// <summary>Gets the name of the pixels' scaling; null: as the model needs it.</summary>
    public string? Scaling { get; init; }

    /// <summary>Gets the side of the model's input in pixels; null: as it is published.</summary>
    public int? InputSide { get; init; }

    /// <summary>Gets the name of the only precision that is built besides float32; null for all.</summary>
    public string? Precision { get; init; }

    [JsonIgnore]
    public override IEnumerable<string> Reads => Files;

    [JsonIgnore]
    public override string? Writes => Output;
}
