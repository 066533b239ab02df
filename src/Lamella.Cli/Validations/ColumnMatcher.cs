namespace Lamella.Cli;

/// <summary>Finds the columns of a new table from which a model's variable is read.</summary>
internal sealed class ColumnMatcher(StudyProtocol model, List<DelimitedTable> tables, MatchAnswers answers, PilotTerminal terminal)
{
    /// <summary>Stands between the first date and the last ones in an answer, as in START..DEATH,CONTACT.</summary>
    private const string Until = "..";

    private readonly TaskSpec task = model.Task;

    private readonly List<DraftColumn> columns =
        [.. tables.SelectMany(table => DraftTables.ColumnsOf(table).Columns).DistinctBy(column => column.Name)];

    /// <exception cref="LamellaException">An answer names no column.</exception>
    public async Task<SiteMap> MatchAsync(SiteMap map, Variable variable)
    {
        var usual = VariableReader.SourceOf(map, variable.Name);
        var answer = answers.Find(variable.Name);
        if (answer is null && (map.HasNoColumnFor(variable.Name) || IsComplete(usual, variable)))
            return map;

        answer ??= await AskAsync(variable, usual);
        if (answer is null)
            return map;
        if (answer == PilotInterview.None && FindCriterion(variable) is { } criterion)
        {
            terminal.Say($"All patients count as meeting the study's criterion: {criterion.Describe()}.");
            return WithoutSource(map, variable) with { Always = (map.Always ?? []).SetItem(variable.Name, criterion.Codes!.Value[0]) };
        }

        if (answer == PilotInterview.None && !IsOutcome(variable))
        {
            terminal.Say($"Warning: '{variable.Name}' is missing for all patients, so the model works with less than in its study.");
            return WithoutSource(map, variable) with { Absent = [.. map.Absent.Union([variable.Name])] };
        }

        var source = Parse(variable, answer);
        terminal.Say($"'{variable.Name}' is read from: {answer}");
        var isSame = source.From == usual.From && source.To.SequenceEqual(usual.To);
        return isSame ? map : WithSource(map, variable, source, wasOfDates: usual.From.Length > 0);
    }

    /// <summary>Translations of numbers and units were about the study's own column. Those of words still hold.</summary>
    private static SiteMap WithoutSource(SiteMap map, Variable variable)
    {
        var name = variable.Name;
        return CellAnswers.ForgetNumbers(map, name) with
        {
            Columns = map.Columns.Remove(name),
            Times = map.Times.Remove(name),
            Convert = map.Convert.Remove(name),
            Absent = map.Absent.Remove(name),
        };
    }

    private SiteMap WithSource(SiteMap map, Variable variable, TimeColumns source, bool wasOfDates)
    {
        map = WithoutSource(map, variable);
        map = source is { From: "", To: [var only] }
            ? map with { Columns = map.Columns.Add(variable.Name, only) }
            : map with { Times = map.Times.Add(variable.Name, source) };

        // A time between dates is in days. Otherwise only a column's name can tell its unit.
        var wanted = variable.Unit.Length == 0 && wasOfDates ? "days" : variable.Unit;
        var words = source.From.Length > 0 ? ["days"] : ColumnName.ToWords(source.To[0]).Split(' ').Where(word => word.Length > 1);
        foreach (var unit in words.Where(word => word != "in"))
        {
            if (UnitCell.Convert($"1 {unit}", wanted) is not { } factor || factor == "1")
                continue;

            terminal.Say($"  Its {unit} are converted to {wanted}.");
            return map with { Convert = map.Convert.Add(variable.Name, new UnitConversion { MultiplyBy = NumberCell.Parse(factor, '.') }) };
        }

        return map;
    }

    private bool IsOutcome(Variable variable) => task.OutcomeVariables.Contains(variable.Name);

    /// <summary>Finds the criterion on a variable that only selects patients, so that any code which meets it will do.</summary>
    private Criterion? FindCriterion(Variable variable)
    {
        var isAnalysed = model.Analyses?.ListVariables().Contains(variable.Name) is true;
        if (IsOutcome(variable) || isAnalysed || model.Inputs.Clinical.Contains(variable.Name))
            return null;
        return model.Include?.FirstOrDefault(criterion => criterion.Variable == variable.Name && criterion.Codes is not null);
    }

    private bool IsTime(Variable variable) => (task as SurvivalTask)?.Time == variable.Name;

