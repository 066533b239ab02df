namespace Lamella.Pathology;

/// <summary>Divides the map of a table with several hospitals into a map for each.</summary>
internal static class HospitalMaps
{
    /// <summary>Checks that an id is one patient, in a table whose hospitals nobody has named.</summary>
    /// <param name="map">A map with paths in full.</param>
    /// <param name="dividing">The columns by which the model's study divided its patients.</param>
    /// <exception cref="LamellaException"><see cref="ErrorCodes.PatientContradicts"/>.</exception>
    public static void RequireOnePerId(SiteMap map, IEnumerable<string> dividing)
    {
        var joined = new JoinedTables(folder: "/", map, new CohortProblems(null), notes: []);
        var table = joined.Tables[0];
        foreach (var column in table.Columns.Where(ColumnName.IsOfHospital).Union(dividing).Where(table.Has))
        {
            var rows = joined.Patients.SelectMany(id => joined.ListCells(table, column, id), (id, cell) => (id, cell));
            if (RepeatedIds.List(rows) is not [var example, ..] repeated)
                continue;

            throw new LamellaException(ErrorCodes.PatientContradicts,
                $"Column '{column}' has several values for {Readable.Counted(repeated.Count, "id")}, such as {example}.",
                $"If it names hospitals that number their own patients, add: --site {ShellWord.Quote(column)}\n"
                    + "If each id is one person, give all her rows the same value.");
        }
    }

    /// <param name="map">A map with paths in full.</param>
    /// <returns>The maps, by the hospitals' names in the column.</returns>
    /// <exception cref="LamellaException">The tables are invalid, or lack the column.</exception>
    public static SortedDictionary<string, SiteMap> Divide(SiteMap map, string column)
    {
        var problems = new CohortProblems(null);
        var joined = new JoinedTables(folder: "/", map, problems, notes: []);
        var table = joined.Require(column, "--site");
        problems.ThrowIfAny();

        var cells = joined.Patients.SelectMany(patient => joined.RowsOf(table!, patient)).Select(row => table!.Cell(row, column));
        var names = cells.DistinctBy(CodeNormaliser.KeyOf).Where(cell => cell.Length > 0 && !MissingValue.IsUsualMark(cell, []));
        var maps = new SortedDictionary<string, SiteMap>(StringComparer.Ordinal);
        foreach (var name in names)
            maps[name] = map with { Where = map.Where.SetItem(column, [name]) };
        if (maps.Count == 0)
            throw new LamellaException(ErrorCodes.CohortEmpty, $"Column '{column}' names no hospital.", "Correct --site.");
        return maps;
    }
}
