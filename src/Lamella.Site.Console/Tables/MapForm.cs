namespace Lamella.Site.Console;

/// <summary>
/// The form that matches a table to a study: what it asks, what it suggests, and the map that its answers give. The codes of a variable
/// depend on its column, so they are asked for when the column is known.
/// </summary>
/// <param name="sent">The answers so far; null before the first.</param>
internal sealed class MapForm(StudyProtocol protocol, TableOutline table, IFormCollection? sent)
{
    /// <summary>The answers to a doubt for a column that is right, and for reversed events. Any other is a conversion.</summary>
    private const string Confirmed = "confirmed", Reversed = "reversed";

    /// <summary>The answer for a cell that means "not known". Every other starts with a sign, so that no code is mistaken for it.</summary>
    public const string Unknown = "?";

    /// <summary>The answer in place of a column for a variable that the hospital has not recorded.</summary>
    public const string NotRecorded = "(not recorded at this hospital)";

    private const string Sign = "=";

    /// <summary>The column that tells training from test patients, asked for like a variable.</summary>
    private static readonly Variable Split = new()
    {
        Name = "training or test",
        Meaning = "Which patients train the model, and which test it",
        Type = VariableType.Code,
        Codes = ["train", "test"],
        KnownAt = KnownAt.Diagnosis,
    };

    public IReadOnlyList<string> Columns { get; } = [.. table.Columns.Select(column => column.Name)];

    public IReadOnlyList<Variable> Variables { get; } =
        [.. protocol.Dictionary, .. protocol.Split.ReadsMarks ? [Split] : Array.Empty<Variable>()];

    /// <summary>Gets the first column if it differs in every row, as ids do; otherwise null.</summary>
    public string? UniqueFirstColumn => table.Columns is [{ IsUnique: true } first, ..] ? first.Name : null;

    /// <summary>Gets what the form starts from.</summary>
    public EarlierAnswers Earlier { get; init; } = EarlierAnswers.None;

    /// <summary>Gets whether the form shows answers of an earlier matching.</summary>
    public bool IsRecalled => sent is null && Variables.Any(variable => RecallColumn(variable) is not null);

    public string? MoreLines => sent is null ? Earlier.FindMoreLines(protocol.Dictionary) : Read("more");

    /// <summary>Gets the name of the field for a variable's column.</summary>
    public static string FieldOf(Variable variable) => $"column {variable.Name}";

    /// <summary>Gets the one answer that settles a check of the data.</summary>
    public static IReadOnlyList<string> CheckAnswers { get; } = ["The data are right as they are"];

    /// <summary>Gets the name of the field that settles one of the <see cref="DataChecks"/>.</summary>
    public static string FieldOfCheck(string check) => $"check {check}";

    /// <summary>Gets the name of the field for a cell. It names the column, so that an answer about another column is not used.</summary>
    public string FieldOf(Variable variable, int cell) => $"code {cell} {Columns.ToList().IndexOf(ColumnOf(variable)!)} {variable.Name}";

    /// <summary>Gets the name of the field for a doubt. It names the column, so that an answer about another column is not used.</summary>
    public string DoubtFieldOf(Variable variable) => $"unit {Columns.ToList().IndexOf(ColumnOf(variable) ?? "")} {variable.Name}";

    /// <summary>
    /// Gets the answers to the last check's doubt about a variable, and the one that was given; none if there is nothing to ask.
    /// </summary>
    public IReadOnlyList<string> AnswersOf(Variable variable, DataDoubt? doubt)
    {
        var reversal = doubt?.Change == DataDoubt.Reversal ? Reversed : null;
        string?[] answers = [doubt?.Conversion is { } conversion ? WriteConversion(conversion) : reversal, DoubtAnswerOf(variable)];
        return doubt is null && answers[1] is null ? [] : [.. answers.OfType<string>().Append(Confirmed).Distinct()];
    }

    /// <summary>Gets the answer to a doubt about a variable; null for none.</summary>
    public string? DoubtAnswerOf(Variable variable)
    {
        if (sent is not null || Earlier.FindMap(variable) is not { } map)
            return Read(DoubtFieldOf(variable));
        if (map.Convert.TryGetValue(variable.Name, out var conversion))
            return WriteConversion(conversion);
        if (variable.Type != VariableType.Code && map.Codes.GetValueOrDefault(variable.Name)?.GetValueOrDefault("1") == "0")
            return Reversed;
        return map.Confirmed.Contains(variable.Name) ? Confirmed : null;
    }

