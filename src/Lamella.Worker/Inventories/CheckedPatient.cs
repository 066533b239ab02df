namespace Lamella.Worker;

/// <summary>A patient as the check of ids sees her.</summary>
/// <param name="Hospital">Her hospital, which may number its patients like another; empty for none.</param>
/// <param name="Outcome">Her class, event or number; null if unknown.</param>
/// <param name="File">The path of her first slide; null without one.</param>
/// <param name="ReadCell">Reads her cell of a column; empty if she has none.</param>
internal sealed record CheckedPatient(string Id, string Hospital, string? Outcome, string? File, Func<string, string> ReadCell)
{
    /// <summary>Gets the line of her first row.</summary>
    public int Line { get; init; }

    /// <summary>Gets the mean features of her first slide; null if the bags are not read.</summary>
    public float[]? Features { get; init; }
}
