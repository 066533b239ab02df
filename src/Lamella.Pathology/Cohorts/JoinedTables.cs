namespace Lamella.Pathology;

/// <summary>
/// Joins a site's tables by patient. The first table defines the patients, and each column comes from the first table that has it. The
/// slide table comes last. The map's filter is applied first.
/// </summary>
internal sealed class JoinedTables
{
    private readonly List<DelimitedTable> tables = [];
    private readonly SiteMap map;
    private readonly CohortProblems problems;
    private readonly List<Dictionary<string, List<TableRow>>> rowsOf = [];
    private readonly List<Dictionary<string, List<TableRow>>> allRowsOf = [];
    private readonly List<RowCondition> conditions = [];
    private readonly List<RowCondition> filters = [];
    private readonly Dictionary<DelimitedTable, Dictionary<string, string>> patientsById = [];
    private readonly bool lacksOne;

    /// <summary>The slide table, unless it is also one of the patient tables.</summary>
    private readonly DelimitedTable? extraTable;

    /// <summary>
    /// Reads and joins the tables. Adds errors to <paramref name="problems"/> and excluded rows to <paramref name="notes"/>.
    /// </summary>
    public JoinedTables(string folder, SiteMap map, CohortProblems problems, List<string> notes, bool isolatesPatients = false)
    {
        IsolatesPatients = isolatesPatients;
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
        SlideTable = OpenSlides(folder);
        IsStore = ListedSlides.IsOfStore(folder, map);
        if (SlideTable is not null && !tables.Contains(SlideTable))
        {
            extraTable = SlideTable;
            tables.Add(SlideTable);
        }

        foreach (var column in map.Where.Keys.Order(StringComparer.Ordinal))
            Require(column, "the map's filter");
        foreach (var table in tables)
        {
            var grouped = Group(table, table == extraTable ? [] : notes);
            allRowsOf.Add(grouped);
            rowsOf.Add(new(grouped, grouped.Comparer));
        }

        if (isolatesPatients)
            IsolationChecks.CheckTables(tables, problems);
        foreach (var (column, values) in map.Where.OrderBy(filter => filter.Key, StringComparer.Ordinal))
            Filter(column, values);
        Patients = [.. rowsOf[0].Keys.Where(p => PassesFilter(p)).Order(StringComparer.Ordinal)];
        NoteJoin(notes);
    }

    /// <summary>Gets the patients' ids in ordinal order.</summary>
    public IReadOnlyList<string> Patients { get; }

    /// <summary>
    /// Gets whether each patient is read from her own rows and the map alone, as differential privacy needs. What only other patients'
    /// rows could decide is then an error.
    /// </summary>
    public bool IsolatesPatients { get; }

    public IReadOnlyList<DelimitedTable> Tables => tables;

    /// <summary>Gets the tables without a further one that only lists slides.</summary>
    public IEnumerable<DelimitedTable> PatientTables => tables.Where(table => table != extraTable);

    /// <summary>Gets the table that links slides to patients; null if the map has none, or it is unreadable.</summary>
    public DelimitedTable? SlideTable { get; }

    /// <inheritdoc cref="ListedSlides.IsOfStore"/>
    public bool IsStore { get; }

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

    /// <summary>Adds the error that a criterion cannot judge a row, which matters also where no variable is read from that row.</summary>
    public void RequireDecimalMark(DelimitedTable table, string column) => problems.Add(ErrorCodes.CodeUnknown,
        $"Column '{column}' of {table.Map.File} has numbers with an unclear mark. {IsolationChecks.Reason}",
        "Write its numbers without marks between thousands.");

    /// <summary>Gets a patient's selected rows in one of the tables.</summary>
    public List<TableRow> RowsOf(DelimitedTable table, string patient) => rowsOf[tables.IndexOf(table)].GetValueOrDefault(patient) ?? [];

    /// <summary>Gets a patient's rows in one of the tables, selected or not.</summary>
    public List<TableRow> AllRowsOf(DelimitedTable table, string patient) =>
        allRowsOf[tables.IndexOf(table)].GetValueOrDefault(patient) ?? [];