    public static string DescribeAnswer(string answer) => answer == Reversed ? "1 means censored, and 0 the event"
        : ReadConversion(answer) is not { } conversion ? "The column is right as it is"
        : conversion.DivideBy != 1 ? $"Divide by {conversion.DivideBy}" : $"Multiply by {conversion.MultiplyBy}";

    /// <summary>Lists the columns, and what a steward can say in place of one.</summary>
    public List<string> ListSources(Variable variable) => [.. Columns, .. ListIncluded(variable).Select(ForAll), NotRecorded];

    /// <summary>Lists the codes that an inclusion criterion asks for. A hospital may have only such slides, and so no column.</summary>
    public List<string> ListIncluded(Variable variable)
    {
        if (protocol.Task.OutcomeVariables.Contains(variable.Name))
            return [];
        return [.. (protocol.Include ?? []).Where(criterion => criterion.Variable == variable.Name).SelectMany(own => own.Codes ?? [])];
    }

    /// <summary>Gets the answer in place of a column that gives all patients and slides one code.</summary>
    public static string ForAll(string code) => $"(all are “{code}”)";

    /// <summary>Gets the answers that a variable's cells can have.</summary>
    public static IReadOnlyList<string> OptionsOf(Variable variable) => [.. variable.Codes.Select(code => Sign + code), Unknown];

    public static string Describe(string option) => option == Unknown ? "not known" : option[Sign.Length..];

    /// <summary>Gets a variable's column; null without an answer or suggestion.</summary>
    public string? ColumnOf(Variable variable) => sent is not null ? Read(FieldOf(variable))
        : RecallColumn(variable) ?? TableMatching.SuggestColumn(variable, Columns) ?? FindByCodes(variable);

    /// <summary>Lists the cells of a variable's column that need an answer: its codes, or the words among its numbers.</summary>
    public ImmutableArray<string> CellsOf(Variable variable) =>
        table.Columns.FirstOrDefault(c => c.Name == ColumnOf(variable)) is not { } column ? []
        : variable.Type switch { VariableType.Code => column.Codes, VariableType.Number => column.Words, _ => [] };

    /// <summary>Gets the answer that a cell's field shows; null for none.</summary>
    public string? AnswerOf(Variable variable, int index, string cell) =>
        Read(FieldOf(variable, index)) ?? RecallCell(variable, cell) ?? Suggest(variable, cell);

    /// <summary>Gets the suggested answer for a cell; null for none.</summary>
    private string? Suggest(Variable variable, string cell) => TableMatching.SuggestCode(variable, cell, CellsOf(variable)) switch
    {
        null => null,
        "" => Unknown,
        var code => Sign + code,
    };

