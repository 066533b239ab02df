namespace Lamella.Protocols;

/// <summary>
/// Divides a pilot's analyses into its author's choices, and the values that a draft computes from her table. A question stays in the
/// ledger even if its study is private, so it gets only the choices.
/// </summary>
internal static class PilotAnalyses
{
    /// <returns>Null if the pilot has no analyses.</returns>
    public static AnalysesSpec? KeepChoices(StudyProtocol pilot)
    {
        if (pilot.Analyses is not { } own)
            return null;

        var kept = new AnalysesSpec
        {
            Thresholds = HasDraftedThresholds(own) ? null : own.Thresholds,
            AdjustFor = own.AdjustFor,
            Subgroups = own.Subgroups?.Select(group => HasDraftedCut(pilot, group) ? group with { Cuts = null } : group).ToImmutableArray(),
            RiskGroups = own.RiskGroups,
            Times = HasDraftedTimes(pilot) ? null : own.Times,
        };
        return kept == new AnalysesSpec() ? null : kept;
    }

    /// <summary>Names the values that <see cref="KeepChoices"/> leaves out.</summary>
    public static List<string> ListWithheld(StudyProtocol pilot)
    {
        var withheld = new List<string>();
        if (pilot.Analyses is not { } own)
            return withheld;

        if (HasDraftedThresholds(own))
            withheld.Add("thresholds");
        if (own.MergeCodes is not null)
            withheld.Add("mergeCodes");
        if (HasDraftedTimes(pilot))
            withheld.Add("times");
        var cut = (own.Subgroups ?? []).Where(group => HasDraftedCut(pilot, group));
        withheld.AddRange(cut.Select(group => $"the cut of {group.Variable}"));
        return withheld;
    }

    /// <summary>A draft's thresholds tell the table's share of positive patients.</summary>
    private static bool HasDraftedThresholds(AnalysesSpec analyses)
    {
        const int Patients = 100;
        var possible = Enumerable.Range(0, Patients).Select(positives => DraftAnalyses.ChooseThresholds(positives, Patients));
        return analyses.Thresholds is { } own && possible.Any(drafted => drafted.SequenceEqual(own));
    }

    private static bool HasDraftedCut(StudyProtocol pilot, SubgroupSpec group)
    {
        var variable = pilot.Dictionary.First(entry => entry.Name == group.Variable);
        var isTypical = group.Cuts is { } cuts && variable.Typical is { } typical && cuts.Contains(typical);
        return isTypical && DraftScale.FindInTextbooks(variable) is null;
    }

    private static bool HasDraftedTimes(StudyProtocol pilot)
    {
        if (pilot.Analyses?.Times is not { } own || pilot.Task is not SurvivalTask task)
            return false;

        var time = pilot.Dictionary.First(variable => variable.Name == task.Time);
        return time is { Typical: > 0, Spread: > 0 } && RiskGroups.GetUsualTimes(time).SequenceEqual(own);
    }
}