    /// <summary>Gets whether the map's filter gives a row to another hospital or cohort, which may use the same ids.</summary>
    public bool IsOfOtherPatients(DelimitedTable table, TableRow row) =>
        filters.Exists(filter => filter.Table == table && !filter.IsAboutSlides && filter.Judge(row) is false);

    /// <summary>Lists the cells of a patient's selected rows, without the empty ones.</summary>
    public IEnumerable<string> ListCells(DelimitedTable table, string column, string patient) =>
        RowsOf(table, patient).Select(row => table.Cell(row, column)).Where(cell => cell.Length > 0);

    /// <summary>Finds the patient of the first table to whom an id of one of the tables belongs; null for none.</summary>
    public string? FindPatient(DelimitedTable table, string id)
    {
        if (!patientsById.TryGetValue(table, out var patients))
        {
            var own = allRowsOf[tables.IndexOf(table)];
            patients = new Dictionary<string, string>(own.Comparer);
            foreach (var patient in allRowsOf[0].Keys.Where(own.ContainsKey))
                patients[table.Cell(own[patient][0], table.Map.Patient)] = patient;
            patientsById[table] = patients;
        }

        return patients.GetValueOrDefault(id);
    }

    /// <summary>Lists the conditions so far on the rows of a table.</summary>
    /// <param name="patient">The only patient whose rows show whether a condition divides patients; null for all.</param>
    public IEnumerable<RowCondition> ConditionsOf(DelimitedTable table, string? patient)
    {
        List<List<TableRow>> surveyed = patient is null ? [.. allRowsOf[tables.IndexOf(table)].Values] : [AllRowsOf(table, patient)];
        foreach (var condition in conditions.Where(condition => condition.Table == table))
        {
            var divides = surveyed.Exists(rows => rows.Count > 1 && rows.Select(condition.Judge).OfType<bool>().Distinct().Count() > 1);
            if (divides || !condition.IsRepeated)
                yield return condition with { DividesPatients = divides };
        }
    }

    /// <summary>Applies a criterion: a patient who has a row that meets it loses the rows that fail it.</summary>
    /// <returns>False if no table has the column.</returns>
    public bool Select(string column, Func<DelimitedTable, RowCondition> describe)
    {
        if (AddCondition(column, describe) is not { } condition)
            return false;
        var selected = rowsOf[tables.IndexOf(condition.Table)];
        foreach (var (patient, rows) in selected.Where(own => own.Value.Exists(row => condition.Judge(row) is true)).ToList())
            selected[patient] = rows.FindAll(row => condition.Judge(row) is not false);
        return true;
    }

    /// <returns>The condition on the column's table; null if no table has the column.</returns>
    private RowCondition? AddCondition(string column, Func<DelimitedTable, RowCondition> describe)
    {
        if (TableWith(column) is not { } table)
            return null;
        var condition = describe(table);
        conditions.Add(condition);

        // The hospital's slide table may state for each slide what a patient table states once. A store has an archive's words for it.
        var isRepeated = SlideTable is not null && SlideTable != table && !IsStore && SlideTable.Has(column);
        if (isRepeated)
            conditions.Add(describe(SlideTable!) with { IsRepeated = true });
        return condition;
    }

    /// <summary>Finds the table from which a column is read; null for none.</summary>
    public DelimitedTable? TableWith(string column)
    {
        var ofPatients = tables.FindAll(table => table != extraTable);
        if ((ofPatients.Find(table => table.HasAny(column)) ?? ofPatients.Find(table => table.Has(column))) is { } found)
            return found;

        // A store has its columns even if no slide states their values.
        var isStated = extraTable?.Has(column) is true && extraTable.DistinctCells(column).Any(cell => cell.Length > 0);
        return isStated ? extraTable : null;
    }

