namespace Lamella.Evidence;

/// <summary>Lists the limits that follow from a study's totals: figures that may be chance, small groups, noise and calibration.</summary>
internal sealed class TotalsLimits(ReportView view)
{
    private readonly StudyProtocol protocol = view.Protocol;
    private readonly ImmutableArray<GroupFindings> groups = view.Findings.Groups;

    /// <summary>Gets whether a model may tell the outcomes apart no better than chance, in training and held-out patients.</summary>
    public static bool IsAtChance(ModelFigures figures, string? model)
    {
        var isHeldOutAtChance = IsHeldOutAtChance(figures, model);
        var testsTraining = figures.Find(ArmId.Federated(model), PatientScope.Overall) is not null || isHeldOutAtChance is null;
        return (IsTrainingAtChance(figures, model) || !testsTraining) && isHeldOutAtChance is not false;
    }

    public IEnumerable<string> List()
    {
        // Nobody should take the silence about a shortcut for a result.
        var hasTriedTiles = view.Findings.Figures.Find(FigureKind.TileCount) is not null || ShortcutWarning.HasTriedTiles(view.Figures);
        if (protocol.Inputs.Bags is { Kind: BagKind.Tiles } && !hasTriedTiles)
            yield return "Whether the number of tiles alone predicts the outcome was not tried. The model may see how large the tissue is.";
        if (IsHeldOutAtChance(view.Figures, view.Findings.Model) is true && !IsAtChance(view.Figures, view.Findings.Model))
            yield return "The held-out test does not confirm the model: it may tell those patients apart no better than chance.";
        if (protocol.Task is SurvivalTask)
            yield return DescribeSurvivalCalibration();

        foreach (var limit in ListSmallGroups().Concat(view.IsLocal ? [] : ListOfSums()).Concat(CalibrationText.ListLimits(view)))
            yield return limit;

        var pooling = groups.Where(group => group.Totals.Hospitals > Math.Max(1, group.CalibrationByHospital?.Length ?? 0));
        if (pooling.Any(group => !group.Curves.ObservedExpected.IsEmpty))
            yield return "Predictions and outcomes are compared over several hospitals, whose errors can cancel. Check them at your own.";
    }

    private static bool IsTrainingAtChance(ModelFigures figures, string? model) =>
        TalliedComparer.IsAtChance(figures.Arms.Where(figure => figure.Arm.Strategy == model), figures.Metric);

    /// <summary>Gets whether the interval of the leading held-out group reaches chance; null without such a figure.</summary>
    private static bool? IsHeldOutAtChance(ModelFigures figures, string? model)
    {
        var lead = GroupWords.HeldOut.Select(group => figures.Find(ArmId.Federated(model), group.Scope))
            .OfType<ArmFigure>().FirstOrDefault();
        return lead is null ? null : lead.Low <= ReportFormat.Chance(figures.Metric);
    }

    private string DescribeSurvivalCalibration()
    {
        const string Assumption = "The predicted survival assumes a constant hazard.";
        if (view.Findings.Effects.Any(effects => effects.Calibration is not null))
            return $"{Assumption} Its calibration was measured at one time, and only for whole risk groups.";

        return groups.Any(group => !group.Curves.ObservedExpected.IsEmpty)
            ? $"{Assumption} Only the number of events that it expects was checked."
            : "The model ranks patients by risk. It gives no probability of survival, and its calibration was not measured.";
    }

    private IEnumerable<string> ListSmallGroups()
    {
        foreach (var group in groups.Where(group => group.Totals.OnlySize is { High: > 0 }))
            yield return $"With {group.Totals.OnlySize} patients, little can be concluded from the {GroupWords.Of(group).Name}.";

        var rare = groups.Where(group => group.Totals.HasRareOutcome).Select(CountRarest).ToList();
        if (rare.Count == 0)
            yield break;

        var counted = protocol.Task is SurvivalTask ? "Patients with the event" : "Patients of the rarest class";
        yield return $"{counted} are few: {ReportFormat.List(rare)}. At least {StudyLimits.EnoughEvents} are recommended, so small "
            + "differences may be due to chance.";
    }

    private string CountRarest(GroupFindings group)
    {
        var where = groups.Length == 1 ? "" : $" in the {GroupWords.Of(group).Name}";
        var about = group.Totals.HasExactCounts ? "" : "about ";
        return group.Totals.Rarest is { } rarest ? $"{about}{rarest}{where}" : $"fewer than {StudyLimits.EnoughEvents}{where}";
    }

    /// <summary>Lists what comes with masked sums: what is withheld, their noise, and that nobody can check them.</summary>
    private IEnumerable<string> ListOfSums()
    {
        if (view.Findings.Clearance is { HidesCounts: true })
        {
            yield return "Some counts, means or curves are withheld, because their difference from an earlier study would describe a few "
                + $"patients. Members of the consortium find them in {FileAudiences.MembersReport}.";
        }

        if (groups.Any(group => group.Totals.AssumesShares))
        {
            yield return "Where the public report withholds a group\u2019s outcomes, its intervals assume the first study\u2019s share of "
                + "each outcome, or equal shares. They still allow for the variance that was measured.";
        }

        foreach (var noise in groups.Select(group => group.Totals.Limit).OfType<string>().Distinct())
            yield return noise;
        yield return view.IsSimulated
            ? "All sites were simulated on one computer. The results cover the method and the data, not networks, firewalls or staff."
            : "Each hospital calculated its part of the totals on its own patients. Nobody outside the hospital can check it.";
        if (view.Course.Attempts > 1)
            yield return "If a patient withdrew consent during the study, the numbers that her hospital signed still count her.";

        var tested = view.Course.Runs.Where(run => run.IsTested && run.ArmId.Kind == ArmKind.Federated);
        var strategies = tested.DistinctBy(run => run.Strategy).Count();
        var first = strategies < protocol.Strategies.Length ? "the first of them" : "the first";
        if (strategies > 1)
            yield return $"{strategies} strategies were compared. The answer is about {view.Findings.Model}, {first} in the protocol.";
    }
}
