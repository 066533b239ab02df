namespace Lamella.Protocols;

/// <summary>Makes cells such as <c>21 mm</c> into numbers, and their most frequent unit into that of the variable.</summary>
internal static class UnitColumns
{
    /// <summary>Gets the unit of a column of measurements; null if its cells state none, or are codes such as <c>2a</c>.</summary>
    public static string? FindUnit(DraftColumn column)
    {
        var cells = column.Cells.Where(cell => cell.Length > 0 && !DraftGuess.Missing(column).Contains(cell)).CountBy(cell => cell)
            .ToList();
        var units = cells.Select(c => (UnitCell.Split(c.Key)?.Unit, Count: c.Value)).Where(c => c.Unit is not null)
            .GroupBy(c => c.Unit!, c => c.Count).OrderByDescending(g => g.Sum()).ThenBy(g => g.Key, StringComparer.Ordinal).ToList();
        if (units is not [{ Key: var unit }, ..])
            return null;
        var numbers = cells.Where(c => !double.IsNaN(NumberCell.Parse(UnitCell.Convert(c.Key, unit) ?? c.Key, '.'))).ToList();

        // A single letter is a unit only if most cells have it, and no other: 3a and 3b are stages.
        var isUnit = unit.Length > 1 || (units.TrueForAll(other => UnitCell.Convert($"1 {other.Key}", unit) is not null)
            && 2 * units.Sum(g => g.Sum()) > numbers.Sum(c => c.Value));
        return isUnit && numbers.Count > DraftGuess.MaxNumericCodes && 4 * numbers.Sum(c => c.Value) > cells.Sum(c => c.Value)
            && !numbers.Exists(c => DraftGuess.HasLeadingZero(c.Key)) ? unit : null;
    }

    public static DraftColumn Convert(DraftColumn column, string unit) =>
        TableCleaner.Rewrite(column, cell => UnitCell.Convert(cell, unit) ?? cell) with { Unit = unit };
}
