namespace Lamella.Pathology;

/// <summary>
/// Joins a site's tables by patient. The first table defines the patients, and each column comes from the first table that has it. The
/// map's filter is applied first.
/// </summary>
internal sealed class JoinedTables
{
    private readonly List<DelimitedTable> tables = [];
    private readonly SiteMap map;
    private readonly CohortProblems problems;
    private readonly List<Dictionary<string, List<TableRow>>> rowsOf = [];
    private readonly bool lacksOne;

    /// <summary>
    /// Reads and joins the tables. Adds errors to <paramref name="problems"/> and excluded rows to <paramref name="notes"/>.
    /// </summary>
    public JoinedTables(string folder, SiteMap map, CohortProblems problems, List<string> notes)
    {
        (this.map, this.problems) = (map, problems);
        foreach (var entry in map.Tables)
        {
            if (Open(folder, entry) is { } table)
                tables.Add(table);
            else
                lacksOne = true;
        }

        // Without patients, no further checks are possible.
        if (tables.Count == 0 || tables[0].Map != map.Tables[0])
            problems.ThrowIfAny();
        foreach (var column in map.Where.Keys.Order(StringComparer.Ordinal))
            Require(column, "the map's filter");
        if (tables[0].Map.IsLiteral)
            notes.Add("An earlier version added this cohort. Its filters and ids match letter by letter, and a point is "
                + "always decimal. To change that, add it again under a new name.");
        foreach (var table in tables)
            rowsOf.Add(Group(table, notes));
        Patients = [.. rowsOf[0].Keys.Where(p => PassesFilter(p)).Order(StringComparer.Ordinal)];
        NoteJoin(notes);
    }

    /// <summary>Gets the patients' ids in ordinal order.</summary>
    public IReadOnlyList<string> Patients { get; }

    /// <summary>Gets whether a table has a column.</summary>
    public bool Has(string column) => TableWith(column) is not null;

    /// <summary>Finds the table with a column; returns null and adds an error if none has it.</summary>
    public DelimitedTable? Require(string column, string reason)
    {
        if (TableWith(column) is { } table)
        {
            if (table.GetNameFault(column) is { } fault)
                problems.Add(fault);
            return table;
        }

        // An unreadable table may contain the column.
        if (lacksOne)
            return null;
        var all = tables.SelectMany(t => t.Columns).Distinct();
        problems.Add(
            ErrorCodes.ColumnUnknown,
            $"No table has the column '{column}', which {reason} requires.{Spelling.Suggest(column, all)}",
            "Map the variable to a column in the site's map (columns: {variable: column}).");
        return null;
    }

    /// <summary>Gets a patient's rows in one of the tables.</summary>
    public List<TableRow> RowsOf(DelimitedTable table, string patient) => rowsOf[tables.IndexOf(table)].GetValueOrDefault(patient) ?? [];

    private DelimitedTable? TableWith(string column) => tables.Find(t => t.HasAny(column)) ?? tables.Find(t => t.Has(column));

    private DelimitedTable? Open(string folder, TableMap entry)
    {
        var faults = new List<LamellaException>();
        var table = DelimitedTable.Read(folder, entry, faults);
        faults.ForEach(problems.Add);
        if (table?.GetNameFault(entry.Patient) is { } twice)
            problems.Add(twice);
        if (table?.EncodingDoubt is { } doubt)
            problems.Suspect(doubt);
        if (table is null || table.HasAny(entry.Patient) || table.Has(entry.Patient))
            return table;
        problems.Add(ErrorCodes.ColumnUnknown, $"'{entry.File}' has no column "
            + $"'{entry.Patient}'.{Spelling.Suggest(entry.Patient, table.Columns)}",
            $"Write one of these behind 'patient:' in the site's map: {string.Join(", ", table.Columns)}.");
        return null;
    }

