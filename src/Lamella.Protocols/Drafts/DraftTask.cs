namespace Lamella.Protocols;

/// <summary>Decides what a draft predicts. Its classes are the outcome's codes that the inclusion criteria leave.</summary>
internal sealed class DraftTask
{
    /// <summary>The positive class where no code is named like one. The protocol is refused until a code replaces it.</summary>
    private const string Unknown = "the code that is predicted";

    /// <param name="positive">The codes that the author calls positive; empty to guess.</param>
    /// <exception cref="LamellaException"><see cref="ErrorCodes.UsageWrong"/>.</exception>
    public DraftTask(DraftPlan plan, IReadOnlyList<string> positive)
    {
        var (type, all) = plan.Outcome is null ? ("", []) : DraftGuess.TypeOf(plan.Outcome);
        if (type != "code")
        {
            if (plan.Outcome is { } number && DraftGuess.Spellings(number).Count < 2)
            {
                throw new LamellaException(ErrorCodes.UsageWrong,
                    $"All patients who have a value of {number.Name} have the same, so nothing can be predicted.",
                    "If an empty cell means no, write that into the table. Or name another column with --outcome.");
            }

            Spec = positive.Count > 0 ? throw new LamellaException(ErrorCodes.UsageWrong, "--positive needs an outcome with codes.",
                    "Leave it out, or name such a column with --outcome.")
                : plan.Outcome is null ? BuildSurvival(plan) : new RegressionTask(plan.Outcome.Name);
            return;
        }

        var outcome = plan.Outcome!.Name;
        var included = plan.Tables.SelectMany(table => DraftGuess.ValuesOf(CommonColumns.Named(table, outcome)!, all)
            .Where((code, row) => !double.IsNaN(code) && plan.Criteria.Includes(table, row)))
            .CountBy(code => all[(int)code]).ToDictionary();
        Codes = Array.FindAll(all, included.ContainsKey);
        if (Codes.Length < 2)
            throw new LamellaException(ErrorCodes.UsageWrong,
                $"All included patients have the same {outcome}, so nothing can be predicted.",
                "Widen --include, or name another column with --outcome.");
        var chosen = positive.Count > 0 ? Find(positive, outcome) : DraftGuess.Positives(Codes);

        // Who narrows an outcome to two codes wants them told apart, and the rarer one is usually the finding.
        IsGuessed = chosen is [] && Codes.Length == 2 && all.Length > 2;
        Spec = (IsGuessed ? [Codes.MinBy(code => included[code])!] : chosen) is [var first, .. var others]
                ? new BinaryTask(outcome, first) { AlsoPositive = others is [] ? null : [.. others] }
            : Codes.Length > 2 ? new MulticlassTask(outcome, [.. Codes]) : new BinaryTask(outcome, Unknown);
    }

    public TaskSpec Spec { get; }

    /// <summary>Gets the outcome's codes that included patients have; empty for other outcomes.</summary>
    public string[] Codes { get; } = [];

    /// <summary>Gets whether the positive class is only the rarer one.</summary>
    public bool IsGuessed { get; }

    /// <summary>Gets whether the author still has to name the positive class.</summary>
    public bool LacksPositive => Spec is BinaryTask { Positive: Unknown };

    /// <summary>Gets the codes of the positive class; empty for other tasks, and if it is unknown.</summary>
    public string[] Positives => Spec is BinaryTask task && !LacksPositive ? [task.Positive, .. task.AlsoPositive ?? []] : [];

    /// <summary>Gets the codes of the negative class; empty where <see cref="Positives"/> are.</summary>
    public string[] Negatives => Positives.Length == 0 ? [] : [.. Codes.Except(Positives)];

    /// <summary>Counts the cells of the outcome or the event, in the order of <see cref="StudyQuestion.Outcomes"/>.</summary>
    public ImmutableArray<long> Count(IEnumerable<string> cells)
    {
        var keys = cells.Select(cell => CodeNormaliser.KeyOf(cell)).ToList();
        long CountCode(string code) => keys.Count(CodeNormaliser.KeyOf(code).Equals);
        if (Spec is RegressionTask)
            return [keys.Count];
        if (Spec is MulticlassTask)
            return [.. Codes.Select(CountCode)];
        var positive = Spec is SurvivalTask ? CountCode("1") : Positives.Sum(CountCode);
        return [keys.Count - positive, positive];
    }

    /// <summary>Marks the cells with the event or the positive class. Until that class is named, the first of two codes is it.</summary>
    public bool[] MarkEvents(IEnumerable<string> cells)
    {
        string[] codes = Spec is SurvivalTask ? ["1"] : [.. Positives.DefaultIfEmpty(Codes[0])];
        var keys = codes.Select(code => CodeNormaliser.KeyOf(code)).ToHashSet();
        return [.. cells.Select(cell => keys.Contains(CodeNormaliser.KeyOf(cell)))];
    }

    private static SurvivalTask BuildSurvival(DraftPlan plan)
    {
        var competes = plan.Tables.Any(table => SurvivalColumns.CensorsFurtherStatus(table, plan.Event!));
        return new SurvivalTask(plan.Time!.Name, plan.Event!.Name) { CompetingEvents = competes ? true : null };
    }

    /// <summary>A code may contain a comma, which otherwise separates codes.</summary>
    private string[] Find(IReadOnlyList<string> written, string outcome)
    {
        string? CodeOf(string text) => Array.Find(Codes, code => CodeNormaliser.KeyOf(code) == CodeNormaliser.KeyOf(text));
        string?[] found = [.. written.SelectMany(text => CodeOf(text) is { } one ? [one] : text.Split(',').Select(CodeOf)).Distinct()];
        return !found.Contains(null) && found.Length < Codes.Length ? [.. found.OfType<string>()]
            : throw new LamellaException(ErrorCodes.UsageWrong, $"Invalid value: --positive {string.Join(' ', written)}.",
                $"Name some, but not all, of the codes that included patients have in column '{outcome}': {string.Join(", ", Codes)}.");
    }
}
