namespace Lamella.Federation;

/// <summary>Lists what the ratios, subgroups and risk groups of a model's analyses need of its protocol.</summary>
internal static class AnalysesRequirements
{
    /// <summary>The share of the typical time before which hardly any survival curve is meant to end.</summary>
    private const double MinFollowUp = 0.25;

    public static IEnumerable<(bool Applies, MaskConflict Conflict)> Of(StudyProtocol protocol, AnalysesSpec analyses)
    {
        var usable = protocol.Dictionary
            .Where(variable => !protocol.Task.OutcomeVariables.Contains(variable.Name))
            .Select(variable => new CodeLevels(variable, analyses.MergeCodes ?? []).Variable)
            .Where(variable => variable is { Type: VariableType.Number } or { Type: VariableType.Code, Codes.Length: > 1 })
            .ToList();
        return
        [
            CheckTask(protocol.Task, analyses),
            CheckMergers(protocol, analyses),
            .. CheckTerms(protocol, analyses, usable),
            CheckSubgroups(analyses.Subgroups ?? [], usable),
            .. CheckSurvival(protocol.Task, analyses),
            CheckRiskCuts(protocol, analyses),
        ];
    }

    /// <summary>Lists the times and cuts that are valid, but so far from their variable's values that they may have another unit.</summary>
    public static IEnumerable<string> FindDoubts(StudyProtocol protocol)
    {
        if (protocol.Analyses?.Times is { } times)
        {
            var time = TallyPlan.ScaleOf(protocol);
            if (times[^1] < MinFollowUp * time.Typical || AreAllFar(times, time))
                yield return DescribeOtherUnit("analyses.times", time);
        }

        foreach (var group in protocol.Analyses?.Subgroups ?? [])
        {
            var variable = protocol.Dictionary.First(v => v.Name == group.Variable);
            if (group.Cuts is { } cuts && AreAllFar(cuts, variable))
                yield return DescribeOtherUnit("The cuts in analyses.subgroups", variable);
        }
    }

    private static (bool, MaskConflict) CheckTask(TaskSpec task, AnalysesSpec analyses)
    {
        var asksForRatios = analyses.AdjustFor is not null || analyses.Subgroups is not null;
        return (asksForRatios && task is not (BinaryTask or SurvivalTask),
            new("analyses", "Odds and hazard ratios need two classes or survival.", "without adjustFor and subgroups"));
    }

    /// <summary>A merger of a variable without a ratio or subgroups has no effect, so it may stay when that variable is removed.</summary>
    private static (bool, MaskConflict) CheckMergers(StudyProtocol protocol, AnalysesSpec analyses)
    {
        var mergers = (analyses.MergeCodes ?? []).Where(merger => analyses.ListVariables().Contains(merger.Variable));
        var merged = mergers.SelectMany(merger => merger.Codes.Select(code => $"{merger.Variable}={code}")).ToList();
        var known = protocol.Dictionary.SelectMany(variable => variable.Codes.Select(code => $"{variable.Name}={code}"));
        var repeated = merged.Where(code => merged.IndexOf(code) != merged.LastIndexOf(code));
        var unfit = merged.Except(known).Union(repeated).ToList();
        return (unfit.Count > 0, new("analyses.mergeCodes", Reject(unfit).TrimEnd(), "codes of the dictionary, each once"));
    }

    private static (bool, MaskConflict) CheckRiskCuts(StudyProtocol protocol, AnalysesSpec analyses)
    {
        var maxCuts = (analyses.RiskGroups ?? RiskGroups.Usual) - 1;
        var fit = protocol is { IsEvaluation: true, Task: SurvivalTask } && AreRising(analyses.RiskCuts ?? [], maxCuts);
        return (analyses.RiskCuts is not null && !fit,
            new("analyses.riskCuts", "They are the cut-offs of a finished model. A study that trains finds its own.",
                $"at most {maxCuts} rising scores, in the test of a survival model"));
    }

