namespace Lamella.Protocols;

/// <summary>Reads, checks and adapts the analyses that a question asks for. A draft chooses those that the question omits.</summary>
internal static class QuestionAnalyses
{
    public static Field Key { get; } = new("analyses",
        new GroupSchema([.. StudySchema.Analyses.Pick("thresholds", "adjustFor", "mergeCodes", "subgroups", "riskGroups", "times")]),
        "The analyses of a study under the agreement. A study with differential privacy has none of them.");

    public static IEnumerable<string> Write(AnalysesSpec? analyses) => analyses is null
        ? []
        : ["analyses:   # for a study under the agreement; the draft chooses those that are missing", .. AnalysesLines.Write(analyses)];

    /// <summary>
    /// Keeps the analyses that suit a question whose variables or task were changed. A number without cuts is cut at its typical value.
    /// </summary>
    public static StudyQuestion Adapt(StudyQuestion question)
    {
        if (question is not { Analyses: { } asked, Task: BinaryTask or SurvivalTask })
            return question with { Analyses = null };

        var names = ListUsable(question);
        var subgroups = (asked.Subgroups ?? []).Where(group => names.Contains(group.Variable)).Select(Cut).ToImmutableArray();
        var mergers = (asked.MergeCodes ?? []).RemoveAll(merger => !names.Contains(merger.Variable));
        var isSurvival = question.Task is SurvivalTask;
        var adapted = new AnalysesSpec
        {
            Thresholds = isSurvival ? null : asked.Thresholds,
            AdjustFor = asked.AdjustFor?.RemoveAll(name => !names.Contains(name)),
            MergeCodes = mergers.IsEmpty ? null : mergers,
            Subgroups = subgroups.IsEmpty ? null : subgroups,
            RiskGroups = isSurvival ? asked.RiskGroups : null,
            Times = isSurvival ? asked.Times : null,
        };
        return question with { Analyses = adapted == new AnalysesSpec() ? null : adapted };

        SubgroupSpec Cut(SubgroupSpec group) => question.Find(group.Variable) switch
        {
            { Type: VariableType.Code } => group with { Cuts = null },
            { Typical: { } typical } when group.Cuts is null => group with { Cuts = [typical] },
            _ => group,
        };
    }

    /// <summary>Finds the analyses that no draft could have.</summary>
    public static IEnumerable<(string Wrong, string Allowed)> FindObstacles(StudyQuestion question)
    {
        if (question.Analyses is not { } asked)
            yield break;

        var names = ListUsable(question);
        if (asked.ListVariables().Except(names).ToList() is [var unknown, ..])
        {
            yield return ($"The analyses cannot use '{unknown}'.", string.Join(", ", names.DefaultIfEmpty("no variable")));
            yield break;
        }

        if (asked.Thresholds is not null && question.Task is not BinaryTask)
            yield return ("Thresholds need two classes.", "analyses without thresholds");

        // The draft merges rare codes, so only the answers tell how many terms and groups a code gives.
        bool IsNumber(string name) => question.Find(name).Type == VariableType.Number;
        var settled = asked with
        {
            AdjustFor = asked.AdjustFor?.RemoveAll(name => !IsNumber(name)),
            Subgroups = asked.Subgroups?.RemoveAll(group => !IsNumber(group.Variable) && group.Cuts is null),
        };
        foreach (var (applies, conflict) in AnalysesRequirements.Of(question.ToProtocol(), settled))
        {
            if (applies)
                yield return (conflict.Fault, conflict.Allowed);
        }

        foreach (var merger in (asked.MergeCodes ?? []).Where(merger => asked.ListVariables().Contains(merger.Variable)))
        {
            var codes = question.Find(merger.Variable).Codes;
            if (merger.Codes.Except(codes).ToList() is [var other, ..])
                yield return ($"'{merger.Variable}' has no code '{other}'.", string.Join(", ", codes));
        }
    }

    private static List<string> ListUsable(StudyQuestion question) => [.. question.Dictionary
        .Where(variable => variable.Type != VariableType.Text)
        .Select(variable => variable.Name)
        .Except(question.Task.OutcomeVariables)];
}
