namespace Lamella.Cli;

/// <summary>Matches the columns and codes of a new table with a model's variables: by options, by spelling, or by asking.</summary>
/// <param name="given">The words of <c>--match</c>: VARIABLE=COLUMN, or VARIABLE:CELL=CODE. A later one counts.</param>
internal sealed class CohortMatcher(StudyProtocol model, PilotTerminal terminal, IEnumerable<string> given)
{
    private readonly MatchAnswers answers = new(terminal, given);

    /// <summary>Gets whether the table is that of the model's study, so that a new code is only one that no training patient had.</summary>
    public bool IsOfStudyTable { get; init; }

    /// <summary>Gets whether the table must have the outcome. A prediction skips its variables.</summary>
    public bool NeedsOutcome { get; init; } = true;

    /// <summary>Gets the given matches, and those that a person has typed.</summary>
    public IEnumerable<string> Matches => answers.All;

    /// <param name="map">The map of the model's study, with the new tables.</param>
    /// <exception cref="LamellaException">Something has no match, and nobody can be asked.</exception>
    public async Task<SiteMap> MatchAsync(SiteMap map)
    {
        var used = UsedVariables.List(model);
        var variables = model.Dictionary.Where(variable => used.Contains(variable.Name)).ToList();
        answers.RequireKnown(variables);
        if (!NeedsOutcome)
            variables.RemoveAll(variable => model.Task.OutcomeVariables.Contains(variable.Name));

        var tables = map.Tables.Select(table => DelimitedTable.Read(folder: "/", table)).ToList();
        var study = map;
        map = WithoutAbsentColumns(map, tables);
        var columns = new ColumnMatcher(model, tables, answers, terminal);
        foreach (var variable in variables)
            map = await columns.MatchAsync(map, variable);
        answers.RequireAll();

        var codes = new CodeMatcher(model.Task.OutcomeVariables, tables, answers, terminal) { IsOfStudyTable = IsOfStudyTable };
        var numbers = new NumberMatcher(model.Task, tables, answers, terminal) { IsOfStudyTable = IsOfStudyTable, Study = study };
        foreach (var variable in variables.Where(variable => !map.HasNoColumnFor(variable.Name)))
        {
            if (model.Task is SurvivalTask task && task.Event == variable.Name)
            {
                var events = new EventMatcher(task, tables, answers, terminal) { IsOfStudyTable = IsOfStudyTable, Study = study };
                map = await events.MatchAsync(map, variable);
            }
            else
            {
                map = variable.Type == VariableType.Code ? await codes.MatchAsync(map, variable) : numbers.Match(map, variable);
            }
        }

        answers.RequireAll();
        return NeedsOutcome && model.Task is SurvivalTask survival ? DropNegativeTimes(map, survival.Time) : map;
    }

    /// <summary>Reads a few negative times as missing, as a draft does. Many are a column with the other sign, which is refused.</summary>
    private SiteMap DropNegativeTimes(SiteMap map, string time)
    {
        var joined = new JoinedTables(folder: "/", map, new CohortProblems(null), notes: []);
        var reader = new VariableReader(model, map with { Convert = map.Convert.Remove(time) }, joined, time);
        var negative = joined.Patients.Where(id => reader.Read(id) < 0).ToList();
        if (negative.Count == 0 || !SurvivalColumns.AreSlips(negative.Count, joined.Patients.Count(id => double.IsFinite(reader.Read(id)))))
            return map;

        // A map lists the days between two dates, and otherwise the cell as it is written.
        terminal.Say($"'{time}' is negative for {Readable.Counted(negative.Count, "patient")}, and is read as missing.");
        var isOneCell = VariableReader.SourceOf(map, time) is { From: "", To.Length: 1 };
        var cells = negative.Select(id => isOneCell ? reader.ReadCell(id) : $"{reader.Read(id)}");
        var missing = map.MissingIn.GetValueOrDefault(time, []).Union(cells);
        return map with { MissingIn = map.MissingIn.SetItem(time, [.. missing]) };
    }

    /// <summary>Drops what the study's map says about further columns that these tables lack, and finds the order of their dates.</summary>
    private static SiteMap WithoutAbsentColumns(SiteMap map, List<DelimitedTable> tables)
    {
        bool IsAbsent(string column) => !tables.Exists(table => table.Has(column));

        var cells = tables.SelectMany(table => table.Columns.Where(table.Has).SelectMany(table.DistinctCells));
        var order = DateCell.FindOrder(cells.Where(DateCell.IsWritten));
        var lacksStains = map.Columns.TryGetValue(Stains.Column, out var stains) && IsAbsent(stains);
        return map with
        {
            Tables = order.Length == 0 ? map.Tables : [.. map.Tables.Select(table => table with { Dates = order })],
            Where = map.Where.RemoveRange(map.Where.Keys.Where(IsAbsent)),
            Columns = lacksStains ? map.Columns.Remove(Stains.Column) : map.Columns,

            // What a person has confirmed was about the study's own table.
            Confirmed = [],
            Absent = map.Absent.RemoveAll(variable => !IsAbsent(variable)),
        };
    }
}
