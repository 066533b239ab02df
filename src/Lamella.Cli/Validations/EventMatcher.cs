namespace Lamella.Cli;

/// <summary>Decides which cells of a new table mean the event. Words say so themselves, and numbers need evidence or an answer.</summary>
internal sealed class EventMatcher(SurvivalTask task, List<DelimitedTable> tables, MatchAnswers answers, PilotTerminal terminal)
{
    private const string Event = "1", NoEvent = "0";

    /// <summary>The one-sided limit of 5 % for the rank test of the times, in standard errors.</summary>
    private const double MinZ = 1.64;

    /// <inheritdoc cref="CohortMatcher.IsOfStudyTable"/>
    public bool IsOfStudyTable { get; init; }

    /// <summary>Gets the map of the model's study.</summary>
    public required SiteMap Study { get; init; }

    /// <exception cref="LamellaException">An answer names no code.</exception>
    public async Task<SiteMap> MatchAsync(SiteMap map, Variable variable)
    {
        var column = VariableReader.SourceOf(map, variable.Name).To[0];
        if (tables.Find(one => one.Has(column)) is not { } table)
            return map;
        if (!IsOfStudyTable)
            map = CellAnswers.ForgetNumbers(map, variable.Name);

        var reader = new CellReader(table, column, variable, map, holdsDates: false, isolatesPatients: false);
        var cells = table.DistinctCells(column).Where(cell => reader.Read(cell).Kind is not (CellKind.Missing or CellKind.UsualMissing));
        var numbers = IsOfStudyTable ? [] : cells.Where(CellAnswers.IsNumber).ToList();
        var events = numbers.Count == 0 ? null : FindEvents(map, variable, reader, [.. numbers.Select(CodeNormaliser.Of)]);
        var own = new CellAnswers(variable, [Event, NoEvent], answers, terminal);
        foreach (var cell in cells)
        {
            var code = own.Find(cell);
            if (code is null && !numbers.Contains(cell) && reader.Read(cell).Kind != CellKind.Invalid)
                continue;

            var suggestion = numbers.Contains(cell) ? Translate(cell, events) : SuggestForWord(variable, reader, cell);
            if (code is null && suggestion == CodeNormaliser.Of(cell) && !EventMeaning.IsNamedLikeCensoring(column))
                continue;

            code ??= suggestion ?? await own.AskAsync(column, cell, $"{Event} for the event, {NoEvent} for no event");
            map = own.Apply(map, cell, code);
        }

        return map;
    }

    private static string? Translate(string number, List<string>? events)
    {
        if (events is null)
            return null;
        return events.Contains(CodeNormaliser.Of(number)) ? Event : NoEvent;
    }

    private string? SuggestForWord(Variable variable, CellReader reader, string cell)
    {
        var key = CodeNormaliser.KeyOf(cell);
        if (variable.Meaning.Split(" or ").Any(name => CodeNormaliser.KeyOf(name) == key))
            return Event;

        var cells = reader.Table.DistinctCells(reader.Column);
        if (OpenOutcomes.Find(cells, isEvent: true).Contains(cell))
            return PilotInterview.None;

        var isAboutLiving = EventMeaning.IsNamedLikeCensoring(reader.Column) || DraftGuess.IsNamedLikeAlive(reader.Column);
        if (YesNo.Of(cell, cells) is { } isYes)
            return isYes == isAboutLiving ? NoEvent : Event;

        if (SurvivalColumns.ReadNumbered(cell) is { } number && !isAboutLiving && task.CompetingEvents is not true)
            return number;

        return new CodeMeanings([.. cells, "alive", "dead"], isOneYes: false).Of(cell) switch
        {
            "alive" => NoEvent,
            "dead" when task.CompetingEvents is not true => Event,
            CodeWords.Yes => isAboutLiving ? NoEvent : Event,
            CodeWords.No => isAboutLiving ? Event : NoEvent,
            _ => IsOfStudyTable ? PilotInterview.None : null,
        };
    }