    /// <summary>Gets the map of the answers.</summary>
    /// <exception cref="LamellaException">A column is not chosen, or the person has not seen or answered its codes yet.</exception>
    public SiteMap ToMap(string file)
    {
        // Further lines can compute a variable.
        if (Read("more") is null && Variables.Where(v => ColumnOf(v) is null).ToList() is [_, ..] open)
            throw new LamellaException(ErrorCodes.MapInvalid, $"No column is chosen for {string.Join(", ", open.Select(v => v.Name))}.",
                "Choose one for each below. If your table has none, upload a corrected one, or choose an answer in brackets.")
                .InField(FieldOf(open[0]));
        if (Variables.Select(v => (v.Name, Column: ColumnOf(v))).Prepend((Name: "the patient's id", Column: Read("patient")))
            .GroupBy(use => use.Column, use => use.Name)
            .FirstOrDefault(uses => Columns.Contains(uses.Key) && uses.Count() > 1) is { } twice)
            throw new LamellaException(ErrorCodes.MapInvalid, $"{twice.Key} is chosen for {string.Join(" and for ", twice)}.",
                "Choose a different column for each.").InField(FieldOf(Variables.Last(v => ColumnOf(v) == twice.Key)));
        var map = new SiteMap
        {
            Tables = [new TableMap(file, Read("patient") ?? "")],
            Confirmed = [.. DataChecks.All.Where(check => Read(FieldOfCheck(check)) is not null)],
            Absent = [.. protocol.Dictionary.Where(v => ColumnOf(v) == NotRecorded).Select(v => v.Name)],
            Always = Variables.Where(v => FindCodeOfAll(v) is not null).ToImmutableDictionary(v => v.Name, v => FindCodeOfAll(v)!),
        };
        foreach (var variable in Variables.Where(v => ColumnOf(v) is not (null or NotRecorded) && FindCodeOfAll(v) is null))
        {
            if (variable.Type == VariableType.Code && table.Columns.Any(c => c.IsUnique && c.Name == ColumnOf(variable)))
                throw new LamellaException(ErrorCodes.MapInvalid,
                    $"{ColumnOf(variable)} differs for every patient, so it cannot be {variable.Name}.", "Choose another column.")
                    .InField(FieldOf(variable));
            var answers = CellsOf(variable).Select((cell, i) => (Cell: cell, Answer: Read(FieldOf(variable, i)))).ToList();
            if (answers.Find(a => a.Answer is null && Suggest(variable, a.Cell) != Sign + a.Cell).Cell is { } unanswered)
                throw new LamellaException(ErrorCodes.MapInvalid, "One more step: match your codes.",
                    $"Say below what each cell means, starting with '{unanswered}' in {ColumnOf(variable)}. Then save.")
                    .InField(FieldOf(variable, answers.FindIndex(a => a.Cell == unanswered)));
            ImmutableArray<string> CellsWith(string answer) =>
                [.. answers.Where(a => (a.Answer ?? Sign + a.Cell) == answer).Select(a => a.Cell)];
            var codes = answers.Where(a => a.Answer is not (null or Unknown) && a.Answer != Sign + a.Cell)
                .ToImmutableDictionary(a => a.Cell, a => Describe(a.Answer!));
            map = ReferenceEquals(variable, Split)
                ? map with { Split = new SplitColumn(ColumnOf(variable)!, CellsWith(Sign + "train"), CellsWith(Sign + "test")) }
                : map with
                {
                    Columns = map.Columns.Add(variable.Name, ColumnOf(variable)!),
                    Codes = codes.IsEmpty ? map.Codes : map.Codes.Add(variable.Name, codes),
                    MissingIn = CellsWith(Unknown) is { IsEmpty: false } unknown ? map.MissingIn.Add(variable.Name, unknown)
                        : map.MissingIn,
                };
            if (Read(DoubtFieldOf(variable)) is { } settled)
                map = ReadConversion(settled) is { } conversion ? map with { Convert = map.Convert.Add(variable.Name, conversion) }
                    : settled == Reversed
                        ? map with
                        {
                            Codes = map.Codes.SetItem(variable.Name, ImmutableDictionary<string,
                        string>.Empty.Add("1", "0").Add("0", "1"))
                        }
                    : map with { Confirmed = map.Confirmed.Add(variable.Name) };
        }

        return map;
    }

    /// <summary>Gets a field's answer; null for none.</summary>
    private string? Read(string field) => sent?[field].FirstOrDefault() is { Length: > 0 } value ? value : null;

    private string? FindCodeOfAll(Variable variable) => ListIncluded(variable).Find(code => ForAll(code) == ColumnOf(variable));

    private string? RecallColumn(Variable variable)
    {
        if (ReferenceEquals(variable, Split))
            return Earlier.Split?.Column;
        if (Earlier.FindMap(variable) is not { } map)
            return null;
        if (map.Always?.GetValueOrDefault(variable.Name) is { } code)
            return ForAll(code);
        return map.Absent.Contains(variable.Name) ? NotRecorded : map.Columns.GetValueOrDefault(variable.Name, variable.Name);
    }

    /// <summary>Finds an earlier answer by the cell's text, because a table that has grown may have further cells before it.</summary>
    private string? RecallCell(Variable variable, string cell)
    {
        if (RecallColumn(variable) != ColumnOf(variable))
            return null;
        if (ReferenceEquals(variable, Split))
        {
            if (Earlier.Split!.Train.Contains(cell))
                return Sign + "train";
            return Earlier.Split.Test.Contains(cell) ? Sign + "test" : null;
        }

        var map = Earlier.FindMap(variable)!;
        if (map.MissingIn.GetValueOrDefault(variable.Name, []).Contains(cell))
            return Unknown;
        return map.Codes.GetValueOrDefault(variable.Name)?.GetValueOrDefault(cell) is { } code ? Sign + code : null;
    }

    private static string WriteConversion(UnitConversion conversion) => $"{conversion.MultiplyBy}/{conversion.DivideBy}";

    private static UnitConversion? ReadConversion(string answer) =>
        answer.Split('/') is [var above, var below] && double.TryParse(above, out var factor) && double.TryParse(below, out var divisor)
            ? new UnitConversion { MultiplyBy = factor, DivideBy = divisor } : null;

    /// <summary>Gets the column that has all codes of a variable; null unless exactly one does.</summary>
    private string? FindByCodes(Variable variable) => table.Columns.Where(c => variable.Codes.Length > 1
        && !variable.Codes.Except(c.Codes.Select(cell => TableMatching.SuggestCode(variable, cell, c.Codes))).Any()
        && Variables.All(other => TableMatching.SuggestColumn(other, [c.Name]) is null)).ToList() is [var only] ? only.Name : null;
}
