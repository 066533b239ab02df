namespace Lamella.Protocols;

/// <summary>Which column is what, after the author's options and the guesses.</summary>
internal sealed class DraftPlan
{
    private readonly Dictionary<DraftTable, DraftColumn> patients;
    private readonly Dictionary<DraftColumn, DraftScale> scales = [];
    private readonly OutcomeColumns outcomes;

    /// <summary>Decides; a column that is named but not there, or a patient's id or an outcome that no name tells, is refused.</summary>
    /// <exception cref="LamellaException"><see cref="ErrorCodes.ColumnUnknown"/>, <see cref="ErrorCodes.UsageWrong"/>.</exception>
    public DraftPlan(IReadOnlyList<DraftTable> tables, DraftOptions options)
    {
        Tables = tables;
        File = string.Join(", ", tables.Select(table => table.File));

        // 1. The patients, their hospitals, and who is included.
        patients = tables.Zip(FindPatients(tables, options)).ToDictionary();
        var common = new CommonColumns(tables);
        Site = common.Named(options.Site);
        Criteria = new DraftCriteria(options.Include, tables, common);
        Rows = [.. tables.SelectMany(ListRows)];

        // 2. The split and the outcome. Only what every hospital has can be used.
        Partial = [.. common.Others.Where(column => !IsPatientId(column.Name))];
        Columns = [.. common.All.Where(column => column != Site && !IsPatientId(column.Name))];
        Split = Columns.Find(IsSplit);
        outcomes = OutcomeColumns.Find(common, Columns, options) ?? throw NoOutcome();
        if (Time is not null)
            SurvivalColumns.RequireMeaning(this, Event!, options);
        Task = new DraftTask(this, options.Positive);
        UnusedTime = Time is null ? common.Named(options.Time) : null;

        // 3. The hospitals' ids, and the variables.
        Sites = DraftSites.List(Tables, Site);
        Codes = new IncludedCodes(this);
        Candidates = new DraftCandidates(this);
        Candidates.RequireOneOutcome();
        Predictors = Candidates.Find(options.Predictors ?? [], common, "--predictors");
        Confounders = Candidates.Find(options.AdjustFor, common, "--adjust-for");
        Subgroups = options.Subgroups is { } subgroups ? new NamedSubgroups(subgroups, this, common) : null;
        Variables = [.. Columns.Union(common.All).Where(IsUsed)];
        Confirmed = [.. options.Confirmed.Select(FindConfirmed).OfType<string>()];
    }

    public IReadOnlyList<DraftTable> Tables { get; }

    /// <summary>The table, or all of them.</summary>
    public string File { get; }

    public DraftColumn? Site { get; }

    public DraftCriteria Criteria { get; }

    public IncludedCodes Codes { get; }

    /// <inheritdoc cref="DraftOptions.Confirmed"/>
    public IReadOnlyList<string> Confirmed { get; }

    /// <inheritdoc cref="SelectedSlides.Stain"/>
    public string? Stain => Tables[0].Selection.Stain;

    /// <summary>Gets the rows of all tables, in the order of a common column's cells.</summary>
    public IReadOnlyList<(string Patient, string Hospital, bool IsIncluded)> Rows { get; }

    public DraftColumn? Split { get; }

    public DraftColumn? Outcome => outcomes.Outcome;

    public DraftColumn? Time => outcomes.Time;

    /// <summary>Gets a time that the author has named beside an outcome and another event; null for none.</summary>
    public DraftColumn? UnusedTime { get; }

    public DraftColumn? Event => outcomes.Event;

    public DraftTask Task { get; }

    /// <inheritdoc cref="OutcomeColumns.Others"/>
    public IReadOnlyList<DraftColumn> OtherOutcomes => outcomes.Others;

    /// <summary>Gets the columns that every table has, without those of the ids and the hospitals.</summary>
    public List<DraftColumn> Columns { get; }

    public DraftCandidates Candidates { get; }

    /// <inheritdoc cref="DraftOptions.Predictors"/>
    public IReadOnlyList<DraftColumn> Predictors { get; }

    /// <inheritdoc cref="DraftOptions.AdjustFor"/>
    public IReadOnlyList<DraftColumn> Confounders { get; }

    /// <inheritdoc cref="DraftOptions.Subgroups"/>
    public NamedSubgroups? Subgroups { get; }

    /// <summary>Gets the columns that the study reads, in the order of the table.</summary>
    public IReadOnlyList<DraftColumn> Variables { get; }

    /// <summary>Names of columns that not every table has, and the tables that have them.</summary>
    public IReadOnlyList<(string Name, string Files)> Partial { get; }

    /// <summary>Site ids, the cell that stands for each where a column names the hospital, and its table.</summary>
    public IReadOnlyList<(string Id, string Cell, DraftTable Table)> Sites { get; }

    /// <summary>Finds each table's column with the patient's id.</summary>
    /// <exception cref="LamellaException"><see cref="ErrorCodes.ColumnUnknown"/>, <see cref="ErrorCodes.UsageWrong"/>.</exception>
    public static List<DraftColumn> FindPatients(IReadOnlyList<DraftTable> tables, DraftOptions options)
    {
        if (options.Patients.Count > 1 && options.Patients.Count != tables.Count)
            throw new LamellaException(ErrorCodes.UsageWrong, $"--id names {options.Patients.Count} columns for {tables.Count} tables.",
                "Name one column for all tables, or one for each, in the order of the tables.");
        if (options.Site.Length > 0 && tables.Count > 1)
            throw new LamellaException(ErrorCodes.UsageWrong, "--site works only with one table. If you give several, each table is one "
                + "hospital.", "Leave --site out, or give one table.");
        var columns = new List<DraftColumn>();
        foreach (var (i, table) in tables.Index())
        {
            var name = options.Patients.Count > 1 ? options.Patients[i] : options.Patients.FirstOrDefault("");
            var column = CommonColumns.Named(table, name) ?? IdColumns.FindOnly(table);
            columns.Add(column ?? throw NoPatient(table));
        }

        return columns;
    }

