using System.Text.Json.Serialization;

namespace Lamella.Storage;

/// <summary>A line of a worker's standard output: progress, or the end of a job.</summary>
internal sealed record WorkerMessage
{
    /// <summary>Gets the number of finished training steps, or slides.</summary>
    public int? Done { get; init; }

    /// <summary>Gets their total number.</summary>
    public int? Steps { get; init; }

    /// <summary>Gets the loss of the step's batch, for training.</summary>
    public double? Loss { get; init; }

    /// <summary>Gets the tiles encoded per second, for slides.</summary>
    public double? TilesPerSecond { get; init; }

    /// <summary>Gets the estimated time left, for slides.</summary>
    public double? SecondsLeft { get; init; }

    /// <inheritdoc cref="JobProgress.Pace"/>
    public ExtractionPace? Pace { get; init; }

    /// <summary>Gets the job whose result is ready; null before.</summary>
    public string? End { get; init; }

    /// <summary>Gets the progress; null if the line has none.</summary>
    [JsonIgnore]
    public JobProgress? Progress => (Done, Steps, End) is ({ } done, { } steps, null)
        ? new JobProgress(done, steps, Loss, TilesPerSecond, SecondsLeft) { Pace = Pace }
        : null;

    /// <summary>Creates a line with a job's progress.</summary>
    public static WorkerMessage Of(JobProgress progress) => new()
    {
        Done = progress.Done,
        Steps = progress.Steps,
        Loss = progress.Loss,
        TilesPerSecond = progress.TilesPerSecond,
        SecondsLeft = progress.SecondsLeft,
        Pace = progress.Pace,
    };

    /// <summary>Parses a line; null if it is invalid.</summary>
    public static WorkerMessage? Parse(string text)
    {
        try
        {
            return JsonSerializer.Deserialize<WorkerMessage>(text, JobFolder.Json);
        }
        catch (JsonException)
        {
            return null;
        }
    }

    /// <summary>Gets the line as text.</summary>
    public string ToText() => JsonSerializer.Serialize(this, JobFolder.Json);
}