    private DraftColumn? Find(string name) => columns.Find(column => column.Name.Equals(name, StringComparison.OrdinalIgnoreCase));

    /// <summary>A passport has no map, so it does not know that its time came from dates.</summary>
    private bool IsComplete(TimeColumns source, Variable variable)
    {
        var hasStart = source.From.Length > 0;
        if (source.To.Any(name => Find(name) is null) || (hasStart && Find(source.From) is null))
            return false;
        if (!IsTime(variable))
            return true;

        // Where a spreadsheet has saved the dates as numbers, neither column looks like dates.
        var endsWithDates = DraftGuess.HoldsDates(Find(source.To[0])!);
        return hasStart ? endsWithDates || !DraftGuess.HoldsDates(Find(source.From)!) : !endsWithDates;
    }

    /// <returns>Null if the question stays open.</returns>
    private async Task<string?> AskAsync(Variable variable, TimeColumns usual)
    {
        List<string> names = [.. columns.Select(column => column.Name)];
        var guess = Find(usual.To[0])?.Name ?? TableMatching.SuggestColumn(variable, names);
        var question = $"Which column has '{variable.Name}'?";
        if (FindCriterion(variable) is { } criterion)
            question += $" The study took only {criterion.Describe()}. Answer '{PilotInterview.None}' if that holds for all of this table.";

        var choices = IsOutcome(variable) ? names : [.. names, PilotInterview.None];
        var answer = await answers.AskAsync(variable.Name, question, choices, guess, "COLUMN");
        if (answer is not null && IsTime(variable))
            answer = await CompleteTimeAsync(variable, Find(answer)!);
        if (answer is not null && terminal.CanAsk)
            answers.Add(variable.Name, answer);
        return answer;
    }

    /// <summary>Asks for the last contact and the first date, as far as a column of times needs them.</summary>
    private async Task<string?> CompleteTimeAsync(Variable variable, DraftColumn time)
    {
        var holdsDates = DraftGuess.HoldsDates(time);
        var others = columns.FindAll(column => column != time && DraftGuess.HoldsDates(column) == holdsDates);
        var form = holdsDates ? $"START{Until}{time.Name},CONTACT" : $"{time.Name},CONTACT";
        var answer = time.Name;
        if (LastContact.IsNeeded(time) && LastContact.Find(time, others) is { } likely)
        {
            var question = $"Many patients have no {time.Name}. Which column has the time or date of their last contact?";
            var contact = await answers.AskAsync(variable.Name, question, [.. NameAll(), PilotInterview.None], likely.Name, form);
            answer += contact == PilotInterview.None ? "" : $",{contact}";
            others.RemoveAll(column => column.Name == contact);
        }

        if (!holdsDates)
            return answer;

        var only = others is [var single] ? single.Name : null;
        form = $"START{Until}{answer}";
        var start = await answers.AskAsync(variable.Name, "Which column has the first date?", [.. NameAll()], only, form);
        return start is null ? null : $"{start}{Until}{answer}";

        IEnumerable<string> NameAll() => (others.Count > 0 ? others : columns).Select(column => column.Name);
    }

    private TimeColumns Parse(Variable variable, string answer)
    {
        // A name may contain a comma.
        var parts = Find(answer) is null ? answer.Split(Until, 2) : [answer];
        var ends = Find(parts[^1]) is null ? parts[^1].Split(',') : [parts[^1]];
        var source = new TimeColumns([.. ends.Select(Require)], parts.Length > 1 ? Require(parts[0]) : "");
        var holdsDates = DraftGuess.HoldsDates(Find(source.To[0])!);
        if (holdsDates && (task as SurvivalTask)?.Event == variable.Name)
        {
            throw answers.Refuse(variable.Name, $"Column '{source.To[0]}' has dates, and '{variable.Name}' says if the event happened.",
                $"Add a column '{variable.Name}' to the table, with 1 for the event and 0 for no event.");
        }

        if (source.From.Length == 0 && holdsDates)
        {
            throw answers.Refuse(variable.Name, $"Column '{source.To[0]}' has dates, so '{variable.Name}' also needs the first date.",
                $"Name its column in place of START: --match {ShellWord.Quote($"{variable.Name}=START{Until}{answer}")}");
        }

        return source;

        string Require(string name) => Find(name.Trim())?.Name ?? throw answers.Refuse(variable.Name,
            $"The table has no column '{name}'.", $"Name one of these: {string.Join(", ", columns.Select(column => column.Name))}.");
    }
}
