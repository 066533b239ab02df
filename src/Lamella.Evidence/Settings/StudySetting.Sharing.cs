namespace Lamella.Evidence;

// Who may have a study's report and its model.
internal partial class StudySetting
{
    /// <summary>Gets whether Lamella has cleared a report of small groups.</summary>
    public virtual bool IsCleared(ReportModel report) => FileAudiences.FindObstacle(report) is null;

    public virtual Audience GetAudience(ReportModel report) => IsCleared(report) ? Audience.Public : Audience.Members;

    /// <summary>Says why a report's design keeps it from being cleared; null if it does not.</summary>
    public virtual string? FindObstacleOfDesign(ReportModel report)
    {
        if (report.Protocol.Split is not CrossValidation)
            return "it counts the training and test patients of each hospital apart";
        return report.Protocol.Updates is null ? null : report.Basis.Words.RetrainingObstacle;
    }

    /// <summary>Says in one paragraph who may have a report.</summary>
    public virtual string DescribeSharing(ReportModel report) => SharingNote.DescribeClearing(report);

    /// <summary>Lists what the byline says about publishing the report.</summary>
    public virtual IEnumerable<string> ListRestrictions(ReportModel report) =>
        report.Withheld is null ? ["for members only, not for publication"] : [];

    /// <summary>Gets whether a count is shown with a mark, because it is about single patients.</summary>
    public virtual bool Marks(double? patients) => false;

    /// <summary>Lists a sentence for each part of the report that describes single patients.</summary>
    public virtual IEnumerable<string> ListSinglePatients(ReportView view) => [];

    /// <summary>Says what a model without differential privacy reveals; null if the study releases none.</summary>
    public virtual string? WarnOfModel(StudyProtocol protocol) => ModelRiskTexts.Warn(protocol);

    /// <summary>Says who may have the model of a results folder.</summary>
    public virtual IEnumerable<string> DescribeModelSharing(ReportModel report)
    {
        yield return report.Basis.WarnOfModel(report.Protocol)
            ?? "Differential privacy protects the model. The consortium decides who gets its passport.";
    }
}
