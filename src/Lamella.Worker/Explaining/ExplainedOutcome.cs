namespace Lamella.Worker;

/// <summary>Names what maps explain, and patients' outcomes. Of several classes, one is explained against all others.</summary>
/// <param name="chosen">That class; null for other tasks.</param>
/// <exception cref="LamellaException">The class does not fit the task.</exception>
internal sealed class ExplainedOutcome(StudyProtocol protocol, string? chosen)
{
    /// <summary>Maximum number of characters of a variable's title.</summary>
    private const int MaxTitle = 40;

    private static readonly ImmutableArray<string> MeaningYes = ["yes", "true", "1", "positive"];

    /// <summary>Gets which of the model's outputs is explained.</summary>
    public int Column { get; } = protocol.Task switch
    {
        MulticlassTask several => several.Classes.IndexOf(chosen ?? "") is >= 0 and var column ? column
            : throw new LamellaException(ErrorCodes.UsageWrong,
                $"A heatmap explains one of the model's classes: {string.Join(", ", several.Classes)}.",
                $"Choose one, for example: --class {ShellWord.Quote(several.Classes[0])}"),
        _ => chosen is null ? 0
            : throw new LamellaException(ErrorCodes.UsageWrong, "--class is for models with more than two classes.", "Remove --class."),
    };

    /// <summary>Gets the task as the page shows it, with one output.</summary>
    public TaskSpec Task => protocol.Task is MulticlassTask several ? new BinaryTask(several.Outcome, chosen!) : protocol.Task;

    /// <summary>Gets what a positive contribution speaks for.</summary>
    public string Output => Task switch
    {
        BinaryTask binary => chosen is null && MeaningYes.Contains(binary.PositiveName) ? TitleOf(binary.Outcome)
            : $"{TitleOf(binary.Outcome)} = {binary.PositiveName}",
        SurvivalTask => "higher risk",
        _ => $"higher {TitleOf(protocol.Task.OutcomeVariables[0])}",
    };

    /// <summary>Gets the two outcomes, the one that results are the probability of last; null for other tasks.</summary>
    public string[]? Classes => Task is BinaryTask binary ? [NameNegative(binary), binary.PositiveName] : null;

    /// <summary>Gets the value of a known outcome in <see cref="Task"/>.</summary>
    public float ValueOf(Outcome outcome) => chosen is null ? outcome.Value : outcome.Value == Column ? 1 : 0;

    /// <summary>Gets the name of an outcome; empty if it is not known.</summary>
    public string Of(Outcome outcome) => float.IsNaN(outcome.Value) ? "" : Task switch
    {
        BinaryTask binary => ValueOf(outcome) == 1 ? binary.PositiveName : NameNegative(binary),
        SurvivalTask => $"{(outcome.Value == 1 ? "event" : "censored")} at {outcome.Time:0.#}",
        _ => $"{outcome.Value:0.###}",
    };

    private string NameNegative(BinaryTask task) =>
        protocol.Dictionary.First(v => v.Name == task.Outcome).Codes.Remove(task.Positive) is [var other] ? other
            : $"not {task.PositiveName}";

    /// <summary>Gets what the dictionary calls a variable, if that is short.</summary>
    private string TitleOf(string variable) =>
        protocol.Dictionary.FirstOrDefault(v => v.Name == variable)?.Meaning is { Length: > 0 and <= MaxTitle } title ? title : variable;
}
