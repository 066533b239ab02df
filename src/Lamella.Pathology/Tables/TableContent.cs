namespace Lamella.Pathology;

/// <summary>The rows of a file, before its header is found.</summary>
/// <param name="Rows">The rows that are not empty.</param>
/// <param name="Notes">Sentences that say what was decided in reading them.</param>
internal sealed record TableContent(List<TableRow> Rows, List<string> Notes)
{
    /// <summary>Gets the sheet that was read; empty for text.</summary>
    public string Sheet { get; init; } = "";

    /// <summary>Gets the other sheets that have cells.</summary>
    public IReadOnlyList<string> OtherSheets { get; init; } = [];

    /// <summary>Gets the separator of text; null for a workbook.</summary>
    public char? Separator { get; init; }

    /// <summary>Gets whether it is text that is not UTF-8, and was read as Windows-1252 because nothing states its encoding.</summary>
    public bool IsEncodingUnknown { get; init; }

    public IEnumerable<TableGuess> Guesses { get; init; } = [];
}
