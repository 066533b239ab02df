using System.Text.Json.Serialization;

namespace Lamella.Storage;

/// <param name="Done">Finished training steps, or slides.</param>
/// <param name="Steps">Total number of them.</param>
/// <param name="Loss">Training: loss of the step's batch.</param>
/// <param name="TilesPerSecond">Slides: tiles encoded per second.</param>
/// <param name="SecondsLeft">Slides: estimated time left; null at the start.</param>
internal sealed record JobProgress(int Done, int Steps, double? Loss = null, double? TilesPerSecond = null, double? SecondsLeft = null)
{
    /// <summary>Gets what encodes the slides; null for other work, and before the first tile.</summary>
    [JsonIgnore(Condition = JsonIgnoreCondition.WhenWritingNull)]
    public ExtractionPace? Pace { get; init; }
}
