namespace Lamella.Pathology;

/// <summary>
/// Applies the protocol's inclusion criteria in their order. A patient with several rows needs one that meets a criterion, and loses
/// those that fail it.
/// </summary>
internal sealed class EligiblePatients
{
    private readonly Candidates candidates;

    public EligiblePatients(StudyProtocol protocol, SiteMap map, JoinedTables joined, Candidates candidates, CohortProblems problems,
        List<string> notes)
    {
        this.candidates = candidates;
        foreach (var criterion in protocol.Include ?? [])
        {
            var reader = new VariableReader(protocol, map, joined, criterion.Variable);
            var selectsRows = SelectRows(protocol, map, joined, criterion);
            var values = Ids.ToDictionary(id => id, id => selectsRows ? reader.ReadFirst(id) : reader.Read(id));
            var removed = Exclude(Exclusion.Of(criterion), id => !criterion.Includes(reader.Variable, values[id]));
            if (CohortDoubts.OfUnit(reader.Variable, map, values.Values) is { } doubt)
                Doubts.Add(doubt);
            reader.Report(problems, notes);
            if (removed > 0)
                notes.Add(Readable.Counted(removed, $"patient does not meet the criterion on '{criterion.Variable}', or lacks its value.",
                    $"patients do not meet the criterion on '{criterion.Variable}', or lack its value."));
        }
    }

    /// <summary>Gets the patients who meet all criteria, in ordinal order.</summary>
    public List<string> Ids => candidates.Ids;

    /// <summary>Gets the doubts about the units of the criteria's numbers, from their values before each criterion applies.</summary>
    public List<DataDoubt> Doubts { get; } = [];

    /// <summary>Gets the number of patients whom each reason is the first to exclude.</summary>
    public List<(string Reason, int Patients)> Excluded { get; } = [];

    /// <summary>Applies the criteria to the rows of all patients, and excludes nobody. Those without a column are skipped.</summary>
    public static void SelectRows(StudyProtocol protocol, SiteMap map, JoinedTables joined)
    {
        foreach (var criterion in protocol.Include ?? [])
            SelectRows(protocol, map, joined, criterion);
    }

    /// <summary>Lists the criteria that each patient fails, by their variables. Criteria without a column are skipped.</summary>
    public static ILookup<string, string> ListUnmet(StudyProtocol protocol, SiteMap map, JoinedTables joined)
    {
        var unmet = new List<(string Patient, string Variable)>();
        foreach (var criterion in protocol.Include ?? [])
        {
            if (map.Times.ContainsKey(criterion.Variable) || !joined.Has(VariableReader.SourceOf(map, criterion.Variable).To[0]))
                continue;

            var reader = new VariableReader(protocol, map, joined, criterion.Variable);
            var values = joined.Patients.ToDictionary(id => id, reader.ReadFirst);

            // A column that is empty, or has only codes of its own, says nothing about who is included.
            if (values.Values.All(double.IsNaN))
                continue;

            var failing = joined.Patients.Where(id => !criterion.Includes(reader.Variable, values[id]));
            unmet.AddRange(failing.Select(id => (id, criterion.Variable)));
        }

        return unmet.ToLookup(entry => entry.Patient, entry => entry.Variable);
    }

    /// <summary>Excludes further patients, and returns their number.</summary>
    public int Exclude(Exclusion reason, Predicate<string> isExcluded)
    {
        var removed = candidates.Exclude(reason, isExcluded);
        Excluded.Add((reason.Reason, removed));
        return removed;
    }

    /// <returns>Whether the criterion is one on rows. An outcome, or a time from several columns, belongs to the whole patient.</returns>
    private static bool SelectRows(StudyProtocol protocol, SiteMap map, JoinedTables joined, Criterion criterion)
    {
        var name = criterion.Variable;
        if (protocol.Task.OutcomeVariables.Contains(name) || map.Times.ContainsKey(name) || map.HasNoColumnFor(name))
            return false;
        var variable = protocol.Dictionary.First(v => v.Name == name);
        var column = VariableReader.SourceOf(map, name).To[0];
        return joined.Select(column, table =>
        {
            var cells = new CellReader(table, column, variable, map, holdsDates: false, joined.IsolatesPatients);
            return new RowCondition(table, column, criterion.DescribeExclusion(), Judge)
            {
                IsAboutSlides = SlideColumns.DescribesSlides(name) || SlideColumns.DescribesSlides(column),
            };

            bool? Judge(TableRow row)
            {
                var cell = table.Cell(row, column);
                var (kind, value) = cells.Read(cell);
                if (joined.IsolatesPatients && kind is CellKind.Ambiguous or CellKind.Invalid && NumberCell.IsAmbiguous(cell))
                    joined.RequireDecimalMark(table, column);
                return double.IsNaN(value) ? null : criterion.Includes(variable, value);
            }
        });
    }
}
