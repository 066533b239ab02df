using System.Text.RegularExpressions;
using ExcelDataReader;

namespace Lamella.Pathology;

/// <summary>Reads a sheet of an Excel workbook as text, in full precision. Formulas give their saved results.</summary>
internal static partial class Workbook
{
    /// <summary>Rows among which a sheet has its column names.</summary>
    private const int TopRows = 30;

    static Workbook() => Encoding.RegisterProvider(CodePagesEncodingProvider.Instance);

    /// <summary>Gets whether a file starts like a workbook, new or old.</summary>
    public static bool Is(byte[] bytes) => bytes is [(byte)'P', (byte)'K', 3, 4, ..] or [0xD0, 0xCF, 0x11, 0xE0, ..];

    /// <summary>Reads the map's sheet, else the largest visible one; one with the patients' ids goes first.</summary>
    /// <exception cref="LamellaException"><see cref="ErrorCodes.TableUnreadable"/>.</exception>
    public static TableContent Read(byte[] bytes, TableMap map)
    {
        var (names, sheets) = (new List<string>(),
            new List<(string Name, bool IsVisible, List<TableRow> Rows, int Filled, List<int> Hidden)>());
        PlainWorkbook plain;
        try
        {
            plain = new PlainWorkbook(bytes, map);
            using var reader = ExcelReaderFactory.CreateReader(new MemoryStream(plain.Bytes));
            do
            {
                names.Add(reader.Name);
                if (map.Sheet.Length > 0 && CodeNormaliser.KeyOf(map.Sheet) != CodeNormaliser.KeyOf(reader.Name))
                    continue;
                var (rows, hidden) = ReadSheet(reader, map);
                sheets.Add((reader.Name, reader.VisibleState == "visible", rows, FillMerged(rows, reader.MergeCells ?? []), hidden));
            }
            while (reader.NextResult());
        }
        catch (Exception fault) when (fault is not (LamellaException or OutOfMemoryException))
        {
            // An OpenDocument file states its media type, usually uncompressed.
            if (bytes.AsSpan().IndexOf("application/vnd.oasis.opendocument.spreadsheet"u8) >= 0
                || map.File.EndsWith(".ods", StringComparison.OrdinalIgnoreCase))
            {
                throw new LamellaException(ErrorCodes.TableUnreadable,
                    $"'{map.File}' is an OpenDocument spreadsheet (.ods), which is not supported.", "Save it as .xlsx or CSV.", fault);
            }

            // The library throws whatever a damaged file leads to.
            throw new LamellaException(ErrorCodes.TableUnreadable, $"'{map.File}' is damaged, has a password, or is not an Excel workbook.",
                "Open it, and save it without a password as .xlsx or CSV.", fault);
        }

        if (sheets.Count == 0)
            throw new LamellaException(ErrorCodes.TableUnreadable, $"'{map.File}' has no sheet '{map.Sheet}'.",
                $"Name one of its sheets: {string.Join(", ", names)}.");
        var chosen = sheets.MaxBy(s => (s.IsVisible, HasPatients(s.Rows, map), s.Rows.Sum(r => (long)r.Cells.Count(c => c.Length > 0))));
        List<string> notes = [.. plain.Describe(chosen.Name, map.File)];
        if (chosen.Hidden is [var first, ..])
            notes.Add($"In {map.File}, hidden rows are read like all others: {Readable.Counted(chosen.Hidden.Count, "row")}, first line "
                + $"{first}. "
                + "To leave patients out, delete their rows, or select patients by an inclusion criterion or the map's 'where'.");
        if (chosen.Filled > 0)
            notes.Add($"In {map.File}, a cell that is merged over several rows counts for each of them.");

        var guesses = new List<TableGuess>();
        if (sheets.Count(sheet => sheet.IsVisible == chosen.IsVisible && HasPatients(sheet.Rows, map)) > 1)
        {
            guesses.Add(new("several sheets have the patients' ids",
                $"Save the sheet alone, or add to the table's entry in the site's map: sheet: {DataDoubt.Quote(chosen.Name)}"));
        }

        if (plain.FindStray(chosen.Name) is { } stray)
            guesses.Add(new($"cell {stray} lies far from the table", "Delete it, or the empty rows and columns before it."));
        return new TableContent(chosen.Rows, notes)
        {
            Guesses = guesses,
            Sheet = chosen.Name,
            OtherSheets = [.. sheets.Where(s => s.Name != chosen.Name && s.Rows.Count > 0).Select(s => s.Name)],
        };
    }

