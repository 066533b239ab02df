namespace Lamella.Site;

/// <summary>The names of a table's columns, for the lists of a form.</summary>
/// <param name="Patient">The suggested column with the patient's id; null for none.</param>
/// <param name="Slide">The column that has named the slides in an extraction; null for none.</param>
internal sealed record TableColumns(IReadOnlyList<string> Names, string? Patient = null, string? Slide = null)
{
    public static TableColumns None { get; } = new([]);
}
