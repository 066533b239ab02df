namespace Lamella.Bench;

/// <summary>A made-up patient, as the clean cohort has her.</summary>
internal sealed class TruePatient
{
    /// <summary>Gets the id as the files' names have it.</summary>
    public required string Id { get; init; }

    /// <summary>Gets the id as the table has it.</summary>
    public required string TableId { get; init; }

    /// <summary>Gets whether she has the positive class, or the event.</summary>
    public required bool IsPositive { get; init; }

    /// <summary>Gets the survival time: in days if the table has dates or thousands, and otherwise in months.</summary>
    public required double Time { get; init; }

    public required DateOnly Surgery { get; init; }

    public required int SlideCount { get; init; }

    /// <summary>Gets or sets the way that takes her out of the study; null if she takes part.</summary>
    public UntidyWay? Loss { get; set; }

    /// <summary>Gets the paths of her files, from the folder of slides.</summary>
    public List<string> Files { get; } = [];
}
