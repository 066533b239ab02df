namespace Lamella.Pathology;

/// <summary>The column names of a table, which may stand below titles and comments, and take two rows.</summary>
/// <param name="First">Index of its first row.</param>
/// <param name="Last">Index of its last row.</param>
/// <param name="Line">The line by which a map names it.</param>
internal sealed record TableHeader(string[] Names, int First, int Last, int Line)
{
    /// <summary>Rows that are looked at.</summary>
    public const int SampleRows = 100;

    /// <summary>Finds the header among rows, of which there is at least one.</summary>
    public static TableHeader Find(List<TableRow> all, TableMap map)
    {
        var rows = all.GetRange(0, Math.Min(all.Count, SampleRows));
        var at = map.HeaderRow is { } line ? all.FindIndex(r => r.Line >= line) : FindRow(rows, map.Patient);
        if (at < 0)
            throw TableLayout.Unreadable(map, map.HeaderRow!.Value, "the map's headerRow is below the last row");
        rows = all.GetRange(0, Math.Min(all.Count, at + SampleRows));
        var names = rows[at].Cells;
        var gaps = Enumerable.Range(0, names.Count).Where(i => names[i].Length == 0 && rows.Skip(at + 2).Any(r => At(r, i).Length > 0))
            .ToList();
        bool Fills(int row) => gaps.TrueForAll(i => At(rows[row], i).Length > 0);
        var repeats = names.Where(n => n.Length > 0).CountBy(n => n).Any(n => n.Value > 1);
        var (first, last) = gaps.Count == 0 && !repeats ? (at, at)
            : at + 1 < rows.Count && Fills(at + 1) && AreNames(rows, at + 1) ? (at, at + 1)
            : at > 0 && Fills(at - 1) && Filled(rows[at - 1]) > 1 ? (at - 1, at)
            : (at, at);
        var joined = first == last ? [.. names] : Join(rows[first], rows[last], names.Count);

        // An upper row that adds nothing to the names is a title.
        return joined.SequenceEqual(rows[last].Cells) ? new TableHeader(joined, last, last, rows[last].Line)
            : new TableHeader(joined, first, last, rows[at].Line);
    }

    /// <summary>Gets whether a row holds words only, none of which recurs below in its column.</summary>
    public static bool AreNames(List<TableRow> rows, int row) => rows[row].Cells.Index().All(c => c.Item.Length == 0
        || (double.IsNaN(NumberCell.Parse(c.Item, '.')) && !DateCell.IsWritten(c.Item)
            && rows.Skip(row + 1).Take(SampleRows).All(r => At(r, c.Index) != c.Item)));

    public static int Filled(TableRow row) => row.Cells.Count(c => c.Length > 0);

    public static string At(TableRow row, int column) => column < row.Cells.Count ? row.Cells[column] : "";

    /// <summary>Finds the first row that is more than half full, unless names follow it as a comment.</summary>
    private static int FindRow(List<TableRow> rows, string patient)
    {
        var width = rows.Max(Filled);
        var at = rows.FindIndex(r => 2 * Filled(r) > width);
        if (patient.Length > 0 && rows.FindIndex(r => r.Cells.Contains(patient, StringComparer.OrdinalIgnoreCase)) is >= 0 and var named
            && Filled(rows[named]) > 1 && (named < at || rows[at].Cells[0].StartsWith('#')))
            return named;
        var below = rows.FindIndex(at, r => !r.Cells[0].StartsWith('#') && 2 * Filled(r) > width);
        return below <= at ? at : AreNames(rows, below) ? below : below - 1;
    }

    /// <summary>
    /// Joins two rows. An upper cell that spans several columns names a group, and goes in front of names that need it to differ.
    /// </summary>
    private static string[] Join(TableRow upper, TableRow lower, int width)
    {
        var (names, groups) = (new string[width], new string[width]);
        var isComplete = Filled(lower) >= Enumerable.Range(0, width).Count(i => At(upper, i).Length + At(lower, i).Length > 0);
        for (var i = 0; i < width; i++)
        {
            var (above, below) = (At(upper, i), At(lower, i));
            groups[i] = above.Length > 0 || i == 0 ? above : groups[i - 1];
            var isGroup = above.Length == 0 || (i > 0 && groups[i - 1] == above)
                || (At(lower, i + 1).Length > 0 && (At(upper, i + 1).Length == 0 || At(upper, i + 1) == above));
            names[i] = below.Length > 0 && (isComplete || isGroup) ? below : above;
        }

        var counts = names.CountBy(n => n).ToDictionary();
        return [.. names.Select((name, i) => name.Length > 0 && counts[name] > 1 ? $"{groups[i]} {name}".Trim() : name)];
    }
}
