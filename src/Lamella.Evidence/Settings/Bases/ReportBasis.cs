namespace Lamella.Evidence;

/// <summary>Where a study ran: in a simulation, which has every patient, or between hospitals, which sign into a ledger.</summary>
internal abstract class ReportBasis
{
    public abstract BasisWords Words { get; }

    /// <summary>Gets the terms that only such a report uses.</summary>
    public virtual IEnumerable<(string Term, string Meaning)> Terms => [];

    /// <summary>Gets how many models each hospital has tested; empty if nobody is waited for.</summary>
    public virtual ImmutableArray<SiteScoringStatus> ScoringStatuses => [];

    /// <summary>Gets who may have the folder of models.</summary>
    public abstract Audience AudienceOfModels { get; }

    /// <summary>Adds to the rows of the runs what the figure over all patients says about them.</summary>
    public virtual ReportModel AddOverall(ReportModel report, ArmFigure overall) => report;

    /// <summary>Gets a report in which each hospital's state of testing is replaced.</summary>
    public virtual ReportModel HideStatuses(ReportModel report, Func<SiteScoringStatus, SiteScoringStatus> hide) => report;

    public virtual IEnumerable<ReportWarning> ListWarnings() => [];

    /// <summary>Says why single hospitals have no figure; null if they can have one.</summary>
    public virtual string? FindOmissionOfHospitals(StudyProtocol protocol) => null;

    /// <summary>Says how the study relates to an earlier one; null for none. A simulation has no records of it.</summary>
    public virtual string? DescribeEarlierStudy(StudyProtocol protocol) => null;

    /// <summary>Answers whether a retrained model is better; null without an answer. A simulation cannot tell who is new.</summary>
    public virtual UpdateFindings? AnswerUpdate(ReportModel report) => null;

    /// <summary>Says who may have a model; null if differential privacy protects it.</summary>
    public abstract string? WarnOfModel(StudyProtocol model);

    /// <summary>Gets what can be said about the differential privacy of a study that has it.</summary>
    public abstract EpsilonWords GetEpsilonWords(TrainingPlan plan);

    /// <summary>Says what shows that the analyses were not chosen after the results.</summary>
    public abstract string DescribeFixing();

    /// <summary>Gets the baselines that were trained.</summary>
    public abstract BaselineSpec GetBaselines(StudyProtocol protocol);

    /// <summary>Describes the study in the byline.</summary>
    public abstract string DescribeSize(ReportView view);

    /// <summary>Counts the included patients, for Methods.</summary>
    public abstract string DescribePatients(ReportView view);

    public abstract XElement BuildSites(ReportView view);

    /// <summary>Builds what follows the command that repeats the report.</summary>
    public abstract IEnumerable<XElement?> BuildOrigin(ReportView view);

    /// <summary>Fills in where a passport's model comes from.</summary>
    public abstract ModelPassport AddOrigin(ModelPassport passport);
}
