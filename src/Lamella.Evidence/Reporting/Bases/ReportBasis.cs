namespace Lamella.Evidence;

/// <summary>Where a study ran: in a simulation, which has every patient, or between hospitals, which sign into a ledger.</summary>
internal abstract class ReportBasis
{
    public abstract BasisWords Words { get; }

    /// <summary>Gets the terms that only such a report uses.</summary>
    public virtual IEnumerable<(string Term, string Meaning)> Terms => [];

    /// <summary>Gets how many models each hospital has tested; empty if nobody is waited for.</summary>
    public virtual ImmutableArray<SiteScoringStatus> ScoringStatuses => [];

    public static ReportBasis Of(ReportModel model)
    {
        if (model.Deployment is { } ledger)
            return new SignedBasis(ledger);

        return model.IsLocal ? new LocalBasis(model) : new SimulatedBasis();
    }

    /// <summary>Says what shows that the analyses were not chosen after the results.</summary>
    public abstract string DescribeFixing();

    /// <summary>Gets the baselines that were trained.</summary>
    public abstract BaselineSpec GetBaselines(StudyProtocol protocol);

    /// <summary>Counts the results that a complete study has for one strategy.</summary>
    public abstract int CountPlannedRuns(StudyProtocol protocol);

    /// <summary>Gets the seed that a result stands for; all folds of a cross-validation have the same.</summary>
    public abstract ulong GetRepetition(StudyProtocol protocol, RunResult run);

    /// <summary>Gets whether all results are there.</summary>
    public abstract bool IsComplete(ResultIndex results);

    /// <summary>Gets the calibration of the main strategy at a hospital; null for none.</summary>
    public abstract SiteCalibration? GetCalibration(ResultIndex results, SiteId site);

    /// <summary>Describes the study in the byline.</summary>
    public abstract string DescribeSize(ReportView view);

    /// <summary>Describes how exact an arm's figure is.</summary>
    public abstract string DescribeFigure(ArmSummary arm, HospitalShare share);

    /// <summary>Counts the included patients, for Methods.</summary>
    public abstract string DescribePatients(ReportView view);

    /// <summary>Says what the hospitals' own models saw of hidden values.</summary>
    public virtual string DescribeOwnModels(ReportView view) => "Hospitals\u2019 own models never leave, and saw all values.";

    public abstract XElement BuildSites(ReportView view);

    /// <summary>Builds the curves of a report without totals.</summary>
    public abstract XElement BuildPredictions(ReportView view);

    /// <summary>Builds what follows the command that repeats the report.</summary>
    public abstract IEnumerable<XElement?> BuildOrigin(ReportView view);

    /// <summary>Fills in where a passport's model comes from.</summary>
    public abstract ModelPassport AddOrigin(ModelPassport passport);
}
