namespace Lamella.Cli;

/// <summary>Translates the cells of a new table into the codes of a model's variable.</summary>
/// <param name="outcomes">The variables of the model's outcome.</param>
internal sealed class CodeMatcher(IEnumerable<string> outcomes, List<DelimitedTable> tables, MatchAnswers answers, PilotTerminal terminal)
{
    /// <inheritdoc cref="CohortMatcher.IsOfStudyTable"/>
    public bool IsOfStudyTable { get; init; }

    /// <exception cref="LamellaException">An answer names no code.</exception>
    public async Task<SiteMap> MatchAsync(SiteMap map, Variable variable)
    {
        var column = VariableReader.SourceOf(map, variable.Name).To[0];
        if (tables.Find(one => one.Has(column)) is not { } table)
            return map;

        var earlier = new CellReader(table, column, variable, map, holdsDates: false, isolatesPatients: false);
        if (!IsOfStudyTable)
            map = CellAnswers.ForgetNumbers(map, variable.Name);

        var reader = new CellReader(table, column, variable, map, holdsDates: false, isolatesPatients: false);
        var cells = table.DistinctCells(column).ToList();
        var unknown = cells.FindAll(cell => reader.Read(cell).Kind == CellKind.Invalid);
        var suggestions = unknown.ToDictionary(cell => cell, cell => Suggest(variable, cell, cells));

        // One unknown number shows that the table counts in its own way, as 1 and 2 for 0 and 1.
        var isShifted = unknown.Exists(cell => CellAnswers.IsNumber(cell) && suggestions[cell] is null);

        // So may a table that has no unknown number, if the model's own table meant something else by one of its numbers.
        isShifted |= cells.Exists(cell => CellAnswers.IsNumber(cell) && Differs(earlier.Read(cell).Value, reader.Read(cell).Value));
        var own = new CellAnswers(variable, variable.Codes, answers, terminal);
        foreach (var cell in cells)
        {
            var isDoubtful = isShifted && CellAnswers.IsNumber(cell) && reader.Read(cell).Kind != CellKind.Missing;
            var code = own.Find(cell) ?? (isDoubtful ? null : suggestions.GetValueOrDefault(cell));
            if (code is null && (isDoubtful || unknown.Contains(cell)))
                code = await own.AskAsync(column, cell, $"a code of '{variable.Name}'");
            map = own.Apply(map, cell, code);
        }

        return map;
    }

    private static bool Differs(double one, double other) => double.IsFinite(one + other) && one != other;

    /// <returns>Null without a suggestion, or if two codes could be meant.</returns>
    private string? Suggest(Variable variable, string cell, List<string> cells)
    {
        if (TableMatching.SuggestCode(variable, cell, cells) is { } code)
            return code.Length == 0 ? PilotInterview.None : code;

        if (outcomes.Contains(variable.Name) && OpenOutcomes.Find(cells, isEvent: false).Contains(cell))
            return PilotInterview.None;

        var meanings = new CodeMeanings([.. cells.Union(variable.Codes)], isOneYes: true);
        if (variable.Codes.Where(known => meanings.Of(known) == meanings.Of(cell)).ToList() is [var only])
            return only;
        return IsOfStudyTable ? PilotInterview.None : null;
    }
}
