namespace Lamella.Evidence;

/// <summary>Removes from a model's results what its <see cref="Withholding"/> names by hospital. Every key and row stays.</summary>
internal sealed class PublicReport(ReportModel report)
{
    /// <summary>One more figure about fewer withheld hospitals than this could be solved for the outcomes of each.</summary>
    private const int MinCover = 4;

    private readonly Withholding withheld = report.ToWithhold;

    /// <summary>Gets the results as <c>report.html</c> shows them. A report that is not public stays whole.</summary>
    public static ReportModel Of(ReportModel report) => FileAudiences.IsPublic(report) ? new PublicReport(report).Create() : report;

    /// <summary>Gets the results from which a passport takes its sentences.</summary>
    public ReportModel ForPassport() => FileAudiences.IsPublic(report) ? Create() : report with { Sites = [.. report.Sites.Select(Hide)] };

    public MetricResult Hide(MetricResult result)
    {
        if (IsMeanOfShown(result.Scope))
            return result with { Low = null, High = null, N = withheld.Sizes.IsEmpty ? result.N : 0 };
        var counted = result with { N = Count(result.Scope, result.N) };
        if (!IsIn(withheld.Figures, result.Scope))
            return counted;
        return counted with { Value = null, Low = null, High = null, Withheld = Withholding.Reason };
    }

    public long HideSize(SiteId site, long patients) => withheld.Sizes.Contains(site) ? 0 : patients;

    private static bool IsIn(ImmutableHashSet<SiteId> sites, string? scope) =>
        scope is not null && ScopeNames.SiteOf(scope) is { } site && sites.Contains(new SiteId(site));

    private static ArmSummary Blank(ArmSummary summary) =>
        summary with { Mean = null, Sd = null, Low = null, High = null, Level = null, Seeds = 0, Withheld = Withholding.Reason };

    private ReportModel Create()
    {
        var comparisons = report.Comparisons with
        {
            Summaries = [.. ListSummaries()],
            Comparisons = [.. report.Comparisons.Comparisons.Select(Hide)],
            Shortcuts = report.Comparisons.Shortcuts?.Select(HideShortcut).ToImmutableArray(),
            Models = report.Comparisons.Models?.Select(Hide).ToImmutableArray(),
        };
        var ledger = report.Deployment;
        var runs = report.Results.Runs.Where(run => !IsWithheldOwnModel(run.Arm));
        return report with
        {
            Withheld = withheld,
            Comparisons = comparisons,
            Results = report.Results with { Runs = [.. runs.Select(run => run with { Metrics = [.. run.Metrics.Select(Hide)] })] },
            Curves = report.Curves.RemoveAll(point => IsWithheldOwnModel(point.Arm)),
            Sites = [.. report.Sites.Select(Hide)],
            SummedPatients = new PublicFindings(report.Protocol, withheld, report.Protocol.Plan.Groups.Main).Hide(report.SummedPatients),
            Deployment = ledger is null ? null : ledger with { ScoringStatuses = [.. ledger.ScoringStatuses.Select(Hide)] },
        };
    }

    private IEnumerable<ArmSummary> ListSummaries()
    {
        var all = report.Comparisons.Summaries;
        foreach (var summary in all.Where(summary => !IsWithheldOwnModel(summary.Arm)))
            yield return Hide(summary);
        if (!all.Any(summary => ArmNames.SiteOf(summary.Arm) is not null))
            yield break;

        // A hospital has a model of its own only if its outcomes differ, so each withheld one gets the same empty row.
        foreach (var site in report.Protocol.MainSites.Where(withheld.Figures.Contains))
        {
            if (all.FirstOrDefault(summary => summary.Scope == ScopeNames.Site(site)) is { } any)
                yield return Hide(any) with { Arm = ArmNames.Local(site), Strategy = null };
        }
    }

    private bool IsWithheldOwnModel(string arm) => ArmNames.SiteOf(arm) is { } site && withheld.Figures.Contains(new SiteId(site));

    /// <summary>A mean covers the hospitals that have a figure, so it would give a withheld one away.</summary>
    private bool IsMeanOfShown(string scope) => scope == ScopeNames.MeanOfSites && withheld.Figures.Overlaps(report.Protocol.MainSites);

    private int Count(string? scope, int patients) => IsIn(withheld.Sizes, scope) ? 0 : patients;

    private ArmSummary Hide(ArmSummary summary)
    {
        if (IsMeanOfShown(summary.Scope))
            return Blank(summary) with { N = 0, Sites = null };
        var counted = summary with { N = Count(summary.Scope, summary.N) };
        return IsIn(withheld.Figures, summary.Scope) ? Blank(counted) : counted;
    }

    /// <summary>The figure of the hospital alone follows from the hospitals' counts of outcomes. Its warning stays.</summary>
    private ArmSummary HideShortcut(ArmSummary shortcut)
    {
        var hidden = report.Protocol.MainSites.Count(withheld.Outcomes.Contains);
        if (shortcut.Arm == ShortcutNames.Hospital && hidden is > 0 and < MinCover)
            return Blank(shortcut) with { BeatsChance = shortcut.Low > ReportFormat.Chance(report.Comparisons.Metric) };
        return shortcut.Arm == ShortcutNames.Signature && !withheld.Sizes.IsEmpty ? shortcut with { N = 0 } : shortcut;
    }

    private ModelResult Hide(ModelResult model) => model.OverOwn is null ? model : model with { OverOwn = Hide(model.OverOwn) };

    /// <summary>The patients of the comparison with own models would show which hospital has too few of an outcome for one.</summary>
    private ArmComparison Hide(ArmComparison difference)
    {
        if (difference.Against != StudyComparisons.OwnModel)
            return difference;
        var training = report.Sites.Where(site => report.Protocol.MainSites.Contains(site.Site)).ToList();
        var leftOut = training.Count - difference.Sites;
        var visiblySmall = training.Count(site => site.TrainPatients < TallyRules.MinOwnPatients && !withheld.Sizes.Contains(site.Site));
        return leftOut > visiblySmall && leftOut < MinCover ? difference with { N = 0 } : difference;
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
