using System.Text.Json.Serialization;

namespace Lamella.Storage;

/// <summary>Builds a study's encoder from its weights, as the only one of a new registry. Paths are absolute.</summary>
/// <param name="Source">The folder with the files of the weights.</param>
/// <param name="Output">An empty folder, in which the registry is written as <see cref="Registry"/>.</param>
internal sealed record WeightsJob(StudyExtraction Extraction, string Source, string Output) : JobSpec
{
    /// <summary>Gets its answer: the hash of the encoder that the weights gave.</summary>
    public static JobAnswer<string> Answer { get; } = new();

    [JsonIgnore]
    public string Registry => Path.Combine(Output, "registry");

    [JsonIgnore]
    public override IEnumerable<string> Reads => [Source];

    [JsonIgnore]
    public override string Writes => Output;
}
