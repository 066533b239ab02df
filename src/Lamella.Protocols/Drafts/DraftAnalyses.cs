namespace Lamella.Protocols;

/// <summary>Drafts the analyses.</summary>
internal static class DraftAnalyses
{
    /// <summary>The share of the patients who must have all variables that are adjusted for.</summary>
    public const double MinComplete = 0.85;

    /// <summary>Gets whether a variable is adjusted for before any other.</summary>
    public static bool IsAge(string name) => name.StartsWith("age", StringComparison.OrdinalIgnoreCase);

    /// <summary>Gets the analyses; null if there are neither masks nor several hospitals with a task that needs none.</summary>
    /// <param name="tested">The share of the patients who are tested.</param>
    public static AnalysesSpec? Build(DraftBasis basis, double tested, bool isMasked, bool hasBags)
    {
        var time = basis.Dictionary
            .FirstOrDefault(v => v.Name == (basis.Task as SurvivalTask)?.Time && v is { Typical: > 0, Spread: > 0 });
        if (basis.Task is not BinaryTask && time is null)
            return isMasked ? new AnalysesSpec() : null;
        if (!isMasked && basis.Hospitals.Count(hospital => hospital.All > 0) < 2)
            return null;
        var terms = basis.ChooseTerms(tested, isMasked, hasBags);
        ImmutableArray<SubgroupSpec> groups = [.. terms.Where(v => v.Type == VariableType.Number).Take(1)
            .Concat(terms.Where(v => v is { Type: VariableType.Code, Codes.Length: <= AnalysesSpec.MaxLevels }))
            .Take(AnalysesSpec.MaxSubgroups)
            .Select(v => new SubgroupSpec { Variable = v.Name, Cuts = v.Type == VariableType.Number ? [v.Typical!.Value] : null })];
        return new AnalysesSpec
        {
            Thresholds = basis.Task is BinaryTask ? [0.2, 0.5] : null,
            AdjustFor = hasBags || terms.Count > 0 ? [.. terms.Select(v => v.Name)] : null,
            Subgroups = groups.IsEmpty ? null : groups,
            RiskGroups = time is null ? null : RiskGroups.Usual,
            Times = time is null ? null : RiskGroups.GetUsualTimes(time),
        };
    }
}
