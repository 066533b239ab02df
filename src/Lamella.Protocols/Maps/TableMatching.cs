namespace Lamella.Protocols;

/// <summary>Suggests which column and code of a hospital's table is which of a study. A person confirms each suggestion.</summary>
internal static class TableMatching
{
    /// <summary>
    /// Gets the column whose name is the variable's or its meaning, apart from case and punctuation, or else the only one that has the
    /// variable's name as a word; null for none.
    /// </summary>
    public static string? SuggestColumn(Variable variable, IReadOnlyList<string> columns) => columns
        .Where(column => LettersOf(column) is { Length: > 0 } name
            && (name == LettersOf(variable.Name) || name == LettersOf(variable.Meaning)))
        .OrderByDescending(column => column == variable.Name).FirstOrDefault()
        ?? (columns.Where(column => column.Split('_', ' ', '.').Any(word => LettersOf(word) == LettersOf(variable.Name))).ToList()
            is [var only] ? only : null);

    /// <summary>Gets the study's code for a cell; empty if the cell means "not known", null without a suggestion.</summary>
    /// <param name="column">All different cells of its column.</param>
    public static string? SuggestCode(Variable variable, string cell, IReadOnlyCollection<string> column) =>
        variable.Codes.FirstOrDefault(code => code == cell)
        ?? variable.Codes.FirstOrDefault(code => CodeNormaliser.KeyOf(code) == CodeNormaliser.KeyOf(cell))
        ?? variable.Codes.FirstOrDefault(code => YesNo.Of(cell, column) is { } isYes && YesNo.Of(code, variable.Codes) == isYes)
        ?? (variable.Codes.Where(code => cell.Length >= 3 && cell.All(char.IsLetter)
            && code.StartsWith(cell, StringComparison.OrdinalIgnoreCase)).ToList() is [var shortened] ? shortened : null)
        ?? (variable.Missing.Contains(cell) || MissingValue.IsUsualMark(cell, column) ? "" : null);

    private static string LettersOf(string name) => string.Concat(name.Where(char.IsLetterOrDigit)).ToUpperInvariant();
}
