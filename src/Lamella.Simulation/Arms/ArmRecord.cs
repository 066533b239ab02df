using System.Text.Json.Serialization;

namespace Lamella.Simulation;

/// <summary>A finished arm, as saved in the output folder; with its predictions, results and report need nothing else.</summary>
/// <param name="Rounds">Number of rounds or passes.</param>
/// <param name="Seconds">Duration in the process that finished it.</param>
/// <param name="ModelSha256">SHA-256 of its model file; null for the ensemble, which has several.</param>
/// <param name="Curve">Learning curve.</param>
/// <param name="Status">How a federated run ended; completed for other arms.</param>
/// <param name="Outcomes">Every round of a federated run; empty for other arms.</param>
/// <param name="TileMetrics">How well tile scores match the tiles' truth, if bags contain it.</param>
internal sealed record ArmRecord(
    ArmKey Key, int Rounds, double Seconds, string? ModelSha256, IReadOnlyList<CurvePoint> Curve, RunStatus Status,
    ImmutableArray<RoundOutcome> Outcomes, IReadOnlyList<MetricResult> TileMetrics)
{
    /// <summary>The version that is written. Version 1 has the same keys.</summary>
    public const int CurrentVersion = 2;

    /// <summary>Gets the version of a record that was read; a file without one has version 1.</summary>
    public int Version { get; init; } = 1;

    private static readonly JsonSerializerOptions Options = new()
    {
        PropertyNamingPolicy = JsonNamingPolicy.CamelCase,
        NumberHandling = JsonNumberHandling.AllowNamedFloatingPointLiterals,
        Converters = { new JsonStringEnumConverter(JsonNamingPolicy.CamelCase) },
    };

    public void Write(Stream stream) => JsonSerializer.Serialize(stream, this with { Version = CurrentVersion }, Options);

    public static ArmRecord? Read(string path)
    {
        var record = JsonFile.Read<ArmRecord>(path, Options);
        FormatVersion.Require(path, record?.Version ?? CurrentVersion, CurrentVersion);
        return record;
    }
}
