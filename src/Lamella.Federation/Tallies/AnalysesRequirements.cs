namespace Lamella.Federation;

/// <summary>Lists what the ratios, subgroups and risk groups of a model's analyses need of its protocol.</summary>
internal static class AnalysesRequirements
{
    /// <summary>The share of the typical time before which hardly any survival curve is meant to end.</summary>
    private const double MinFollowUp = 0.25;

    public static IEnumerable<(bool Applies, MaskConflict Conflict)> Of(StudyProtocol p, AnalysesSpec analyses)
    {
        var usable = p.Dictionary.Where(v => !p.Task.OutcomeVariables.Contains(v.Name)
            && v is { Type: VariableType.Number } or { Type: VariableType.Code, Codes.Length: > 1 }).ToList();
        var (terms, groups) = (analyses.AdjustFor ?? [], analyses.Subgroups ?? []);
        var adjustable = usable.FindAll(v => v is { Type: VariableType.Code } or { Typical: not null, Spread: > 0 });
        bool Divides(SubgroupSpec? group) => usable.Find(v => v.Name == group?.Variable) is { } variable
            && (group!.Cuts is { } cuts ? variable.Type == VariableType.Number && Rise(cuts, AnalysesSpec.MaxLevels - 1)
                : variable is { Type: VariableType.Code, Codes.Length: <= AnalysesSpec.MaxLevels });
        var (badTerms, badGroups) = (terms.Except(adjustable.Select(v => v.Name)), groups.Where(g => !Divides(g)).Select(g => g?.Variable));
        return
        [
            (p.Task is not (BinaryTask or SurvivalTask) && (analyses.AdjustFor is not null || analyses.Subgroups is not null),
                new("analyses", "Odds and hazard ratios need two classes or survival.", "without adjustFor and subgroups")),
            (terms.Intersect(adjustable.Select(v => v.Name)).Count() < terms.Length, new("analyses.adjustFor",
                Reject(badTerms) + "Name codes, or numbers with typical and spread, each once and without the outcome.", List(adjustable))),
            (adjustable.IntersectBy(terms, v => v.Name).SelectMany(ClinicalTerms.List).Count() > AnalysesSpec.MaxTerms,
                new("analyses.adjustFor", "Each further term tells more about a patient.",
                    $"at most {AnalysesSpec.MaxTerms} terms; a number is one, and so is each code but the first")),
            (analyses.AdjustFor is not null && p.Inputs is { Bags: not null, Clinical.IsEmpty: false, Fusion: not Fusion.Late }
                && p.Plan.HasNetwork,
                new("analyses.adjustFor", "A network that mixes slides and clinical values has no score of the slides.",
                    "with fusion: late; or set 'analyses.adjustFor=~'")),
            (groups.Length > AnalysesSpec.MaxSubgroups || !groups.All(Divides) || groups.DistinctBy(g => g.Variable)
                .Count() < groups.Length,
                new("analyses.subgroups", Reject(badGroups) + $"Name each variable once, with at most {AnalysesSpec.MaxLevels} groups: "
                    + "codes, or a number with rising cuts, such as {variable: age, cuts: [50]}.",
                    $"at most {AnalysesSpec.MaxSubgroups} of {List(usable)}")),
            (analyses.RiskGroups is { } count && (p.Task is not SurvivalTask || count is < 2 or > AnalysesSpec.MaxRiskGroups),
                new("analyses.riskGroups", "They divide the patients of a survival task.",
                    $"2 to {AnalysesSpec.MaxRiskGroups}, for survival")),
            (analyses.Times is { } times && (p.Task is not SurvivalTask || !Rise(times, AnalysesSpec.MaxTimes) || times[0] <= 0),
                new("analyses.times", "They divide the follow-up of a survival task.",
                    $"at most {AnalysesSpec.MaxTimes} rising times above 0, for survival")),
        ];
    }

    /// <summary>Lists the times and cuts that are valid, but so far from their variable's values that they may have another unit.</summary>
    public static IEnumerable<string> FindDoubts(StudyProtocol p)
    {
        static string Doubt(string key, Variable variable) => $"{key} may have another unit than {variable.Name}, whose typical value is "
            + $"{variable.Typical}. Write them in the unit of that variable.";
        static bool IsFar(double value, Variable variable) => Math.Abs(value - variable.Typical ?? 0) > FoldScale.Bound * variable.Spread;
        if (p.Analyses?.Times is { } times && TallyPlan.ScaleOf(p) is var time
            && (times[^1] < MinFollowUp * time.Typical || times.All(value => IsFar(value, time))))
            yield return Doubt("analyses.times", time);
        foreach (var group in p.Analyses?.Subgroups ?? [])
        {
            if (p.Dictionary.First(v => v.Name == group.Variable) is var variable && group.Cuts?.All(cut => IsFar(cut, variable)) is true)
                yield return Doubt("The cuts in analyses.subgroups", variable);
        }
    }

    private static string Reject(IEnumerable<string?> names) => string.Concat(names.Select(name => $"'{name}' does not fit. "));

    private static bool Rise(ImmutableArray<double> values, int most) =>
        values.Length > 0 && values.Length <= most && values.All(double.IsFinite) && values.Zip(values.Skip(1))
            .All(v => v.First < v.Second);

    private static string List(List<Variable> variables) => variables.Count == 0 ? "none here"
        : string.Join(", ", variables.Select(v => v.Name));
}
