namespace Lamella.Protocols;

/// <summary>Drafts the analyses.</summary>
internal static class DraftAnalyses
{
    /// <summary>The share of the patients who must have all variables that are adjusted for.</summary>
    public const double MinComplete = 0.85;

    /// <summary>With up to so many training patients, a third risk group would end the survival curves early.</summary>
    private const int MaxSmallStudy = 300;

    /// <summary>Gets whether a variable is adjusted for before any other.</summary>
    public static bool IsAge(string name) => name.StartsWith("age", StringComparison.OrdinalIgnoreCase);

    public static AnalysesSpec Build(DraftBasis basis, IReadOnlySet<SiteId> training, bool hasBags)
    {
        var analyses = new AnalysesSpec { Version = AnalysesSpec.NewestVersion, Exact = true };
        if (basis.Task is RegressionTask)
            return analyses with { CountOutliers = true };

        var time = FindScaledTime(basis);
        var hasRatios = basis.Task is BinaryTask || time is not null;
        if (!hasRatios)
            return analyses;

        var terms = basis.ChooseTerms(training, hasBags);
        analyses = analyses with { Subgroups = ChooseSubgroups(terms) };

        // With slides, even an empty list asks for the ratio of their score.
        if (hasBags || terms.Count > 0)
            analyses = analyses with { AdjustFor = [.. terms.Select(variable => variable.Name)] };

        if (time is null)
            return analyses with { Thresholds = [0.2, 0.5] };

        var patients = basis.Hospitals.Where(hospital => training.Contains(hospital.Id)).Sum(hospital => hospital.ForTraining);
        var groups = patients > MaxSmallStudy ? RiskGroups.Usual : 2;
        return analyses with { RiskGroups = groups, Times = RiskGroups.GetUsualTimes(time) };
    }

    /// <summary>Finds the time of a survival study; null for other tasks, or if it has no scale from which to choose intervals.</summary>
    private static Variable? FindScaledTime(DraftBasis basis)
    {
        if (basis.Task is not SurvivalTask survival)
            return null;
        return basis.Dictionary.FirstOrDefault(variable => variable.Name == survival.Time && variable is { Typical: > 0, Spread: > 0 });
    }

    /// <summary>Divides the patients at the typical value of the first number, and by each variable with few codes.</summary>
    private static ImmutableArray<SubgroupSpec>? ChooseSubgroups(List<Variable> terms)
    {
        var subgroups = new List<SubgroupSpec>();
        if (terms.Find(variable => variable.Type == VariableType.Number) is { } number)
            subgroups.Add(new SubgroupSpec { Variable = number.Name, Cuts = [number.Typical!.Value] });
        foreach (var coded in terms.Where(variable => variable is { Type: VariableType.Code, Codes.Length: <= AnalysesSpec.MaxLevels }))
            subgroups.Add(new SubgroupSpec { Variable = coded.Name });

        if (subgroups.Count == 0)
            return null;
        return [.. subgroups.Take(AnalysesSpec.MaxSubgroups)];
    }
}