    private Dictionary<string, List<TableRow>> Group(DelimitedTable table, List<string> notes)
    {
        notes.AddRange(table.Notes);
        var ids = table.Map.IsLiteral ? StringComparer.Ordinal : ComposedText.Comparer;
        var grouped = table.Rows.GroupBy(row => table.Cell(row, table.Map.Patient), ids)
            .ToDictionary(g => g.Select(row => table.Cell(row, table.Map.Patient)).Min(StringComparer.Ordinal)!, g => g.ToList(), ids);
        if (grouped.Remove("", out var nameless))
            notes.Add($"{nameless.Count} rows of {table.Map.File} have no patient id and are excluded.");
        foreach (var (column, values) in map.Where.Where(filter => TableWith(filter.Key) == table)
            .OrderBy(filter => filter.Key, StringComparer.Ordinal))
            Filter(table, grouped, column, values);
        if (rowsOf.Count > 0 && !table.Map.IsLiteral && MatchIds(grouped, rowsOf[0].Keys) is > 0 and var matched)
            notes.Add($"{matched} ids of {table.Map.File} are matched without leading zeros and letter case.");
        return grouped;
    }

    /// <summary>
    /// Keeps the rows with one of the values, however it is spelt. Exports of visits give such a value once for a patient, so rows without
    /// any are kept if all the patient's others are.
    /// </summary>
    private static void Filter(DelimitedTable table, Dictionary<string, List<TableRow>> grouped, string column,
        ImmutableArray<string> values)
    {
        var keys = values.Select(CodeNormaliser.KeyOf).ToHashSet();
        HashSet<string> passing = [.. values, .. table.DistinctCells(column)
            .Where(cell => !table.Map.IsLiteral && keys.Contains(CodeNormaliser.KeyOf(cell)))];
        foreach (var rows in grouped.Values)
        {
            var stated = rows.Select(row => table.Cell(row, column)).Where(cell => cell.Length > 0).ToList();
            if (table.Map.IsLiteral || stated.Count == 0 || !stated.TrueForAll(passing.Contains))
                rows.RemoveAll(row => !passing.Contains(table.Cell(row, column)));
        }
    }

    /// <summary>Gives patients the ids of the first table, where a spreadsheet changed them and only one id fits.</summary>
    /// <returns>Their number.</returns>
    private static int MatchIds(Dictionary<string, List<TableRow>> grouped, IEnumerable<string> first)
    {
        static Dictionary<string, string> Unique(IEnumerable<string> ids) => ids.GroupBy(CodeNormaliser.KeyOfId)
            .Where(g => g.Count() == 1).ToDictionary(g => g.Key, g => g.First());
        var (known, matched) = (Unique(first), 0);
        foreach (var (key, id) in Unique(grouped.Keys))
        {
            if (known.TryGetValue(key, out var same) && !ComposedText.Comparer.Equals(same, id) && grouped.Remove(id, out var rows))
                (grouped[same], matched) = (rows, matched + 1);
        }

        return matched;
    }

    /// <summary>Returns true if a patient has a matching row in the first table and in every table with a filtered column.</summary>
    private bool PassesFilter(string patient) => tables
        .Select((t, i) => (t, i))
        .Where(x => x.i == 0 || map.Where.Keys.Any(c => TableWith(c) == x.t))
        .All(x => rowsOf[x.i].GetValueOrDefault(patient) is { Count: > 0 });

    private void NoteJoin(List<string> notes)
    {
        for (var i = 1; i < tables.Count; i++)
        {
            var (first, other) = (rowsOf[0].Keys, rowsOf[i]);
            if (first.Count(p => !other.ContainsKey(p)) is var absent and > 0)
                notes.Add($"{absent} patients of {tables[0].Map.File} are not in {tables[i].Map.File}.");
            if (other.Keys.Count(p => !rowsOf[0].ContainsKey(p)) is var extra and > 0)
                notes.Add($"{extra} patients of {tables[i].Map.File} are not in {tables[0].Map.File} and are excluded.");
        }

        if (!map.Where.IsEmpty)
            notes.Add($"{Patients.Count} of {rowsOf[0].Count} patients in the table are used: this site's map selects them by "
                + $"{string.Join(", ", map.Where.Keys.Order(StringComparer.Ordinal).Select(column => $"'{column}'"))}.");
    }
}
