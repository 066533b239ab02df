using static Lamella.Bench.UntidyWay;

namespace Lamella.Bench;

/// <summary>Saves the rows of a made-up table as text or as a workbook, and notes each row's line.</summary>
internal sealed class UntidyTableFile(UntidyPlan plan, UntidyHeader header)
{
    private readonly UntidyChance chance = new(plan.Seed, "table");

    /// <returns>The table's path.</returns>
    public string Write(List<SavedRow> rows, string folder)
    {
        var isWorkbook = plan.Has(UntidyWay.Workbook) || plan.Has(OutcomeOnSecondSheet);
        var name = isWorkbook ? "patients.xlsx" : "patients.csv";
        if (plan.Has(OddTablePath))
            name = $"\u00c9tude \u75c5\u7406 (copy 2)/{name.ToUpperInvariant()}";

        var path = Path.Combine(folder, name);
        Directory.CreateDirectory(Path.GetDirectoryName(path)!);
        if (isWorkbook)
            WriteWorkbook(rows, path);
        else
            File.WriteAllText(path, ToText(rows), ChooseEncoding());
        return path;
    }

    /// <summary>A spreadsheet stores what looks like a number or a date as one.</summary>
    private static object ToWorkbookCell(string cell)
    {
        if (DateOnly.TryParseExact(cell, UntidyCells.PlainDate, out var date))
            return (date.ToDateTime(TimeOnly.MinValue).ToOADate(), "dd.mm.yyyy");

        var isNumber = double.TryParse(cell, NumberStyles.Float, CultureInfo.InvariantCulture, out var number) && double.IsFinite(number);
        return isNumber ? number : cell;
    }

    private void WriteWorkbook(List<SavedRow> rows, string path)
    {
        foreach (var (index, row) in rows.Index())
            row.Line = index + 1;
        if (!plan.Has(OutcomeOnSecondSheet))
        {
            WorkbookFile.Write(path, ("Patients", ToSheet(header.Fields)));
            return;
        }

        var outcomes = header.OnSecondSheet;
        var others = header.Fields.Except(outcomes);
        WorkbookFile.Write(path, ("Patients", ToSheet(others)), ("Course", ToSheet(outcomes.Prepend(TableField.PatientId))));

        IEnumerable<object[]> ToSheet(IEnumerable<TableField> fields)
        {
            var places = fields.Select(field => header.Fields.IndexOf(field)).ToArray();
            return rows.Select(row => Array.ConvertAll(places, place => ToWorkbookCell(row.Cells.ElementAtOrDefault(place) ?? "")));
        }
    }

    private string ToText(List<SavedRow> rows)
    {
        var separator = ChooseSeparator();
        var lines = new List<string>();
        if (plan.Has(SeparatorLine))
            lines.Add($"sep={separator}");

        var lineCount = lines.Count;
        foreach (var row in rows)
        {
            row.Line = lineCount + 1;
            lines.Add(row.IsBare ? row.Cells[0] : ToLine(row, separator));
            lineCount += 1 + lines[^1].Count('\n');
        }

        var text = string.Concat(lines.Select(line => line + ChooseLineEnd()));
        return plan.Has(NoFinalLineEnd) ? text.TrimEnd('\r', '\n') : text;
    }

    private string ToLine(SavedRow row, char separator)
    {
        var between = plan.Has(SpaceAfterSeparator) ? $"{separator} " : $"{separator}";
        var end = plan.Has(TrailingSeparator) ? $"{separator}" : "";
        return string.Join(between, row.Cells.Select(cell => Quote(cell, separator))) + end;
    }

    private string Quote(string cell, char separator)
    {
        var needsQuotes = cell.AsSpan().ContainsAny(separator, '"', '\n');
        return needsQuotes || plan.Has(QuotedCells) ? $"\"{cell.Replace("\"", "\"\"")}\"" : cell;
    }

    private char ChooseSeparator()
    {
        if (plan.Has(Tabs))
            return '\t';
        return plan.Has(Semicolons) || plan.Has(SeparatorLine) ? ';' : ',';
    }

    private string ChooseLineEnd()
    {
        if (plan.Has(MixedLineEnds))
            return chance.Pick("\n", "\r\n");
        if (plan.Has(OldMacLineEnds))
            return "\r";
        return plan.Has(WindowsLineEnds) ? "\r\n" : "\n";
    }

    private Encoding ChooseEncoding()
    {
        if (plan.Has(Utf16))
            return Encoding.Unicode;

        // The tables' letters are the same in Latin-1 and in Windows-1252.
        return plan.Has(Windows1252) ? Encoding.Latin1 : new UTF8Encoding(encoderShouldEmitUTF8Identifier: plan.Has(ByteOrderMark));
    }
}
