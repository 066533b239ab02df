namespace Lamella.Evidence;

/// <summary>The basis of a report whose figures over all hospitals follow from masked totals, whether simulated or deployed.</summary>
/// <param name="origin">Where the study ran.</param>
internal sealed class TalliedBasis(ReportBasis origin, TalliedFigures figures) : ReportBasis
{
    public override BasisWords Words => origin.Words with
    {
        SitesLegend = " Line: interval over patients. \u201CIts own model\u201D was trained on that hospital alone. Hospitals differ in "
            + "their patients, so compare models within a hospital.",
    };

    public override IEnumerable<(string Term, string Meaning)> Terms =>
    [
        ("Totals", "Sums over the patients of all hospitals. Each hospital adds a little noise to its part and masks it, so that only "
            + "the sum can be read. Counts are therefore approximate."),
        ("Within hospitals", "A figure that compares only patients of the same hospital. Larger hospitals weigh more."),
        .. origin is SimulatedBasis ? origin.Terms : [],
    ];

    public override ImmutableArray<SiteScoringStatus> ScoringStatuses => origin.ScoringStatuses;

    public override bool HasShortcuts => true;

    public override XElement? Notice => origin.Notice;

    public override IEnumerable<(string Item, string Asks, string Place, string Authors)> ChecklistItems => origin.ChecklistItems;

    public override StudyVerdict GetVerdict(ReportView view) => TalliedVerdict.Of(view);

    public override bool IsAtChance(ReportView view) =>
        view.Summary(ArmNames.Federated, view.Main, ScopeNames.Pooled)?.Low <= ReportFormat.Chance(view.Metric);

    public override string GetMainScope(StudyProtocol protocol) => ScopeNames.Pooled;

    public override BaselineSpec GetBaselines(StudyProtocol protocol) => origin.GetBaselines(protocol);

    public override int CountPlannedRuns(StudyProtocol protocol) => origin.CountPlannedRuns(protocol);

    public override ulong GetRepetition(StudyProtocol protocol, RunResult run) => origin.GetRepetition(protocol, run);

    public override bool IsComplete(ReportView view) => origin.IsComplete(view);

    public override bool CanHaveInterval(StudyProtocol protocol) => true;

    public override SiteCalibration? GetCalibration(ReportView view, SiteId site) => null;

    public override IReadOnlyList<(int Patients, SiteDifference Difference)> CompareWithClinical(ModelReport model, ModelReport clinical) =>
        [];

    public override IEnumerable<string> GetLimits(ReportView view) => TalliedLimits.Of(view, figures);

    public override string DescribeSize(ReportView view) => origin.DescribeSize(view);

    public override string DescribeFigure(ArmSummary arm, HospitalShare share) => origin.DescribeFigure(arm, share);

    public override string DescribePatients(ReportView view) =>
        figures.IsCountExact && figures.Tally.Hospitals.AddRange(figures.Tally.External) is var all
            && all.Length == view.Protocol.Sites.Length ? $"{all.Sum(h => h.Patients):#,0} patients" : origin.DescribePatients(view);

    public override string DescribeOwnModels(ReportView view) => origin.DescribeOwnModels(view);

    public override string DescribeVerdict(ReportView view) => TallyText.DescribeComparisons(view);

    public override string DescribeStatistics(StudyProtocol protocol) => TallyText.DescribeFigures(protocol, figures);

    public override IEnumerable<XElement?> BuildOverview(ReportView view) => [ModelsPlot.Build(view)];

    public override string DescribeFixing() => origin.DescribeFixing();

    public override XElement BuildSites(ReportView view) => origin.BuildSites(view);

    public override XElement BuildArms(ReportView view) => TalliedArms.Build(view);

    public override XElement BuildPredictions(ReportView view) => origin.BuildPredictions(view);

    public override IEnumerable<XElement?> BuildOrigin(ReportView view) => origin.BuildOrigin(view);

    public override ModelPassport AddOrigin(ModelPassport passport) => origin.AddOrigin(passport);
}
