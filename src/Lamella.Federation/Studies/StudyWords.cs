namespace Lamella.Federation;

/// <summary>Names a study's outcome, classes and variables for a reader, in the words of its dictionary.</summary>
internal sealed class StudyWords(StudyProtocol study)
{
    /// <summary>A longer meaning is a definition, and fits no axis.</summary>
    private const int MaxLabelLength = 40;

    /// <summary>Gets what is predicted, to follow "predicts": <c>response (yes against no)</c>, or <c>overall survival</c>.</summary>
    public string Outcome => study.Task switch
    {
        BinaryTask task => $"{PhraseOf(task.Outcome)} ({PositiveClass} against {NegativeClass})",
        MulticlassTask task => $"{PhraseOf(task.Outcome)} ({JoinWithOr(task.Classes)})",
        SurvivalTask task => DescribeSurvival(task),
        _ => PhraseOf(study.Task.OutcomeVariables[0]),
    };

    /// <summary>Gets the codes of a binary task's positive class, such as <c>8 or 9</c>.</summary>
    public string PositiveClass => NameClass(isPositive: true);

    /// <summary>Gets the other codes of a binary task that included patients can have.</summary>
    public string NegativeClass => NameClass(isPositive: false);

    /// <summary>Gets the sentences that say how competing events are treated; null if the study declares none.</summary>
    public string? CompetingEvents => study.Task is SurvivalTask { CompetingEvents: true }
        ? "Patients with a competing event are censored at its time, so all results are cause-specific. "
            + "One minus the estimated survival therefore overstates the share of patients who have the event."
        : null;

    /// <summary>Gets a variable's meaning if that is short, and else its name in words. It has no unit.</summary>
    public string LabelOf(string name)
    {
        var variable = Find(name);
        if (variable is null)
            return name;
        if (IsLabel(variable.Meaning))
            return variable.Meaning;
        if (IsTime(name) && VariableNames.FindEndpoint(name) is { } endpoint)
            return endpoint;
        return VariableNames.ToLabel(name, UnitOf(name));
    }

    /// <summary>Gets the unit that the dictionary or a number's name states; empty for none.</summary>
    public string UnitOf(string name)
    {
        if (Find(name) is not { Type: VariableType.Number } number)
            return "";
        return number.Unit.Length > 0 ? number.Unit : VariableNames.FindUnit(name, IsTime(name));
    }

    /// <summary>A meaning such as "1 when the patient died" explains the codes, and names nothing.</summary>
    private static bool IsLabel(string? meaning) =>
        meaning is { Length: > 0 and <= MaxLabelLength } && !meaning.StartsWith("1 ", StringComparison.Ordinal);

    private static string JoinWithOr(ImmutableArray<string> codes) =>
        codes.Length < 2 ? codes.FirstOrDefault("others") : $"{string.Join(", ", codes[..^1])} or {codes[^1]}";

    /// <summary>Lowers the capital with which a label begins, unless its first word is an abbreviation such as MSI or Ki-67.</summary>
    private static string WithinSentence(string label)
    {
        var firstWord = label.Split(' ')[0];
        var isOrdinary = firstWord.Length > 1 && firstWord.Skip(1).All(letter => char.IsLower(letter) || letter == '-');
        return isOrdinary ? char.ToLowerInvariant(label[0]) + label[1..] : label;
    }

    private Variable? Find(string name) => study.Dictionary.FirstOrDefault(variable => variable.Name == name);

    private bool IsTime(string name) => study.Task is SurvivalTask task && task.Time == name;

    /// <summary>A column's own name keeps its capitals, which may belong to a proper name.</summary>
    private string PhraseOf(string name) => IsLabel(Find(name)?.Meaning) ? WithinSentence(LabelOf(name)) : LabelOf(name);

    private string DescribeSurvival(SurvivalTask task)
    {
        if (IsLabel(Find(task.Time)?.Meaning))
            return PhraseOf(task.Time);
        var endpoint = VariableNames.FindEndpoint(task.Time) ?? VariableNames.FindEndpoint(task.Event);
        if (endpoint is not null)
            return WithinSentence(endpoint);
        var happening = PhraseOf(task.Event);

        // A column that marks the censored patients does not name the event.
        var isUnnamed = happening == "event" || happening.Contains("censor", StringComparison.OrdinalIgnoreCase);
        return isUnnamed ? "the time to the event" : $"the time to the event ({happening})";
    }

    private string NameClass(bool isPositive)
    {
        var task = (BinaryTask)study.Task;
        if (Find(task.Outcome) is not { } outcome)
            return isPositive ? task.PositiveName : JoinWithOr([]);
        var included = StudyQuestion.Of(study).ListIncludedCodes(outcome);
        return JoinWithOr([.. included.Where(code => task.IsPositive(code) == isPositive)]);
    }
}
