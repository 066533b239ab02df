using static Lamella.Pathology.TableHeader;

namespace Lamella.Pathology;

/// <summary>Separates a table's rows from what people write around them: titles, units, comments, totals and footnotes.</summary>
internal sealed class TableLayout
{
    private const int MaxLinesShown = 5;

    private readonly TableMap map;

    /// <summary>The rows that are kept or skipped by comparison with others.</summary>
    private readonly List<TableRow> compared;

    /// <param name="all">The rows of the file; at least one.</param>
    /// <param name="faults">Receives rows of another length, and a missing header.</param>
    public TableLayout(List<TableRow> all, TableMap map, List<LamellaException> faults)
    {
        this.map = map;
        Header = TableHeader.Find(all, map);
        Rows = all[(Header.Last + 1)..];
        Columns = Header.Names;

        Note(all[..Header.First], "above the column names");
        if (Header.First < Header.Last)
            Notes.Add($"The column names of {map.File} are joined from lines {LinesOf([all[Header.First], all[Header.Last]])}.");
        Skip(Rows.FindAll(IsComment), "comments");
        Skip(Rows.FindAll(r => r.Cells.SequenceEqual(all[Header.Last].Cells)), "repeated column names");
        compared = [.. all[(Header.First + 1)..(Header.Last + 1)], .. Rows];
        Skip([.. Rows.Take(2).TakeWhile(IsDescription)], "labels or units of the columns");
        Skip(ClosingRows.Find(Rows, Columns.Length), "totals or footnotes");
        NameBlankColumns();

        Repeated = [.. Columns.Index().GroupBy(c => c.Item, c => c.Index)
            .Where(same => same.Key.Length > 0 && same.Skip(1).Any(i => Rows.Exists(r => At(r, i) != At(r, same.First()))))
            .Select(same => same.Key)];
        if (Repeated.Exists(c => !double.IsNaN(NumberCell.Parse(c, '.'))))
            faults.Add(Unreadable(map, Header.Line, "it contains values instead of column names"));
        else if (Repeated.Count > 0)
            Notes.Add($"Skipped in {map.File}, as several columns have the name: {string.Join(", ", Repeated.Select(c => $"'{c}'"))}.");
        RemoveUneven(faults);
    }

    public TableHeader Header { get; }

    public string[] Columns { get; }

    public List<TableRow> Rows { get; }

    /// <summary>Gets the names that several different columns have.</summary>
    public List<string> Repeated { get; }

    /// <summary>Gets sentences that name the skipped lines.</summary>
    public List<string> Notes { get; } = [];

    /// <summary>Gets each skipped line, and why it is skipped.</summary>
    public List<(int Line, string Why)> Skipped { get; } = [];

    public static LamellaException Unreadable(TableMap map, int line, string reason) => new(
        ErrorCodes.TableUnreadable,
        $"Invalid table '{map.File}', line {line}: {reason}.",
        new NextStep("Correct the line. If the column names are missing, add them as the first line. If they are in another line, name it "
            + "with --header-row, or headerRow in the map. If the separator was not recognised, add a first line such as: sep=;")
        {
            OnPage = "Correct the line, and put the column names into the first line. Then upload the table.",
        });

    /// <summary>Finds the rows that were skipped although their id may be a patient's, or kept although it is a label.</summary>
    public TableGuess? FindGuessedRows(int idColumn)
    {
        var kept = Rows.Select(row => row.Line).ToHashSet();
        var guessed = compared.FindAll(row =>
        {
            var id = At(row, idColumn);
            var isLabel = id == Columns[idColumn] || PatientColumnName.IsUsual(id) || ClosingRows.IsLabelled(row, id, Columns.Length);
            return id.Length > 0 && isLabel == kept.Contains(row.Line);
        });
        if (guessed.Count == 0)
            return null;
        return new($"these lines may be patients or remarks: {LinesOf(guessed)}", "Delete the lines that are no patients.");
    }

    private bool IsComment(TableRow row)
    {
        // A table that was copied from a chat or a README ends with Markdown's fence.
        var isMarked = row.Cells[0].StartsWith('#') || row.Cells[0] == "```";
        return isMarked && Columns.Length > 1 && (Filled(row) == 1 || row.Cells.Count != Columns.Length);
    }

    /// <summary>Gets whether a row has words of its own in the columns that otherwise hold numbers, and no number anywhere.</summary>
    private bool IsDescription(TableRow row, int index)
    {
        var below = Rows.Skip(2).Take(SampleRows).ToList();
        var words = Enumerable.Range(0, Columns.Length)
            .Where(i => 2 * below.Count(r => !double.IsNaN(NumberCell.Parse(At(r, i), '.'))) > below.Count)
            .Select(i => At(row, i)).Where(cell => cell.Length > 0 && !MissingValue.IsUsualMark(cell, [])).ToList();
        return (words.Distinct().Count() > 1 || (words.Count == 1 && row.Cells[0].Length == 0)) && AreNames(Rows, index);
    }

    /// <summary>Names a column without a header by its place, so that an option can name it. R writes its row names so.</summary>
    private void NameBlankColumns()
    {
        for (var i = 0; i < Columns.Length; i++)
        {
            if (Columns[i].Length == 0 && Rows.Exists(row => At(row, i).Length > 0))
                Columns[i] = $"column {i + 1}";
        }
    }

    /// <summary>Removes rows with more or fewer cells than there are names. Empty cells at the end of a line do not count.</summary>
    private void RemoveUneven(List<LamellaException> faults)
    {
        var (width, named) = (Columns.Length, Array.FindLastIndex(Columns, c => c.Length > 0) + 1);
        var isUsual = Rows.Count(r => r.Cells.Count != width) * 2 > Rows.Count;
        for (var i = 0; i < Rows.Count; i++)
        {
            if (isUsual && Rows[i] is var row && row.Cells.Count >= named && row.Cells.Skip(width).All(c => c.Length == 0))
                Rows[i] = row with { Cells = [.. Enumerable.Range(0, width).Select(c => At(row, c))] };
        }

        var uneven = Rows.FindAll(r => r.Cells.Count != width);
        if (uneven.Count == 0)
            return;
        faults.Add(Unreadable(map, uneven[0].Line, $"the row has {uneven[0].Cells.Count} cells, but the header has {width}"
            + (uneven.Count > 1 ? $"; {uneven.Count - 1} more rows differ, first in lines {LinesOf(uneven[1..])}" : "")));
        Rows.RemoveAll(r => r.Cells.Count != width);
    }

    private void Skip(List<TableRow> rows, string what)
    {
        Note(rows, $"as {what}");
        var lines = rows.Select(r => r.Line).ToHashSet();
        Rows.RemoveAll(r => lines.Contains(r.Line));
    }

    private void Note(List<TableRow> rows, string why)
    {
        Skipped.AddRange(rows.Select(row => (row.Line, why)));
        if (rows.Count > 0)
            Notes.Add($"Skipped in {map.File}, {why}: line{(rows.Count > 1 ? "s" : "")} {LinesOf(rows)}"
                + $"{(rows.Count > MaxLinesShown ? $" and {rows.Count - MaxLinesShown} more" : "")}.");
    }

    private static string LinesOf(List<TableRow> rows) => string.Join(", ", rows.Take(MaxLinesShown).Select(r => r.Line));
}
