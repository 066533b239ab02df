using System.Collections.Concurrent;

namespace Lamella.Pathology;

/// <summary>A table from delimited text or a workbook. All cells stay text, so ids keep their leading zeros.</summary>
internal sealed class DelimitedTable
{
    private readonly TableLayout layout;
    private readonly IEnumerable<TableGuess> guesses;
    private readonly Dictionary<string, int> index, indexIgnoringCase;
    private readonly ConcurrentDictionary<string, string[]> distinct = new();

    private DelimitedTable(TableMap map, TableLayout layout, TableContent content)
    {
        (Map, Rows, Sheet, this.layout) = (map, layout.Rows, content.Sheet, layout);
        (Separator, OtherSheets) = (content.Separator, content.OtherSheets);
        index = layout.Columns.Select((name, i) => (name, i)).DistinctBy(c => c.name).ToDictionary(c => c.name, c => c.i);
        foreach (var (name, i) in index.ToList())
            index.TryAdd(ComposedText.Of(name), i);
        indexIgnoringCase = index.GroupBy(c => c.Key, c => c.Value, StringComparer.OrdinalIgnoreCase)
            .Where(same => same.Count() == 1 && !layout.Repeated.Contains(same.Key))
            .ToDictionary(same => same.Key, same => same.First(), StringComparer.OrdinalIgnoreCase);
        Columns = [.. layout.Columns.Except(layout.Repeated).Where(name => name.Length > 0)];
        UniqueColumns = [.. layout.Columns.CountBy(name => name).Where(same => same is { Key: not "", Value: 1 }).Select(same => same.Key)];
        guesses = content.Guesses;
        IsEncodingUnknown = content.IsEncodingUnknown;
        HeaderRow = layout.Header.First > 0 ? layout.Header.Line : null;
        SheetsNote = OtherSheets.Count == 0 ? null
            : $"Sheet '{Sheet}' of {map.File} is read, not {string.Join(", ", OtherSheets.Select(s => $"'{s}'"))}.";
        Notes = [.. new[] { SheetsNote }.OfType<string>(), .. content.Notes, .. layout.Notes];
    }

    /// <summary>Gets the map's entry for the table.</summary>
    public TableMap Map { get; }

    /// <summary>Gets the column names, trimmed, without those that several columns have.</summary>
    public IReadOnlyList<string> Columns { get; }

    /// <summary>Gets the rows in file order, without empty lines, titles, comments and totals.</summary>
    public IReadOnlyList<TableRow> Rows { get; }

    /// <summary>Gets the sheet that was read; empty for text.</summary>
    public string Sheet { get; }

    /// <summary>Gets the other sheets that have cells; empty if the map names the sheet.</summary>
    public IReadOnlyList<string> OtherSheets { get; }

    /// <summary>Gets the separator of text; null for a workbook.</summary>
    public char? Separator { get; }

    /// <summary>Gets the line of the column names; null if nothing stands above them.</summary>
    public int? HeaderRow { get; }

    /// <summary>Gets sentences that name the sheets and lines which were not read, or were read in an unusual way.</summary>
    public IReadOnlyList<string> Notes { get; }

    /// <summary>Gets the one of the <see cref="Notes"/> which names the <see cref="OtherSheets"/>; null without any.</summary>
    public string? SheetsNote { get; }

    /// <inheritdoc cref="TableContent.IsEncodingUnknown"/>
    internal bool IsEncodingUnknown { get; }

    /// <summary>Gets the likely cause if a column is not found, after a line break; empty if the names are surely read rightly.</summary>
    internal string EncodingAdvice => !IsEncodingUnknown || Columns.All(name => Ascii.IsValid(name)) ? ""
        : $"\n'{Map.File}' is not in UTF-8, so it was read as Windows-1252. If these names look wrong, it has another encoding: "
            + "open it in Excel, and save it as CSV UTF-8 or as .xlsx.";

    /// <summary>Gets the names that occur once. <see cref="Columns"/> also has a repeated one, as long as all its cells agree.</summary>
    internal IReadOnlyList<string> UniqueColumns { get; }