    /// <summary>Finds the numbers that mean the event; null if a person has to say so.</summary>
    private List<string>? FindEvents(SiteMap map, Variable variable, CellReader reader, HashSet<string> numbers)
    {
        var column = reader.Column;
        var isSameColumn = column.Equals(VariableReader.SourceOf(Study, variable.Name).To[0], StringComparison.OrdinalIgnoreCase);
        var ofStudy = isSameColumn ? ListEventsOfStudy(variable) : [];
        var isZeroAndOne = numbers.IsSubsetOf([Event, NoEvent]);
        if (!isZeroAndOne && (numbers.Count != 2 || !numbers.Overlaps(ofStudy)))
            return null;

        var isCensoring = EventMeaning.IsNamedLikeCensoring(column);
        List<string> byName = [DraftGuess.IsNamedLikeAlive(column) ? NoEvent : Event];
        var events = ofStudy.Count > 0 ? ofStudy : byName;
        var rows = reader.Table.Rows.Where(row => numbers.Contains(CodeNormaliser.Of(reader.Table.Cell(row, column)))).ToList();
        bool[] hasEvent = [.. rows.Select(row => events.Contains(CodeNormaliser.Of(reader.Table.Cell(row, column))))];
        var witnesses = ListWitnesses(reader, rows);
        if (witnesses.Exists(witness => witness.Contradicts(hasEvent, task.CompetingEvents is true)))
            return null;

        // A name such as "died" or "alive" says what 1 means. "Status" says so only where the study's dictionary agrees.
        var isOpenName = EventMeaning.IsNamedLikeStatus(column) && !(isSameColumn && variable.Meaning.Length > 0);
        if (isZeroAndOne && events.SequenceEqual(byName) && !isCensoring && !isOpenName)
            return events;

        bool[] reversed = [.. hasEvent.Select(had => !had)];
        if (witnesses.Exists(witness => witness.Contradicts(reversed, competes: false)))
            return events;

        // The times are weaker evidence, so they only support a reading that has a further reason.
        var hasReason = ofStudy.Count > 0 || !isCensoring;
        return hasReason && AreFewAndEarly(hasEvent, ReadTimes(map, reader.Table, rows)) ? events : null;
    }

    /// <summary>Lists the numbers that meant the event in the study's own table; none if it did not translate any.</summary>
    private List<string> ListEventsOfStudy(Variable variable)
    {
        var codes = Study.Codes.GetValueOrDefault(variable.Name, []);
        var numbers = codes.Keys.Where(cell => codes[cell] == Event && CellAnswers.IsNumber(cell)).Select(CodeNormaliser.Of);
        return [.. numbers.Any() ? numbers.Distinct() : EventMeaning.ListRecorded(variable.Meaning)];
    }

    private static List<EventWitness> ListWitnesses(CellReader reader, List<TableRow> rows)
    {
        var table = reader.Table;
        var others = table.Columns.Where(name => name != table.NameOf(reader.Column));
        return [.. others.Select(name => EventWitness.Read(name, rows.Select(row => table.Cell(row, name)))).OfType<EventWitness>()];
    }

    /// <returns>NaN for a time that is missing, or a date.</returns>
    private List<double> ReadTimes(SiteMap map, DelimitedTable table, List<TableRow> rows)
    {
        var (ends, start) = VariableReader.SourceOf(map, task.Time);
        var columns = ends.Where(end => start.Length == 0 && table.Has(end));
        return rows.ConvertAll(row =>
            columns.Select(end => NumberCell.Parse(table.Cell(row, end), '.')).FirstOrDefault(time => time > 0, double.NaN));
    }

    /// <summary>Gets whether the events are the minority, and come clearly before the others' last contacts (Mann-Whitney test).</summary>
    private static bool AreFewAndEarly(bool[] hasEvent, List<double> times)
    {
        var known = times.Zip(hasEvent).Where(patient => double.IsFinite(patient.First)).ToList();
        var events = known.Count(patient => patient.Second);
        var others = known.Count - events;
        if (events == 0 || events >= others)
            return false;

        var later = RocAuc.Of([.. known.Select(patient => (float)patient.First)], [.. known.Select(patient => patient.Second ? 0f : 1f)]);
        var error = Math.Sqrt((known.Count + 1.0) / (12.0 * events * others));
        return later > 0.5 + (MinZ * error);
    }
}
