namespace Lamella.Coordinator.Console;

/// <summary>The fields of one variable in the form for a question. Their names start with that of the row.</summary>
internal static class VariableForm
{
    public const string Codes = "Categories", Number = "A number";

    public static IEnumerable<(string Name, string Value)> Fill(string row, Variable variable, StudyQuestion question)
    {
        var criteria = (question.Include ?? []).Where(criterion => criterion.Variable == variable.Name).ToList();

        // A pilot's variable can have a criterion before it has codes.
        var included = variable.Codes.IsEmpty ? [.. criteria.SelectMany(c => c.Codes ?? [])] : question.ListIncludedCodes(variable);
        return new (string Name, string Value)[]
        {
            ("name", variable.Name), ("meaning", variable.Meaning), ("type", variable.Type == VariableType.Code ? Codes : Number),
            ("codes", Join(variable.Codes)), ("only", criteria.Count == 0 ? "" : Join(included)),
            ("unit", variable.Unit), ("typical", $"{variable.Typical}"), ("spread", $"{variable.Spread}"),
            ("min", $"{criteria.Max(c => c.Min)}"), ("max", $"{criteria.Min(c => c.Max)}"),
            ("later", variable.KnownAt == KnownAt.Later ? "yes" : ""),
        }.Select(field => ($"{row}-{field.Name}", field.Value));
    }

    /// <summary>Reads a variable, and its criterion if it has one.</summary>
    /// <exception cref="LamellaException">A number is invalid, or there are too few categories.</exception>
    public static (Variable Variable, Criterion? Criterion) Read(Act act, string row, bool isNumber, bool isLater)
    {
        string Text(string name) => act[$"{row}-{name}"];
        double? Value(string name) => ParseNumber(Text(name), Text("name"), $"{row}-{name}");
        var variable = new Variable
        {
            Name = Text("name"),
            Meaning = Text("meaning"),
            Type = isNumber ? VariableType.Number : VariableType.Code,
            KnownAt = isLater ? KnownAt.Later : KnownAt.Diagnosis,
        };
        if (isNumber)
            return (variable with { Unit = Text("unit"), Typical = Value("typical"), Spread = Value("spread") },
                Text("min") + Text("max") == "" ? null : new Criterion(variable.Name) { Min = Value("min"), Max = Value("max") });
        return Split(Text("codes")) is { Length: >= 2 } codes
            ? (variable with { Codes = codes }, Split(Text("only")) is [_, ..] only ? new Criterion(variable.Name) { Codes = only } : null)
            : throw new LamellaException(ErrorCodes.UsageWrong, $"'{variable.Name}' needs at least two categories.",
                "Separate them with commas, as in: no, yes").InField($"{row}-codes");
    }

    /// <summary>Semicolons separate a list whose items contain commas.</summary>
    public static ImmutableArray<string> Split(string list) =>
        [.. list.Split(list.Contains(';') ? ';' : ',', StringSplitOptions.TrimEntries | StringSplitOptions.RemoveEmptyEntries)];

    public static string Join(IReadOnlyList<string> items) =>
        items.Any(item => item.Contains(',')) ? string.Join("; ", items) + ";" : string.Join(", ", items);

    /// <summary>Parses a number; null if the text is empty.</summary>
    /// <exception cref="LamellaException">It is invalid.</exception>
    public static double? ParseNumber(string text, string of, string field = "") => text.Length == 0 ? null
        : double.TryParse(text, NumberStyles.Float, CultureInfo.InvariantCulture, out var number) && double.IsFinite(number) ? number
        : throw new LamellaException(ErrorCodes.UsageWrong, $"'{text}' is not a number ({of}).", "Write it like 60 or 2.5.").InField(field);
}
