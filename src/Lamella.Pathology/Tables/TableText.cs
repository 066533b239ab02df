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
        text = StrayQuotes.Replace(text, used, strays);
        var malformed = new Dictionary<long, CsvMalformedReason>();
        using var reader = CsvReader.FromText(text, new CsvReaderOptions
        {
            Separator = separator,
            HasHeader = false,
            TrimWhitespace = true,
            TrimInsideQuotes = true,
            TrackLineNumbers = true,
            OnMalformedRecord = record => malformed[record.LineNumber] = record.Reason,
        });
        while (reader.Read())
        {
            var written = reader.Current.ToArray();
            if (malformed.TryGetValue(reader.LineNumber, out var reason) && !IsHarmless(reason, written))
            {
                faults.Add(TableLayout.Unreadable(map, (int)reader.LineNumber, "a quotation mark is misplaced or missing"));
                break;
            }

            var cells = Array.ConvertAll(written, c => same.Of(CsvCell.Read(c.Trim())));
            if (Array.Exists(cells, c => c.Length > 0))
                rows.Add(TableLimits.Require(map, (int)reader.LineNumber, cells));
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
            IsEncodingUnknown = map.Encoding.Length == 0 && !IsUnicode(bytes),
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
            // Only a mark at the start of a cell opens it. A doubled one closes it and opens it again.
            if (text[i] == '"' && (quoted || i == 0 || "\";\t, \r\n".Contains(text[i - 1])))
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

    /// <summary>A mark inside an unquoted cell, or in a comment, is an ordinary character. It could hide a cell that never ends.</summary>
    private static bool IsHarmless(CsvMalformedReason reason, string[] cells) =>
        (reason == CsvMalformedReason.StrayQuote || cells[0].StartsWith('#')) && !cells.Any(cell => cell.AsSpan().ContainsAny('\r', '\n'));

    private static bool IsUnicode(ReadOnlySpan<byte> bytes) => bytes is [0xFF, 0xFE, ..] or [0xFE, 0xFF, ..] || Utf8.IsValid(bytes);

    /// <summary>
    /// One patient's invalid byte makes the whole file Windows-1252, which changes the letters of the lines that are UTF-8. Differential
    /// privacy forbids that.
    /// </summary>
    private static bool MixesEncodings(ReadOnlySpan<byte> bytes, TableMap map)
    {
        var hasMark = bytes.StartsWith(Encoding.UTF8.Preamble);
        if ((map.Encoding.Length > 0 && !hasMark) || IsUnicode(bytes))
            return false;
        foreach (var line in bytes.SplitAny("\r\n"u8))
        {
            if (!Ascii.IsValid(bytes[line]) && Utf8.IsValid(bytes[line]))
                return true;
        }

        return false;
    }
}
