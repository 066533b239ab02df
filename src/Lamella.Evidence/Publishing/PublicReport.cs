namespace Lamella.Evidence;

/// <summary>Removes from a model's results what its <see cref="Withholding"/> names by hospital. Every key and row stays.</summary>
internal sealed class PublicReport(ReportModel report)
{
    /// <summary>One more figure about fewer withheld hospitals than this could be solved for the outcomes of each.</summary>
    private const int MinCover = 4;

    private readonly Withholding withheld = report.ToWithhold;

    /// <summary>Gets whether the mean of the hospitals that have a figure would give a withheld one away.</summary>
    private bool HidesMean => withheld.Figures.Overlaps(report.Protocol.MainSites);

    /// <summary>Gets the results as <c>report.html</c> shows them. A report that is not public stays whole.</summary>
    public static ReportModel Of(ReportModel report) => FileAudiences.IsPublic(report) ? new PublicReport(report).Create() : report;

    /// <summary>Gets the results from which a passport takes its sentences.</summary>
    public ReportModel ForPassport() => FileAudiences.IsPublic(report) ? Create() : report with { Sites = [.. report.Sites.Select(Hide)] };

    public MetricResult Hide(MetricResult result)
    {
        if (result.Scope == ScopeNames.MeanOfSites && HidesMean)
            return result with { Low = null, High = null, N = withheld.Sizes.IsEmpty ? result.N : 0 };
        if (!result.IsOfHospital)
            return result;

        var scope = RowNames.ReadScope(result.Scope);
        var counted = result with { N = Count(scope, result.N) };
        if (!IsIn(withheld.Figures, scope))
            return counted;
        return counted with { Value = null, Low = null, High = null, Withheld = Withholding.Reason };
    }

    public long HideSize(SiteId site, long patients) => withheld.Sizes.Contains(site) ? 0 : patients;

    private static bool IsIn(ImmutableHashSet<SiteId> sites, PatientScope scope) => scope.Site is { } site && sites.Contains(site);

    private static ArmFigure Blank(ArmFigure figure) =>
        new(figure.Arm, figure.Scope) { Patients = figure.Patients, Hospitals = figure.Hospitals, Withheld = Withholding.Reason };

    private ReportModel Create()
    {
        var figures = report.Figures with
        {
            Arms = [.. ListArms()],
            Differences = [.. report.Figures.Differences.Select(Hide)],
            Shortcuts = report.Figures.Shortcuts?.Select(HideShortcut).ToImmutableArray(),
            Models = [.. report.Figures.Models.Select(Hide)],
        };
        var runs = report.Results.Runs.Where(run => !IsWithheldOwnModel(run.ArmId));
        return report.Basis.HideStatuses(report, Hide) with
        {
            Withheld = withheld,
            Figures = figures,
            Results = report.Results with { Runs = [.. runs.Select(run => run with { Metrics = [.. run.Metrics.Select(Hide)] })] },
            Curves = report.Curves.RemoveAll(point => IsWithheldOwnModel(point.ArmId)),
            Sites = [.. report.Sites.Select(Hide)],
            SummedPatients = new PublicFindings(report.Protocol, withheld, report.Protocol.Plan.Groups.Main).Hide(report.SummedPatients),
        };
    }

    private IEnumerable<ArmFigure> ListArms()
    {
        var all = report.Figures.Arms;
        foreach (var figure in all.Where(figure => !IsWithheldOwnModel(figure.Arm)))
            yield return Hide(figure);
        if (!all.Any(figure => figure.Arm.Kind == ArmKind.OwnModel))
            yield break;

        // A hospital has a model of its own only if its outcomes differ, so each withheld one gets the same empty row.
        foreach (var site in report.Protocol.MainSites.Where(withheld.Figures.Contains))
        {
            if (all.FirstOrDefault(figure => figure.Scope.Site == site) is { } any)
                yield return Hide(any) with { Arm = ArmId.OwnModel(site) };
        }
    }

    private bool IsWithheldOwnModel(ArmId arm) => arm.Site is { } site && withheld.Figures.Contains(site);

    private int Count(PatientScope scope, int patients) => IsIn(withheld.Sizes, scope) ? 0 : patients;

    private ArmFigure Hide(ArmFigure figure)
    {
        if (figure.Scope == PatientScope.MeanOfHospitals && HidesMean)
            return Blank(figure) with { Patients = 0, Hospitals = null };
        var counted = figure with { Patients = Count(figure.Scope, figure.Patients) };
        return IsIn(withheld.Figures, figure.Scope) ? Blank(counted) : counted;
    }

    /// <summary>The figure of the hospital alone follows from the hospitals' counts of outcomes. Its warning stays.</summary>
    private ArmFigure HideShortcut(ArmFigure shortcut)
    {
        var hidden = report.Protocol.MainSites.Count(withheld.Outcomes.Contains);
        if (shortcut.Arm.Kind == ArmKind.HospitalShortcut && hidden is > 0 and < MinCover)
            return Blank(shortcut) with { BeatsChance = shortcut.Low > ReportFormat.Chance(report.Figures.Metric) };
        return shortcut.Arm.Kind == ArmKind.Signature && !withheld.Sizes.IsEmpty ? shortcut with { Patients = 0 } : shortcut;
    }

    private ModelOverview Hide(ModelOverview model) => model.OverOwn is null ? model : model with { OverOwn = Hide(model.OverOwn) };

    /// <summary>The patients of the comparison with own models would show which hospital has too few of an outcome for one.</summary>
    private ArmDifference Hide(ArmDifference difference)
    {
        if (!difference.IsFromOwnModel)
            return difference;
        var training = report.Sites.Where(site => report.Protocol.MainSites.Contains(site.Site)).ToList();
        var leftOut = training.Count - difference.Hospitals;
        var visiblySmall = training.Count(site => site.TrainPatients < TallyRules.MinOwnPatients && !withheld.Sizes.Contains(site.Site));
        return leftOut > visiblySmall && leftOut < MinCover ? difference with { Patients = 0 } : difference;
    }

    /// <summary>Notes count patients in words, and one of them says that all share an outcome.</summary>
    private SiteSummary Hide(SiteSummary site)
    {
        if (!withheld.Outcomes.Contains(site.Site))
            return site;
        var outcomes = site.Outcomes.Select(outcome => outcome with { Train = 0, Test = 0 });
        return site with { Outcomes = [.. outcomes], Notes = site.Notes.RemoveAll(ParticipationSection.HasNumber) };
    }

    private SiteScoringStatus Hide(SiteScoringStatus status) =>
        withheld.Figures.Contains(status.Site) ? status with { Withheld = Withholding.Reason } : status;
}
