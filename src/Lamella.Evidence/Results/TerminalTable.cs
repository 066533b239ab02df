namespace Lamella.Evidence;

/// <summary>Writes rows and paragraphs for terminals and pipes, at most 100 columns wide.</summary>
internal sealed class TerminalTable(TextWriter output)
{
    /// <summary>The cells that fit beside a row's label.</summary>
    public const int MaxCells = (MaxWidth / CellWidth) - 1;

    private const int MaxWidth = 100, CellWidth = 25;

    /// <summary>Formats a figure with its interval, so that it fits a cell.</summary>
    public static string Format((string Value, string? Range) figure) =>
        figure.Range is null ? figure.Value : $"{figure.Value} ({figure.Range.Replace(" to ", "..")})";

    public void WriteRow(string label, IEnumerable<string> cells)
    {
        var row = string.Concat(cells.Prepend(label).Select(FitCell));
        WriteLine(row.TrimEnd());
    }

    public void WriteParagraph(string text)
    {
        while (text.Length > MaxWidth && text.Contains(' '))
        {
            // A word that is longer than a line stays whole.
            var end = Math.Max(text.LastIndexOf(' ', MaxWidth), text.IndexOf(' '));
            WriteLine(text[..end]);
            text = text[(end + 1)..];
        }

        WriteLine(text);
    }

    /// <summary>Writes a line without the characters that some terminals do not show.</summary>
    public void WriteLine(string text = "") =>
        output.WriteLine(EventDescriber.Plain(text).Replace('\u2212', '-').Replace('\u2013', '-').Replace('\u2019', '\''));

    private static string FitCell(string text)
    {
        var shortened = text.Length < CellWidth ? text : text[..(CellWidth - 4)] + "...";
        return shortened.PadRight(CellWidth);
    }
}
