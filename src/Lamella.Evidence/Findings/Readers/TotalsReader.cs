namespace Lamella.Evidence;

/// <summary>Reads the findings of a study with masked totals, which are the same in a simulation and between hospitals.</summary>
internal sealed class TotalsReader(ResultIndex results, TalliedFigures totals) : FindingsReader(results)
{
    protected override bool IsAtChance => IsDevelopmentAtChance && IsHeldOutAtChance is not false;

    private bool IsDevelopmentAtChance =>
        TalliedComparer.IsAtChance(Results.Figures.Arms.Where(figure => figure.Arm.Strategy == Results.Main), Results.Metric);

    /// <summary>Gets whether the interval of the leading held-out group reaches chance; null without such a figure.</summary>
    private bool? IsHeldOutAtChance
    {
        get
        {
            var summaries = GroupWords.HeldOut.Select(group => Results.FindMain(group.Scope));
            var lead = summaries.FirstOrDefault(summary => summary is not null);
            return lead is null ? null : lead.Low <= ReportFormat.Chance(Results.Metric);
        }
    }

    protected override IHospitalAnswers GetHospitalAnswers(ImmutableArray<ReportedFigure> figures) =>
        new TalliedHospitals(Results, totals, figures);

    protected override IEnumerable<string> ListLimits()
    {
        if (IsHeldOutAtChance is true && !IsDevelopmentAtChance)
            yield return "The held-out test does not confirm the model: it may tell those patients apart no better than chance.";
        if (Protocol.Task is SurvivalTask)
            yield return Results.Model.ListGroups().Any(HasCalibration) ? StudyLimits.ConstantHazard : StudyLimits.Ranks;

        var small = new List<string>();
        foreach (var group in Results.Model.ListGroups())
        {
            var rarest = CountRarest(group);
            if (rarest is not < StudyLimits.EnoughEvents)
                continue;
            var where = Protocol.Plan.Groups.Further.IsEmpty ? "" : $" in the {GroupWords.Of(group).Name}";
            var about = group.HasExactCounts ? "" : "about ";
            var isHidden = HidesOutcomes(group) || SinglePatients.IsFew(rarest);
            small.Add(isHidden ? $"fewer than {StudyLimits.EnoughEvents}{where}" : $"{about}{rarest:0}{where}");
        }

        foreach (var group in Results.Model.ListGroups().Where(group => group is { HasOnlySize: true, Patients: > 0 }))
            yield return $"With {ShowSize(group)} patients, little can be concluded from the {GroupWords.Of(group).Name}.";
        if (small.Count > 0)
        {
            var counted = Protocol.Task is SurvivalTask ? "Patients with the event" : "Patients of the rarest class";
            yield return $"{counted} are few: {ReportFormat.List(small)}. At least {StudyLimits.EnoughEvents} are recommended, so small "
                + "differences may be due to chance.";
        }

        foreach (var limit in Results.Setting.ListLimitsOfSums(Results))
            yield return limit;
    }

    protected override IEnumerable<string> DescribeMethods() =>
        [.. Results.Model.Texts.DescribeStatistics(Results.MetricName, totals)];

    private ShownCount ShowSize(TalliedFigures group) => ShownCount.Hide([group.Patients], Protocol.Reporting.MinimumCell)[0];

    private bool HidesOutcomes(TalliedFigures group) => Results.Model.Withheld is { } withheld
        && (withheld.Hides(group.Group, CountKind.Outcomes) || group.Outcomes?.Min() < Protocol.Reporting.MinimumCell);

    private bool HasCalibration(TalliedFigures group) =>
        TalliedEffects.List(Protocol, group).Any(effects => effects.Calibration is not null);

    private double? CountRarest(TalliedFigures group)
    {
        if (group.Overall is null)
            return null;
        if (group.Outcomes is not { } outcomes)
            return group.Overall.ClassSizes.Min(size => (double?)Math.Min(size.With, size.Without));
        return Protocol.Task is SurvivalTask ? outcomes[1] : outcomes.Min();
    }
}
