using System.Text.RegularExpressions;

namespace Lamella.Pathology;

/// <summary>Recognises what R's <c>write.table</c> writes: spaces between cells, and row names that have no header.</summary>
internal static partial class WriteTableFormat
{
    /// <summary>Converts a table with spaces between its quoted column names into one with tabs. Other text stays as it is.</summary>
    public static string WithTabs(string text)
    {
        if (!SpacedNames().IsMatch(text))
            return text;
        return CellOrSpace().Replace(text, found => found.Value == " " ? "\t" : found.Value.Replace("\\\"", "\"\""));
    }

    /// <summary>Gets whether each row starts with a name of its own, for which the first line has no cell.</summary>
    /// <param name="isQuoted">Whether the first column name is in quotation marks.</param>
    public static bool HasRowNames(List<TableRow> all, TableMap map, char separator, bool isQuoted)
    {
        if (all.Count < 2 || map.HeaderRow > all[0].Line)
            return false;
        var names = all[0].Cells;
        var rows = all[1..].ConvertAll(row => row.Cells);
        if (names.Count < 2 || names.Contains("") || names[0].StartsWith('#') || rows.Exists(cells => cells.Count != names.Count + 1))
            return false;

        // A separator at the end of each row adds a cell too, and so do decimal commas between commas.
        if (rows.TrueForAll(cells => cells[^1].Length == 0) || (separator == ',' && !isQuoted))
            return false;

        // The first line may be a title above the column names.
        if (rows[0].Any(IsIdName) || CountDistinct(0) < rows.Count)
            return false;
        if (!IsIdName(names[0]) || rows.TrueForAll(cells => cells[0] == cells[1]))
            return true;

        // The ids must be in the second cells. If they are in the first, a later column lacks its name.
        var areNumbered = rows.TrueForAll(cells => IsWholeNumber(cells[0]));
        return areNumbered && (isQuoted || 2 * CountDistinct(1) > rows.Count);

        bool IsIdName(string name) => name.Length > 0 && (name == map.Patient || PatientColumnName.IsUsual(name));

        int CountDistinct(int column) => rows.DistinctBy(cells => cells[column]).Count();
    }

    private static bool IsWholeNumber(string cell) => cell is [not '0', ..] && cell.All(char.IsAsciiDigit);

    [GeneratedRegex("""\A"[^"\n]*"( "[^"\n]*")+\r?\n""")]
    private static partial Regex SpacedNames();

    [GeneratedRegex("""[ ]|"(?:[^"\\]|\\.)*["]""", RegexOptions.NonBacktracking)]
    private static partial Regex CellOrSpace();
}
