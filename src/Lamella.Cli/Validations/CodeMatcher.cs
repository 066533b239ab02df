namespace Lamella.Cli;

/// <summary>Translates the cells of a new table that a model's variable cannot read.</summary>
internal sealed class CodeMatcher(TaskSpec task, List<DelimitedTable> tables, MatchAnswers answers, PilotTerminal terminal)
{
    /// <summary>With more unreadable rows than this share, a column of numbers is probably the wrong one.</summary>
    private const double MaxOddShare = 0.2;

    private const string Event = "1", NoEvent = "0";

    /// <inheritdoc cref="CohortMatcher.IsOfStudyTable"/>
    public bool IsOfStudyTable { get; init; }

    /// <exception cref="LamellaException">An answer names no code.</exception>
    public async Task<SiteMap> MatchAsync(SiteMap map, Variable variable)
    {
        var source = VariableReader.SourceOf(map, variable.Name);
        if (source is not { From: "", To: [var column] } || tables.Find(one => one.Has(column)) is not { } table)
            return map;

        var reader = new CellReader(table, column, variable, map, holdsDates: false, isolatesPatients: false);
        var cells = table.DistinctCells(column).Where(cell => cell.Length > 0).ToList();
        var isEvent = (task as SurvivalTask)?.Event == variable.Name;
        if (variable.Type != VariableType.Code && !isEvent)
            return WithoutOddNumbers(map, variable, reader);

        ImmutableArray<string> codes = isEvent ? [Event, NoEvent] : variable.Codes;
        var translated = map.Codes.GetValueOrDefault(variable.Name, []).Keys.Select(CodeNormaliser.KeyOf).ToHashSet();
        foreach (var cell in cells)
        {
            var kind = reader.Read(cell).Kind;

            // In a column named like censoring, tables use 1 for either answer. Others code the event as 2.
            var isSettled = IsOfStudyTable || translated.Contains(CodeNormaliser.KeyOf(cell));
            var isDoubtful = isEvent && kind == CellKind.Plain && !isSettled
                && (EventMeaning.IsNamedLikeCensoring(column) || cells.Exists(other => reader.Read(other).Value is > 1 or < 0));
            var subject = $"{variable.Name}:{cell}";
            var code = answers.Find(subject);
            if (code is null && (kind == CellKind.Invalid || isDoubtful))
                code = await FindAsync(variable with { Codes = codes }, column, cell, isDoubtful ? null : Suggest(variable, cell, cells));
            if (code is not null)
                map = Translate(map, variable, cell, RequireCode(subject, code, codes));
        }

        return map;
    }

    private static SiteMap ReadAsMissing(SiteMap map, Variable variable, string cell)
    {
        var missing = map.MissingIn.GetValueOrDefault(variable.Name, []).Union([cell]);
        return map with { MissingIn = map.MissingIn.SetItem(variable.Name, [.. missing]) };
    }

    /// <returns>Null without a suggestion, or if two codes could be meant.</returns>
    private string? Suggest(Variable variable, string cell, List<string> cells)
    {
        if ((task as SurvivalTask)?.Event == variable.Name)
        {
            var meaning = CodeWords.MeaningOf(CodeNormaliser.KeyOf(cell));
            if (meaning is "dead" or CodeWords.Yes)
                return Event;
            return meaning is "alive" or CodeWords.No ? NoEvent : null;
        }

        if (TableMatching.SuggestCode(variable, cell, cells) is { } code)
            return code.Length == 0 ? PilotInterview.None : code;

        var meanings = new CodeMeanings([.. cells.Union(variable.Codes)], isOneYes: true);
        return variable.Codes.Where(known => meanings.Of(known) == meanings.Of(cell)).ToList() is [var only] ? only : null;
    }

    /// <returns>Null if the question stays open.</returns>
    private async Task<string?> FindAsync(Variable variable, string column, string cell, string? suggestion)
    {
        if (suggestion is not null || IsOfStudyTable)
            return suggestion ?? PilotInterview.None;

        var subject = $"{variable.Name}:{cell}";
        var isEvent = (task as SurvivalTask)?.Event == variable.Name;
        var meaning = isEvent ? $"{Event} for the event, {NoEvent} for no event" : $"a code of '{variable.Name}'";
        var question = $"What is '{cell}' in column '{column}': {meaning}, or '{PilotInterview.None}' if it is unknown?";
        var code = await answers.AskAsync(subject, question, [.. variable.Codes, PilotInterview.None], guess: null, "CODE");
        if (code is not null)
            answers.Add(subject, code);
        return code;
    }

    /// <returns>The code as the study spells it; null for a missing value.</returns>
    private string? RequireCode(string subject, string answer, ImmutableArray<string> codes)
    {
        if (codes.FirstOrDefault(code => CodeNormaliser.KeyOf(code) == CodeNormaliser.KeyOf(answer)) is { } known)
            return known;
        if (answer == PilotInterview.None)
            return null;

        throw answers.Refuse(subject, $"Invalid value: --match {subject}={answer}.",
            $"Write one of these behind the equals sign: {string.Join(", ", codes.Append(PilotInterview.None))}.");
    }

    private SiteMap Translate(SiteMap map, Variable variable, string cell, string? code)
    {
        terminal.Say($"'{variable.Name}': '{cell}' is read as {(code is null ? "missing" : $"'{code}'")}.");
        if (code is null)
            return ReadAsMissing(map, variable, cell);

        // The study's map may translate another spelling of the cell, such as 1 for 1.0.
        var codes = map.Codes.GetValueOrDefault(variable.Name, []);
        var spellings = codes.Keys.Where(known => CodeNormaliser.KeyOf(known) == CodeNormaliser.KeyOf(cell));
        codes = codes.RemoveRange(spellings).Add(cell, code);
        return map with { Codes = map.Codes.SetItem(variable.Name, codes) };
    }

    /// <summary>Reads a few remarks in a column of numbers as missing, as a draft does.</summary>
    private SiteMap WithoutOddNumbers(SiteMap map, Variable variable, CellReader reader)
    {
        var cells = reader.Table.Rows.Select(row => reader.Table.Cell(row, reader.Column));
        var odd = cells.Where(cell => reader.Read(cell).Kind == CellKind.Invalid).ToList();
        if (odd.Count > MaxOddShare * reader.Table.Rows.Count)
        {
            throw answers.Refuse(variable.Name, $"Column '{reader.Column}' should have numbers, but has cells such as '{odd[0]}'.",
                $"Correct the table, or name another column: --match {ShellWord.Quote($"{variable.Name}=COLUMN")}");
        }

        foreach (var cell in odd.Distinct())
            map = Translate(map, variable, cell, code: null);
        return map;
    }
}
