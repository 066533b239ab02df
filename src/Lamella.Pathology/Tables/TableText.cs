using System.Text.Unicode;
using CsvHelper;

namespace Lamella.Pathology;

/// <summary>Reads the rows of delimited text. Quoted cells may contain line breaks.</summary>
internal static class TableText
{
    /// <summary>Lines by which the separator is found.</summary>
    private const int SampleLines = 30;

    private const int MaxShown = 5;

    private static readonly char[] Separators = [';', '\t', ','];

    /// <summary>Reads the rows that are not empty, up to a misplaced quotation mark.</summary>
    /// <param name="faults">Receives the misplaced quotation mark.</param>
    /// <exception cref="LamellaException"><see cref="ErrorCodes.TableUnreadable"/>.</exception>
    public static TableContent Read(byte[] bytes, TableMap map, List<LamellaException> faults)
    {
        var text = TableEncoding.Decode(bytes, map);
        if (map.Separator is null)
            text = WriteTableFormat.WithTabs(text);
        var separator = FindSeparator(text, SampleLines) is { } found ? map.Separator ?? found : (char?)null;
        var (rows, same) = (new List<TableRow>(), new SameCells());
        var strays = new List<(int First, int Last)>();
        var used = separator ?? text.ElementAtOrDefault("sep=".Length);
        text = StrayQuotes.Replace(separator is null ? text : WithoutTitleQuotes(text, used), used, strays);
        try
        {
            using var reader = CsvReader.FromText(text,
                new CsvReaderOptions
                {
                    Separator = separator,
                    HasHeader = false,
                    TrimWhitespace = true,
                    TrimInsideQuotes = true,
                    TrackLineNumbers = true,
                    IncludeValuesInExceptions = false,
                    MalformedData = CsvMalformedDataHandling.Throw,
                });
            while (reader.Read())
            {
                var cells = Array.ConvertAll(reader.Current.ToArray(), c => same.Of(CsvCell.Read(c.Trim())));
                if (Array.Exists(cells, c => c.Length > 0))
                    rows.Add(TableLimits.Require(map, (int)reader.LineNumber, cells));
            }
        }
        catch (CsvFormatException e)
        {
            faults.Add(TableLayout.Unreadable(map, (int)e.LineNumber, "a quotation mark is misplaced or missing"));
        }

        var notes = new List<string>();
        var guesses = new List<TableGuess>();
        if (MixesEncodings(bytes, map))
            guesses.Add(new("some lines are UTF-8, and others are not", "Correct the letters, and save the table as CSV UTF-8."));
        if (strays.Count > 0)
        {
            guesses.Add(new($"quotation marks enclose the lines {strays[0].First} to {strays[0].Last}", "Delete these marks."));
            notes.Add($"Read in {map.File} as rows, although quotation marks enclose them: lines "
                + $"{string.Join(", ", strays.Take(MaxShown).Select(s => $"{s.First} to {s.Last}"))}"
                + $"{(strays.Count > MaxShown ? $" and {strays.Count - MaxShown} more places" : "")}.");
        }

        if (WriteTableFormat.HasRowNames(rows, map, used, isQuoted: text.StartsWith('"')))
        {
            // If all rows ended in an empty cell, that would be taken for a further separator.
            if (rows.Exists(row => row.Cells[^1].Length == 0))
                guesses.Add(new("the header is one cell shorter than the rows", "Give every column a name."));
            rows[0] = rows[0] with { Cells = ["", .. rows[0].Cells] };
            notes.Add($"The header of {map.File} is one cell shorter than its rows, so the first column is read as R's row names.");
        }

        return new TableContent(rows, notes)
        {
            Separator = used,
            Guesses = guesses,
        };
    }

    /// <summary>
    /// Finds the separator of which most lines have the same number, outside quotes. Names and numbers contain commas, so the comma loses
    /// ties. Null: the first line says it, as Excel can write it ("sep=;").
    /// </summary>
    public static char? FindSeparator(string text, int lines = 1)
    {
        if (text.StartsWith("sep=", StringComparison.OrdinalIgnoreCase))
            return null;
        List<int[]> counts = [new int[Separators.Length]];
        var quoted = false;
        for (var i = 0; i < text.Length && counts.Count <= lines; i++)
        {
            if (text[i] == '"')
                quoted = !quoted;
            else if (!quoted && (text[i] == '\r' || (text[i] == '\n' && (i == 0 || text[i - 1] != '\r'))))
                counts.Add(new int[Separators.Length]);
            else if (!quoted && Array.IndexOf(Separators, text[i]) is >= 0 and var kind)
                counts[^1][kind]++;
        }

        var best = Separators.Select((separator, kind) => (separator, Usual: counts.Select(line => line[kind]).Where(n => n > 0)
            .CountBy(n => n).Select(n => (Lines: n.Value, Cells: n.Key)).DefaultIfEmpty().Max())).MaxBy(s => s.Usual);
        return best.Usual.Lines == 0 ? ',' : best.separator;
    }

    /// <summary>Titles and comments above a table are no cells, and their quotation marks quote nothing.</summary>
    private static string WithoutTitleQuotes(string text, char separator)
    {
        var end = 0;
        while (text.IndexOf('\n', end) is >= 0 and var next && text[end..next] is var line && !line.StartsWith('"')
            && (!line.Contains(separator) || (line.StartsWith('#') && !line.Contains($"{separator}\"", StringComparison.Ordinal))))
            end = next + 1;
        var top = text.IndexOf(separator, end) < 0 ? "" : text[..end];
        return top.Contains('"') ? top.Replace('"', '\'') + text[top.Length..] : text;
    }

    /// <summary>
    /// One patient's invalid byte makes the whole file Windows-1252, which changes the letters of the lines that are UTF-8. Differential
    /// privacy forbids that.
    /// </summary>
    private static bool MixesEncodings(ReadOnlySpan<byte> bytes, TableMap map)
    {
        var hasMark = bytes.StartsWith(Encoding.UTF8.Preamble);
        if ((map.Encoding.Length > 0 && !hasMark) || bytes is [0xFF, 0xFE, ..] or [0xFE, 0xFF, ..] || Utf8.IsValid(bytes))
            return false;
        foreach (var line in bytes.SplitAny("\r\n"u8))
        {
            if (!Ascii.IsValid(bytes[line]) && Utf8.IsValid(bytes[line]))
                return true;
        }

        return false;
    }
}