    /// <summary>Opens the slide table. Its errors matter only to a study that reads slides, and are reported there.</summary>
    private DelimitedTable? OpenSlides(string folder)
    {
        if (map.Slides is not { } slides)
            return null;
        var entry = SlideOwnerTable.EntryOf(folder, map, slides);
        var faults = new List<LamellaException>();
        var table = tables.Find(open => open.Map == entry) ?? DelimitedTable.Read(folder, entry, faults);
        return faults.Count == 0 && table is not null && table.Has(slides.Slide) && table.Has(slides.Patient) ? table : null;
    }

    private DelimitedTable? Open(string folder, TableMap entry)
    {
        var faults = new List<LamellaException>();
        var table = DelimitedTable.Read(folder, entry, faults);
        faults.ForEach(problems.Add);
        if (table?.GetNameFault(entry.Patient) is { } twice)
            problems.Add(twice);
        if (table is { IsEncodingUnknown: true })
            problems.MayHaveWrongEncoding = true;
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
        var ids = ComposedText.Comparer;
        var grouped = table.Rows.GroupBy(row => table.Cell(row, table.Map.Patient), ids)
            .ToDictionary(g => g.Select(row => table.Cell(row, table.Map.Patient)).Min(StringComparer.Ordinal)!, g => g.ToList(), ids);
        if (grouped.Remove("", out var nameless))
            notes.Add(Readable.Counted(nameless.Count, $"row of {table.Map.File} has no patient id and is excluded.",
                $"rows of {table.Map.File} have no patient id and are excluded."));
        if (rowsOf.Count > 0 && MatchIds(grouped, rowsOf[0].Keys) is > 0 and var matched)
            notes.Add(Readable.Counted(matched, $"id of {table.Map.File} is", $"ids of {table.Map.File} are")
                + " matched without leading zeros and letter case.");
        return grouped;
    }

    /// <summary>Keeps the rows with one of the values, however it is spelt.</summary>
    private void Filter(string column, ImmutableArray<string> values)
    {
        if (AddCondition(column, table => RowCondition.OfFilter(table, column, values)) is not { } filter)
            return;
        filters.Add(filter);
        filter.KeepMatching(rowsOf[tables.IndexOf(filter.Table)]);

        // Differential privacy lets no other patient's row decide whether a further table's column counts.
        foreach (var other in PatientTables.Where(table => table != filter.Table && table.Has(column)))
        {
            if (!IsolatesPatients && !RepeatedIds.AreJoinedBy(ListStated(filter.Table), ListStated(other)))
                continue;
            filters.Add(RowCondition.OfFilter(other, column, values));
            filters[^1].DropOthers(rowsOf[tables.IndexOf(other)]);
        }

        List<(string, string)> ListStated(DelimitedTable table) =>
            [.. table.Rows.Select(row => (table.Cell(row, table.Map.Patient), table.Cell(row, column)))];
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
        for (var i = 1; i < tables.Count && tables[i] != extraTable; i++)
        {
            var (first, other) = (rowsOf[0].Keys, rowsOf[i]);
            if (first.Count(p => !other.ContainsKey(p)) is var absent and > 0)
                notes.Add(Readable.Counted(absent, $"patient of {tables[0].Map.File} is", $"patients of {tables[0].Map.File} are")
                    + $" not in {tables[i].Map.File}.");
            if (other.Keys.Count(p => !rowsOf[0].ContainsKey(p)) is var extra and > 0)
                notes.Add(Readable.Counted(extra, $"patient of {tables[i].Map.File} is not in {tables[0].Map.File} and is excluded.",
                    $"patients of {tables[i].Map.File} are not in {tables[0].Map.File} and are excluded."));
        }

        if (map.Where.IsEmpty)
            return;

        // Where hospitals number their own patients, the ids do not count the table's patients.
        var hasNamesakes = Patients.Any(id => allRowsOf[0][id].Exists(row => IsOfOtherPatients(tables[0], row)));
        var counted = hasNamesakes ? $"{Patients.Count}" : $"{Patients.Count} of {rowsOf[0].Count}";
        notes.Add($"{counted} patients in the table are used: this site's map selects them by "
            + $"{string.Join(", ", map.Where.Keys.Order(StringComparer.Ordinal).Select(column => $"'{column}'"))}.");
    }
}
