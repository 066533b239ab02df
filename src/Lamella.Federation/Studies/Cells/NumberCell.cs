using System.Text.RegularExpressions;

namespace Lamella.Federation;

/// <summary>
/// Reads numbers as people write them: with a decimal point or comma, marks between thousands, a percent sign, or as a limit
/// (<c>&lt;5</c>). Only a cell like <c>1.026</c> or <c>1,026</c> needs to be told its decimal mark.
/// </summary>
internal static partial class NumberCell
{
    /// <summary>Gets a cell's finite number, and of a limit the limit itself; NaN if it has none.</summary>
    /// <param name="mark">The decimal mark of ambiguous cells; null: they have no number.</param>
    public static double Parse(string cell, char? mark)
    {
        var text = DigitsOf(cell);
        if (text.AsSpan().ContainsAny(".,' "))
        {
            if (Ambiguous().IsMatch(text))
                text = mark is null ? "" : text.Contains(mark.Value) ? text : text.Remove(text.Length - 4, 1);
            else if (Grouped().Match(text) is { Success: true } grouped)
                text = text.Replace(grouped.Groups[1].Value, "");
            text = text.Replace(',', '.');
        }

        return double.TryParse(text, NumberStyles.Float, CultureInfo.InvariantCulture, out var value) && double.IsFinite(value)
            ? value : double.NaN;
    }

    /// <summary>Gets whether a cell is one number with a decimal mark, and another with a mark between thousands.</summary>
    public static bool IsAmbiguous(string cell) => cell.Length > 4 && Ambiguous().IsMatch(DigitsOf(cell));

    /// <summary>Gets whether a cell only says that its value is below or above a number.</summary>
    public static bool IsLimit(string cell) => cell is ['<' or '>' or '\u2264' or '\u2265', ..] && !double.IsNaN(Parse(cell, '.'));

    /// <summary>
    /// Finds the decimal mark of a column's ambiguous cells: by its other cells, else by much larger whole numbers below 1,000,
    /// else by the table. Null if these contradict each other.
    /// </summary>
    /// <param name="column">The column's distinct cells.</param>
    /// <param name="table">The distinct cells of each column.</param>
    /// <param name="assumed">The mark if no cell tells it; null: a point is decimal, and a comma has no answer.</param>
    public static char? FindMark(IReadOnlyCollection<string> column, IEnumerable<IReadOnlyCollection<string>> table, char? assumed)
    {
        if (MarksOf(column) is { Count: > 0 } own)
            return own.Count == 1 ? own[0] : null;
        var written = column.Where(IsAmbiguous).Select(cell => DigitsOf(cell)[^4]).Distinct().ToList();
        var whole = column.Select(cell => Math.Abs(Parse(cell, null))).Where(double.IsFinite).Order().ToList();
        if (written.Count != 1)
            return written.Count == 0 ? '.' : null;
        if (whole.Count > 1 && whole[whole.Count / 2] is >= 100 and var usual && whole[^1] < 1000
            && column.Where(IsAmbiguous).All(cell => 10 * Math.Abs(Parse(cell, written[0])) < usual))
            return written[0] == '.' ? ',' : '.';
        var others = table.Where(cells => 2 * cells.Count(c => !double.IsNaN(Parse(c, '.'))) > cells.Count).SelectMany(MarksOf)
            .Distinct().ToList();
        return others.Count == 1 ? others[0] : others.Count > 1 ? null : assumed ?? (written[0] == '.' ? '.' : null);
    }

    /// <summary>Finds the cells like <c>0.45</c> in a column whose numbers above 1 all have a percent sign.</summary>
    /// <param name="column">The column's distinct cells.</param>
    public static IReadOnlyList<string> FindFractions(IReadOnlyCollection<string> column) =>
        column.Any(cell => cell.EndsWith('%')) && column.Where(cell => Parse(cell, '.') > 1).ToList() is [_, ..] large
            && large.TrueForAll(cell => cell.EndsWith('%'))
            && column.Where(cell => !cell.EndsWith('%') && !IsLimit(cell) && Parse(cell, '.') > 0).ToList() is var bare
            && bare.Exists(cell => Parse(cell, '.') < 1) ? bare : [];

    /// <summary>Gets the decimal marks that cells prove.</summary>
    private static List<char> MarksOf(IEnumerable<string> cells) =>
    [
        .. cells.Where(cell => cell.AsSpan().ContainsAny('.', ',') && !double.IsNaN(Parse(cell, null))).Select(DigitsOf)
            .Select(text => Grouped().Match(text).Groups[1].Value switch { "." => ',', "," => '.', _ => text.Contains(',') ? ',' : '.' })
            .Distinct(),
    ];

    private static string DigitsOf(string cell) =>
        cell.AsSpan().ContainsAnyExceptInRange('+', '9')
            ? CodeNormaliser.KeyOf(cell).TrimStart('<', '>', '=', '\u2264', '\u2265').TrimEnd('%').Trim().Replace('\u2019', '\'') : cell;

    [GeneratedRegex(@"^[+-]?[1-9][0-9]{0,2}[.,][0-9]{3}\z")]
    private static partial Regex Ambiguous();

    [GeneratedRegex(@"^[+-]?[1-9][0-9]{0,2}([.,' ])[0-9]{3}(\1[0-9]{3})*((?!\1)[.,][0-9]+)?\z")]
    private static partial Regex Grouped();
}