    /// <inheritdoc cref="TableLayout.Skipped"/>
    internal IReadOnlyList<(int Line, string Why)> SkippedLines => layout.Skipped;

    /// <summary>Reads a table. Detects what the map does not state.</summary>
    /// <param name="map">The file and its format.</param>
    /// <exception cref="LamellaException"><see cref="ErrorCodes.FileMissing"/>, <see cref="ErrorCodes.TableUnreadable"/>.</exception>
    public static DelimitedTable Read(string folder, TableMap map)
    {
        var faults = new List<LamellaException>();
        var table = Read(folder, map, faults);
        return faults.Count > 0 ? throw faults[0] : table!.GetNameFault(map.Patient) is { } fault ? throw fault : table;
    }

    /// <summary>Reads a table as far as possible and collects all errors.</summary>
    /// <param name="map">The file and its format.</param>
    /// <param name="faults">Receives the errors. Use a table with errors only to find more of them.</param>
    /// <returns>The table; null if the file is missing or unreadable.</returns>
    internal static DelimitedTable? Read(string folder, TableMap map, List<LamellaException> faults)
    {
        try
        {
            var bytes = ReadBytes(Path.Combine(folder, map.File), map);
            var content = Workbook.Is(bytes) ? Workbook.Read(bytes, map) : TableText.Read(bytes, map, faults);
            return content.Rows.Count > 0 ? new DelimitedTable(map, new TableLayout(content.Rows, map, faults), content)
                : faults.Count > 0 ? null : throw TableLayout.Unreadable(map, 1, "the file is empty");
        }
        catch (LamellaException fault)
        {
            faults.Add(fault);
            return null;
        }
    }

    /// <summary>Returns true if the table has a column. Letter case matters only between names that differ in nothing else.</summary>
    public bool Has(string column) => HasAny(column) ? !layout.Repeated.Contains(column) : indexIgnoringCase.ContainsKey(column);

    /// <summary>Returns true if one column or more have exactly this name.</summary>
    internal bool HasAny(string column) => index.ContainsKey(column);

    /// <summary>Gets the text of a cell, trimmed.</summary>
    public string Cell(TableRow row, string column) => row.Cells[IndexOf(column)];

    /// <summary>Gets a column's name as the header spells it.</summary>
    internal string NameOf(string column) => layout.Columns[IndexOf(column)];

    /// <summary>Lists what was decided from several patients' rows. The table must have the map's column of ids.</summary>
    internal IEnumerable<TableGuess> ListGuesses() =>
        layout.FindGuessedRows(IndexOf(Map.Patient)) is { } ofRows ? guesses.Append(ofRows) : guesses;

    /// <summary>Gets the error of a column that is needed although several have its name; null for any other.</summary>
    internal LamellaException? GetNameFault(string column) =>
        layout.Repeated.Contains(column) ? TableLayout.Unreadable(Map, layout.Header.Line, $"column '{column}' occurs twice") : null;

    /// <summary>Gets the different cells of a column, without the empty one.</summary>
    internal string[] DistinctCells(string column) =>
        distinct.GetOrAdd(column, _ => [.. Rows.Select(row => Cell(row, column)).Where(cell => cell.Length > 0).Distinct()]);

    private static byte[] ReadBytes(string path, TableMap map)
    {
        if (!File.Exists(path))
            throw new LamellaException(ErrorCodes.FileMissing, $"The table '{path}' does not exist.", "Correct the path in the site's "
                + "map. It is relative to the site's data folder.");

        // A named pipe has no length, and opening it would wait for a writer.
        var length = ((FileInfo?)File.ResolveLinkTarget(path, returnFinalTarget: true) ?? new FileInfo(path)).Length;
        TableLimits.RequireSize(map, length);
        return length == 0 ? [] : File.ReadAllBytes(path);
    }

    private int IndexOf(string column) => index.TryGetValue(column, out var at) ? at : indexIgnoringCase[column];
}
