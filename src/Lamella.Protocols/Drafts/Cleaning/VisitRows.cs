namespace Lamella.Protocols;

/// <summary>Completes the rows of a table with several for a patient, such as an export of visits, from each other.</summary>
internal static class VisitRows
{
    /// <summary>Lists the rows of each patient.</summary>
    /// <param name="site">The column that names the hospital, whose patients may have the ids of another's; empty for none.</param>
    public static List<int[]> ListPatients(DraftTable table, string patient, string site)
    {
        var ids = table.Columns.First(c => c.Name == patient).Cells;
        var patients = Enumerable.Range(0, ids.Length).GroupBy(row => ids[row]).Select(rows => rows.ToArray()).ToList();
        if (CommonColumns.Named(table, site) is not { } hospitals)
            return patients;
        var filled = Fill(hospitals, patients, out _);
        return [.. patients.SelectMany(rows => rows.GroupBy(row => filled.Cells[row])).Select(rows => rows.ToArray())];
    }

    /// <summary>Gets whether some patient has several values in a column.</summary>
    public static bool Differs(DraftColumn column, List<int[]> patients)
    {
        Fill(column, patients, out var differing);
        return differing > 0;
    }

    /// <inheritdoc cref="ListPatients" path="/param"/>
    public static DraftTable Merge(DraftTable table, string patient, string site)
    {
        var patients = ListPatients(table, patient, site).FindAll(rows => rows.Length > 1);
        if (patients.Count == 0)
            return table;
        return table with { Columns = [.. table.Columns.Select(column => Fill(column, patients, out _))] };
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