    private static IEnumerable<(bool, MaskConflict)> CheckTerms(StudyProtocol protocol, AnalysesSpec analyses, List<Variable> usable)
    {
        const string Key = "analyses.adjustFor";
        var names = analyses.AdjustFor ?? [];
        var adjustable = usable.FindAll(variable => variable is { Type: VariableType.Code } or { Typical: not null, Spread: > 0 });
        var named = adjustable.IntersectBy(names, variable => variable.Name).ToList();
        var unfit = Reject(names.Except(named.Select(variable => variable.Name)));
        yield return (named.Count < names.Length,
            new(Key, unfit + "Name codes, or numbers with typical and spread, each once and without the outcome.", List(adjustable)));

        var terms = named.SelectMany(ClinicalTerms.List).Count();
        yield return (terms > AnalysesSpec.MaxTerms,
            new(Key, "Each further term tells more about a patient.",
                $"at most {AnalysesSpec.MaxTerms} terms; a number is one, and so is each code but the first"));

        var mixesInputs = protocol.Inputs is { HasSlidesAndClinical: true, Fusion: not Fusion.Late };
        yield return (analyses.AdjustFor is not null && mixesInputs && protocol.Plan.HasNetwork,
            new(Key, "A network that mixes slides and clinical values has no score of the slides.",
                "with fusion: late; or set 'analyses.adjustFor=~'"));
    }

    private static (bool, MaskConflict) CheckSubgroups(ImmutableArray<SubgroupSpec> groups, List<Variable> usable)
    {
        var unfit = groups.Where(group => !Divides(group, usable)).Select(group => group?.Variable).ToList();
        var hasRepeats = groups.DistinctBy(group => group?.Variable).Count() < groups.Length;
        var reason = $"{Reject(unfit)}Name each variable once, with at most {AnalysesSpec.MaxLevels} groups: codes, or a number with "
            + "rising cuts, such as {variable: age, cuts: [50]}.";
        return (groups.Length > AnalysesSpec.MaxSubgroups || unfit.Count > 0 || hasRepeats,
            new("analyses.subgroups", reason, $"at most {AnalysesSpec.MaxSubgroups} of {List(usable)}"));
    }

    private static IEnumerable<(bool, MaskConflict)> CheckSurvival(TaskSpec task, AnalysesSpec analyses)
    {
        var groupsFit = task is SurvivalTask && analyses.RiskGroups is >= 2 and <= AnalysesSpec.MaxRiskGroups;
        yield return (analyses.RiskGroups is not null && !groupsFit,
            new("analyses.riskGroups", "They divide the patients of a survival task.", $"2 to {AnalysesSpec.MaxRiskGroups}, for survival"));

        var times = analyses.Times ?? [];
        var timesFit = task is SurvivalTask && AreRising(times, AnalysesSpec.MaxTimes) && times[0] > 0;
        yield return (analyses.Times is not null && !timesFit,
            new("analyses.times", "They divide the follow-up of a survival task.",
                $"at most {AnalysesSpec.MaxTimes} rising times above 0, for survival"));
    }

    private static bool Divides(SubgroupSpec? group, List<Variable> usable)
    {
        var variable = usable.Find(candidate => candidate.Name == group?.Variable);
        if (variable is null)
            return false;
        if (group!.Cuts is { } cuts)
            return variable.Type == VariableType.Number && AreRising(cuts, AnalysesSpec.MaxLevels - 1);
        return variable is { Type: VariableType.Code, Codes.Length: <= AnalysesSpec.MaxLevels };
    }

    private static bool AreRising(ImmutableArray<double> values, int maxCount)
    {
        if (values.IsEmpty || values.Length > maxCount || !values.All(double.IsFinite))
            return false;
        return values.Zip(values.Skip(1)).All(neighbours => neighbours.First < neighbours.Second);
    }

    private static bool AreAllFar(ImmutableArray<double> values, Variable variable) =>
        variable.Typical is { } typical && values.All(value => Math.Abs(value - typical) > FoldScale.Bound * variable.Spread);

    private static string DescribeOtherUnit(string key, Variable variable) =>
        $"{key} may have another unit than {variable.Name}, whose typical value is {variable.Typical}. Write them in the unit of that "
        + "variable.";

    private static string Reject(IEnumerable<string?> names) => string.Concat(names.Select(name => $"'{name}' does not fit. "));

    private static string List(List<Variable> variables) =>
        variables.Count == 0 ? "none here" : string.Join(", ", variables.Select(variable => variable.Name));
}
