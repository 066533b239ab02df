namespace Lamella.Protocols;

/// <summary>Completes the rows of a table with several for a patient, such as an export of visits, from each other.</summary>
internal static class VisitRows
{
    /// <summary>Fewer patients whose rows differ are mistakes, which the check reports.</summary>
    private const int MinDiffering = 5;

    /// <param name="site">The column that names the hospital, whose patients may have the ids of another's; null for none.</param>
    public static DraftTable Merge(DraftTable table, string patient, string? site)
    {
        var ids = table.Columns.First(c => c.Name == patient).Cells;
        var patients = Enumerable.Range(0, ids.Length).GroupBy(row => ids[row]).Select(rows => rows.ToArray())
            .Where(rows => rows.Length > 1).ToList();
        if (patients.Count == 0)
            return table;
        if (table.Columns.FirstOrDefault(c => c.Name == site) is { } hospitals)
        {
            var filled = Fill(hospitals, patients, out _);
            patients = [.. patients.SelectMany(rows => rows.GroupBy(row => filled.Cells[row])).Select(rows => rows.ToArray())
                .Where(rows => rows.Length > 1)];
        }

        return table with { Columns = [.. table.Columns.Select(Complete)] };

        DraftColumn Complete(DraftColumn column)
        {
            var filled = Fill(column, patients, out var differing);
            if (differing >= MinDiffering && 4 * differing > patients.Count)
                table.Decisions.OfVisits.Add(column.Name);
            return filled;
        }
    }

    /// <param name="differing">The number of patients with several values, whose rows stay as they are.</param>
    private static DraftColumn Fill(DraftColumn column, List<int[]> patients, out int differing)
    {
        var (cells, missing) = (column.Cells.ToArray(), DraftGuess.Missing(column));
        differing = 0;
        foreach (var rows in patients)
        {
            var known = rows.Select(row => cells[row]).Where(cell => cell.Length > 0 && !missing.Contains(cell))
                .DistinctBy(CodeNormaliser.KeyOf).ToList();
            differing += known.Count > 1 ? 1 : 0;
            foreach (var row in known.Count == 1 ? rows : [])
                cells[row] = known[0];
        }

        return column with { Cells = [.. cells] };
    }
}
