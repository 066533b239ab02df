using System.Text.Json.Serialization;

namespace Lamella.Storage;

/// <summary>A run's first metric on a hospital's test patients, however few they are. It never leaves the hospital.</summary>
/// <param name="Federated">That of the federated model; null without test patients.</param>
/// <param name="Alone">That of the hospital's own model; null if it has trained none.</param>
internal sealed record OwnFigures(int Patients, ScoredMetric? Federated, ScoredMetric? Alone)
{
    /// <summary>Name of the file in a run's folder.</summary>
    public const string FileName = "figures.json";

    private const int MaxBytes = 4096;

    private static readonly JsonSerializerOptions Json = new(JobFolder.Json)
    {
        NumberHandling = JsonNumberHandling.AllowNamedFloatingPointLiterals,
    };

    /// <summary>Reads what a worker has written; null if it is missing or invalid.</summary>
    public static OwnFigures? Read(JobFolder folder, RunId run)
    {
        using var file = JobFolder.OpenRegularFile(Path.Combine(folder.StateOf(run), FileName));
        try
        {
            return file is { Length: <= MaxBytes } ? JsonSerializer.Deserialize<OwnFigures>(file, Json) : null;
        }
        catch (JsonException)
        {
            return null;
        }
    }

    public void Write(JobFolder folder, RunId run) =>
        DurableFile.Replace(Path.Combine(folder.StateOf(run), FileName), stream => JsonSerializer.Serialize(stream, this, Json));
}
