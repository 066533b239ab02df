namespace Lamella.Pathology;

/// <summary>Divides the map of a table with several hospitals into a map for each.</summary>
internal static class HospitalMaps
{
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