    /// <summary>Copies each merged cell into the rows that it covers.</summary>
    /// <returns>The number of cells that were filled.</returns>
    private static int FillMerged(List<TableRow> rows, CellRange[] merged)
    {
        var (lines, filled) = (rows.ConvertAll(r => r.Line), 0);
        foreach (var range in merged)
        {
            var (top, column) = (lines.BinarySearch(range.FromRow + 1), range.FromColumn);
            var cell = top < 0 ? "" : TableHeader.At(rows[top], column);
            for (var i = top + 1; cell.Length > 0 && i < rows.Count && lines[i] <= range.ToRow + 1; i++, filled++)
                rows[i] = rows[i] with { Cells = [.. rows[i].Cells.Select((own, at) => at == column ? cell : own)] };
        }

        return filled;
    }

    private static bool HasPatients(List<TableRow> rows, TableMap map) =>
        rows.Take(TopRows).SelectMany(r => r.Cells)
            .Any(c => map.Patient.Length > 0 ? c.Equals(map.Patient, StringComparison.OrdinalIgnoreCase) : PatientColumnName.IsUsual(c));

    private static (List<TableRow> Rows, List<int> Hidden) ReadSheet(IExcelDataReader reader, TableMap map)
    {
        List<int> hidden = [];
        var (rows, same) = (new List<(int Line, string[] Cells)>(), new SameCells());
        for (var line = 1; reader.Read(); line++)
        {
            var width = reader.FieldCount;
            while (width > 0 && TextOf(reader, width - 1).Length == 0)
                width--;
            if (width > 0 && reader.RowHeight == 0)
                hidden.Add(line);
            if (width > 0)
                rows.Add((line, [.. Enumerable.Range(0, width).Select(i => same.Of(TextOf(reader, i)))]));
        }

        var widest = rows.Select(r => r.Cells.Length).DefaultIfEmpty().Max();
        TableLimits.RequireSize(map, (long)widest * rows.Count);
        return (rows.ConvertAll(r => TableLimits.Require(map, r.Line, [.. r.Cells, .. Enumerable.Repeat("", widest - r.Cells.Length)])),
            hidden);
    }

    private static string TextOf(IExcelDataReader reader, int column) => reader.GetValue(column) switch
    {
        null => "",
        double number => TextOf(number, reader.GetNumberFormatString(column) ?? ""),
        DateTime date => date.ToString("yyyy-MM-dd", CultureInfo.InvariantCulture),
        bool flag => flag ? "TRUE" : "FALSE",
        var other => Convert.ToString(other, CultureInfo.InvariantCulture)!.Trim(),
    };

    /// <summary>Writes a number as its format shows it where that changes what it says: a percentage, or leading zeros.</summary>
    private static string TextOf(double number, string format)
    {
        if (Zeros().IsMatch(format) && double.IsInteger(number))
            return number.ToString(format, CultureInfo.InvariantCulture);
        var isPercent = Percent().IsMatch(format);
        var text = (isPercent ? number * 100 : number).ToString(isPercent ? "G15" : "R", CultureInfo.InvariantCulture);

        // With a fourth decimal, the point cannot be taken for a mark between thousands.
        return text + (NumberCell.IsAmbiguous(text) ? "0" : "") + (isPercent ? "%" : "");
    }

    [GeneratedRegex(@"^0{2,}\z")]
    private static partial Regex Zeros();

    [GeneratedRegex(@"^[^""]*(?<!\\)%")]
    private static partial Regex Percent();
}
