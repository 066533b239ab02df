namespace Lamella.Storage;

/// <summary>
/// Writes and reads cells of CSV tables. Spreadsheets execute text that starts like a formula, and ids and codes come from elsewhere: such
/// text gets a leading apostrophe, which is removed when Lamella reads the table. Numbers do not change.
/// </summary>
internal static class CsvCell
{
    private const char Mark = '\'';

    /// <summary>Writes a text as a cell, with quotes if necessary.</summary>
    public static string Write(string text)
    {
        var cell = IsFormula(text) && !IsNumber(text) ? Mark + text : text;
        return cell.AsSpan().IndexOfAny(",;\"\r\n") < 0 ? cell : $"\"{cell.Replace("\"", "\"\"")}\"";
    }

    /// <summary>Gets the text of a cell, given without its quotes.</summary>
    public static string Read(string cell) => cell.StartsWith(Mark) && IsFormula(cell) ? cell[1..] : cell;

    /// <summary>
    /// Gets whether text looks like a formula. Skips leading apostrophes, so that text with its own apostrophes is restored exactly.
    /// </summary>
    private static bool IsFormula(string text) => text.AsSpan().TrimStart(Mark) is ['=' or '+' or '-' or '@' or '\t' or '\r', ..];

    private static bool IsNumber(string text) =>
        double.TryParse(text.Replace(',', '.'), NumberStyles.Float, CultureInfo.InvariantCulture, out _);
}