    /// <summary>Gets whether a column assigns patients to the training set and the test set.</summary>
    public static bool IsSplit(DraftColumn column)
    {
        if (column.Name.ToUpperInvariant() is not ("SPLIT" or "FOLD" or "SET"))
            return false;
        var marks = DraftGuess.Spellings(column);
        return marks.ContainsKey("train") && marks.ContainsKey("test");
    }

    /// <summary>The column with the patient's id.</summary>
    public DraftColumn PatientOf(DraftTable table) => patients[table];

    /// <summary>Gets the scale of a number, and the hospitals whose values do not fit it.</summary>
    public DraftScale ScaleOf(DraftColumn column)
    {
        if (scales.TryGetValue(column, out var known))
            return known;
        var values = DraftGuess.ValuesOf(column, []);
        var isRead = Tables.SelectMany(t => patients[t].Cells.Select((_, row) => Criteria.Reaches(column, t, row))).ToList();
        var byHospital = Enumerable.Range(0, Rows.Count)
            .Where(row => double.IsFinite(values[row]) && IsCounted(row))
            .DistinctBy(row => Rows[row])
            .ToLookup(row => Rows[row].Hospital, row => values[row]);
        scales[column] = DraftScale.Of(column, byHospital, isTime: column == Time);
        return scales[column];

        // Where a criterion selects the wrong patients, all of the hospital's patients give the scale of the other columns.
        bool IsCounted(int row) =>
            Criteria.Reads(column) ? isRead[row] : HasOutcome(row) && (isRead[row] || HasDoubtfulCriterion(Rows[row].Hospital));
    }

    public bool HasOutcome(int row)
    {
        return Outcome is null ? IsKnown(Time!) && IsKnown(Event!) : IsKnown(Outcome);

        bool IsKnown(DraftColumn column) => column.Cells[row].Length > 0 && !DraftGuess.Missing(column).Contains(column.Cells[row]);
    }

    /// <summary>Gets whether a criterion selects the wrong patients of a hospital, until its map converts the unit.</summary>
    public bool HasDoubtfulCriterion(string hospital) =>
        Criteria.Numbers.Any(column => ScaleOf(column).Doubts.ContainsKey(hospital));

    /// <summary>Gets how <see cref="Rows"/> name one of the <see cref="Sites"/>.</summary>
    public string HospitalOf(DraftTable table, string cell) => Site is null ? table.File : cell;

    /// <summary>Gets the known events and times of each hospital in a survival study.</summary>
    public ILookup<string, (double Event, double Time)> Survival => field ??= ReadSurvival();

    /// <summary>True for the columns that carry the outcome.</summary>
    public bool IsOutcome(DraftColumn column) => column == Outcome || column == Time || column == Event;

    public bool IsPredictor(DraftColumn column) => Predictors.Contains(column);

    public bool IsNumber(DraftColumn column) => column != Event && (column == Time || DraftGuess.TypeOf(column).Type == "number");

    private static LamellaException NoPatient(DraftTable table) => new(
        ErrorCodes.ColumnUnknown, $"No column of '{table.File}' is named like a patient's id.",
        $"Name it with --id COLUMN, or add such a column. If the tables name it differently, give one name for each table, in their "
            + $"order. {CommonColumns.Describe(table)}");

    /// <returns>Null for a column that the study does not use.</returns>
    private string? FindConfirmed(string name)
    {
        if (DataChecks.All.Contains(name))
            return name;
        var column = CommonColumns.Find(Tables[0], name) ?? throw new LamellaException(ErrorCodes.UsageWrong,
            $"Invalid value: --confirm {name}.", $"Name a column, or one of these checks: {string.Join(", ", DataChecks.All)}.");
        return Variables.Any(variable => variable.Name == column.Name) ? column.Name : null;
    }

    private bool IsPatientId(string name) => patients.Values.Any(column => column.Name == name);

    private bool IsUsed(DraftColumn column) =>
        IsPredictor(column) || IsOutcome(column) || Confounders.Contains(column) || Criteria.Reads(column)
        || Subgroups?.Columns.Contains(column) is true;

    private IEnumerable<(string Patient, string Hospital, bool IsIncluded)> ListRows(DraftTable table)
    {
        foreach (var (row, patient) in patients[table].Cells.Index())
            yield return (patient, Site?.Cells[row] ?? table.File, Criteria.Includes(table, row));
    }

    private ILookup<string, (double Event, double Time)> ReadSurvival()
    {
        var events = DraftGuess.ValuesOf(Event!, []);
        var times = DraftGuess.ValuesOf(Time!, []);
        var known = Enumerable.Range(0, Rows.Count).Where(row => !double.IsNaN(events[row] + times[row]));
        return known.ToLookup(row => Rows[row].Hospital, row => (events[row], times[row]));
    }

    private LamellaException NoOutcome() => new(ErrorCodes.UsageWrong, $"No column of '{File}' looks like the outcome.",
        "Name it with --outcome COLUMN, or with --time COLUMN and --event COLUMN for survival. "
            + string.Join(" ", Tables.Select(CommonColumns.Describe)));
}
