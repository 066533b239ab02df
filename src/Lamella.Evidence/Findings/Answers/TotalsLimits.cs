namespace Lamella.Evidence;

/// <summary>Lists the limits that follow from a study's totals: figures that may be chance, and groups that are small.</summary>
internal sealed class TotalsLimits(ResultIndex results)
{
    private readonly StudyProtocol protocol = results.Protocol;

    /// <summary>Gets whether the model may tell the outcomes apart no better than chance.</summary>
    public bool IsAtChance => IsDevelopmentAtChance && IsHeldOutAtChance is not false;

    private bool IsDevelopmentAtChance =>
        TalliedComparer.IsAtChance(results.Figures.Arms.Where(figure => figure.Arm.Strategy == results.Main), results.Metric);

    /// <summary>Gets whether the interval of the leading held-out group reaches chance; null without such a figure.</summary>
    private bool? IsHeldOutAtChance
    {
        get
        {
            var summaries = GroupWords.HeldOut.Select(group => results.FindMain(group.Scope));
            var lead = summaries.FirstOrDefault(summary => summary is not null);
            return lead is null ? null : lead.Low <= ReportFormat.Chance(results.Metric);
        }
    }

    public IEnumerable<string> List()
    {
        if (IsHeldOutAtChance is true && !IsDevelopmentAtChance)
            yield return "The held-out test does not confirm the model: it may tell those patients apart no better than chance.";
        if (protocol.Task is SurvivalTask)
            yield return results.Model.ListGroups().Any(HasCalibration) ? StudyLimits.ConstantHazard : StudyLimits.Ranks;

        var small = new List<string>();
        foreach (var group in results.Model.ListGroups())
        {
            var rarest = CountRarest(group);
            if (rarest is not < StudyLimits.EnoughEvents)
                continue;
            var where = protocol.Plan.Groups.Further.IsEmpty ? "" : $" in the {GroupWords.Of(group).Name}";
            var about = group.HasExactCounts ? "" : "about ";
            var isHidden = HidesOutcomes(group) || SinglePatients.IsFew(rarest);
            small.Add(isHidden ? $"fewer than {StudyLimits.EnoughEvents}{where}" : $"{about}{rarest:0}{where}");
        }

        foreach (var group in results.Model.ListGroups().Where(group => group is { HasOnlySize: true, Patients: > 0 }))
            yield return $"With {ShowSize(group)} patients, little can be concluded from the {GroupWords.Of(group).Name}.";
        if (small.Count > 0)
        {
            var counted = protocol.Task is SurvivalTask ? "Patients with the event" : "Patients of the rarest class";
            yield return $"{counted} are few: {ReportFormat.List(small)}. At least {StudyLimits.EnoughEvents} are recommended, so small "
                + "differences may be due to chance.";
        }

        foreach (var limit in results.Setting.ListLimitsOfSums(results))
            yield return limit;
    }

    private ShownCount ShowSize(TalliedFigures group) => ShownCount.Hide([group.Patients], protocol.Reporting.MinimumCell)[0];

    private bool HidesOutcomes(TalliedFigures group) => results.Model.Withheld is { } withheld
        && (withheld.Hides(group.Group, CountKind.Outcomes) || group.Outcomes?.Min() < protocol.Reporting.MinimumCell);

    private bool HasCalibration(TalliedFigures group) => TalliedEffects.Read(protocol, group)?.Calibration is not null;

    private double? CountRarest(TalliedFigures group)
    {
        if (group.Overall is null)
            return null;
        if (group.Outcomes is not { } outcomes)
            return group.Overall.ClassSizes.Min(size => (double?)Math.Min(size.With, size.Without));
        return protocol.Task is SurvivalTask ? outcomes[1] : outcomes.Min();
    }
}
