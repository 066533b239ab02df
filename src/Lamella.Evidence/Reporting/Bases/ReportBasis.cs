namespace Lamella.Evidence;

/// <summary>
/// What a report rests on: every patient's predictions, the figures that hospitals signed, or totals over all hospitals. All that
/// differs between them is here.
/// </summary>
internal abstract class ReportBasis
{
    public abstract BasisWords Words { get; }

    /// <summary>Gets the terms that only such a report uses.</summary>
    public abstract IEnumerable<(string Term, string Meaning)> Terms { get; }

    /// <summary>Gets how many models each hospital has tested; empty if nobody is waited for.</summary>
    public virtual ImmutableArray<SiteScoringStatus> ScoringStatuses => [];

    /// <summary>Gets whether models of known shortcuts were fitted.</summary>
    public virtual bool HasShortcuts => false;

    /// <summary>Gets a warning for the top of the report; null for none.</summary>
    public virtual XElement? Notice => null;

    /// <summary>Gets the items of TRIPOD+AI whose answers differ.</summary>
    public abstract IEnumerable<(string Item, string Asks, string Place, string Authors)> ChecklistItems { get; }

    public static ReportBasis Of(ReportModel model)
    {
        ReportBasis origin = model.Deployment is { } ledger ? new SignedBasis(ledger) : new SimulatedBasis();
        return model.Figures is { } figures ? new TalliedBasis(origin, figures) : origin;
    }

    /// <summary>Gets whether training together helps.</summary>
    public virtual StudyVerdict GetVerdict(ReportView view) => StudyVerdict.Of(view);

    /// <summary>Gets whether the main strategy's model may tell the outcomes apart no better than chance.</summary>
    public virtual bool IsAtChance(ReportView view) =>
        ChanceCheck.IsAtChance(view.Protocol, view.Model.Results, view.Model.Comparisons, view.Main!);

    /// <summary>Describes the main comparison, for Methods.</summary>
    public virtual string DescribeVerdict(ReportView view) => MethodsSection.DescribeVerdict(view);

    /// <summary>Builds the tables and plots that follow the summary's answers.</summary>
    public virtual IEnumerable<XElement?> BuildOverview(ReportView view) => SummarySection.BuildOverview(view);

    /// <summary>Says what shows that the analyses were not chosen after the results.</summary>
    public abstract string DescribeFixing();

    /// <summary>Gets the scope on which arms are compared.</summary>
    public abstract string GetMainScope(StudyProtocol protocol);

    /// <summary>Gets the baselines that were trained.</summary>
    public abstract BaselineSpec GetBaselines(StudyProtocol protocol);

    /// <summary>Counts the results that a complete study has for one strategy.</summary>
    public abstract int CountPlannedRuns(StudyProtocol protocol);

    /// <summary>Gets the seed that a result stands for; all folds of a cross-validation have the same.</summary>
    public abstract ulong GetRepetition(StudyProtocol protocol, RunResult run);

    /// <summary>Gets whether all results are there.</summary>
    public abstract bool IsComplete(ReportView view);

    /// <summary>Gets whether the mean difference from the hospitals' own models can have an interval.</summary>
    public abstract bool CanHaveInterval(StudyProtocol protocol);

    /// <summary>Gets the calibration of the main strategy at a hospital; null for none.</summary>
    public abstract SiteCalibration? GetCalibration(ReportView view, SiteId site);

    /// <summary>Gets each hospital's difference between a model and the one on clinical variables.</summary>
    public abstract IReadOnlyList<(int Patients, SiteDifference Difference)> CompareWithClinical(ModelReport model, ModelReport clinical);

    /// <summary>Gets what cannot be concluded.</summary>
    public abstract IEnumerable<string> GetLimits(ReportView view);

    /// <summary>Describes the study in the byline.</summary>
    public abstract string DescribeSize(ReportView view);

    /// <summary>Describes how exact an arm's figure is.</summary>
    public abstract string DescribeFigure(ArmSummary arm, HospitalShare share);

    /// <summary>Counts the included patients, for Methods.</summary>
    public abstract string DescribePatients(ReportView view);

    /// <summary>Describes how figures and their intervals were calculated.</summary>
    public abstract string DescribeStatistics(StudyProtocol protocol);

    /// <summary>Says what the hospitals' own models saw of hidden values.</summary>
    public virtual string DescribeOwnModels(ReportView view) => "Hospitals\u2019 own models never leave, and saw all values.";

    public abstract XElement BuildSites(ReportView view);

    public abstract XElement BuildArms(ReportView view);

    /// <summary>Builds the curves of a report without totals.</summary>
    public abstract XElement BuildPredictions(ReportView view);

    /// <summary>Builds what follows the command that repeats the report.</summary>
    public abstract IEnumerable<XElement?> BuildOrigin(ReportView view);

    /// <summary>Fills in where a passport's model comes from.</summary>
    public abstract ModelPassport AddOrigin(ModelPassport passport);
}
