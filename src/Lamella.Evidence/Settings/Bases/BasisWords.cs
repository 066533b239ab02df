namespace Lamella.Evidence;

/// <summary>The fixed texts of a <see cref="ReportBasis"/>.</summary>
internal sealed record BasisWords
{
    public required string Kicker { get; init; }

    public required string OriginTitle { get; init; }

    /// <summary>Gets the text above the command that repeats the report.</summary>
    public required string Rerun { get; init; }

    public required string TrafficTitle { get; init; }

    public required string Traffic { get; init; }

    /// <summary>Gets what the curve of the training loss shows.</summary>
    public required string TrainingLoss { get; init; }

    /// <summary>Gets what follows the numbers of training and test patients in Methods.</summary>
    public required string Counted { get; init; }

    /// <summary>Gets what is known about slides that two hospitals share.</summary>
    public required string SharedSlides { get; init; }

    /// <summary>Gets what is known about patients on whom a finished model was trained.</summary>
    public required string SeenPatients { get; init; }

    /// <summary>Gets the limit that follows from who calculated the totals.</summary>
    public required string OriginOfTotals { get; init; }

    /// <summary>Gets where the report shows the hospitals' approvals; empty if it has none.</summary>
    public string Approvals { get; init; } = "";

    /// <summary>Gets why the report of a retraining cannot be cleared of small groups; null if it can.</summary>
    public string? RetrainingObstacle { get; init; }
}
