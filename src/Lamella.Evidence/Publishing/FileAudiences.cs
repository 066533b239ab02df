namespace Lamella.Evidence;

/// <summary>Who may have a file of a study's results.</summary>
internal enum Audience
{
    Public,
    Members,
    Home,
}

/// <summary>Decides who may have each file of a results folder. What it does not name stays at home.</summary>
internal static class FileAudiences
{
    /// <summary>The report with the figures that the public one withholds.</summary>
    public const string MembersReport = "members-report.html";

    private static readonly string[] OfReport =
    [
        ReportWriter.FileName, FigureFiles.FolderName, ReportFindings.FileName, PatientTable.FileName, EffectTables.EffectsName,
        EffectTables.SubgroupsName, EffectTables.SurvivalName, EffectTables.LogRankName, TripodChecklist.FileName, RemarkChecklist.FileName,
    ];

    private static readonly string[] OfMembers =
    [
        MembersReport, ResultsFile.ResultsName, ResultsFile.ComparisonsName, StudyTables.SummaryName, StudyTables.ComparisonsName,
        StudyTables.CurvesName, StudyTables.TotalsName, CoefficientTable.FileName, ProtocolYaml.FileName, ResultsPassport.FolderName,
        ResultsPassport.ReasonName, "ledger.txt",
    ];

    /// <param name="name">A file or folder at the top of the results, or of one model's results.</param>
    public static Audience Of(string name, ReportModel report)
    {
        if (OfReport.Contains(name))
            return report.IsLocal || IsPublic(report) ? Audience.Public : Audience.Members;

        // A simulation also has each hospital's own model, which never leaves a real one.
        if (name == "models")
            return report.Deployment is null ? Audience.Home : Audience.Members;
        return OfMembers.Contains(name) ? Audience.Members : Audience.Home;
    }

    /// <summary>Gets whether a report between hospitals is cleared of small groups. A researcher clears her own study herself.</summary>
    public static bool IsPublic(ReportModel report) => !report.IsLocal && FindObstacle(report) is null;

    /// <summary>Says why a report between hospitals cannot be cleared; null if it can.</summary>
    public static string? FindObstacle(ReportModel report)
    {
        var protocol = report.Protocol;
        if (protocol.Reporting.MinimumCell <= 1)
            return "its protocol sets no smallest cell";
        if (report.Source != FigureSource.Totals)
            return "it has no masked totals over all hospitals";
        if (protocol.IsEvaluation)
            return null;
        if (protocol.Split is not CrossValidation)
            return "it counts the training and test patients of each hospital apart";
        if (protocol.Updates is not null && report.Deployment is null)
            return "a simulation cannot compare it with the study that it retrains";
        return null;
    }

    /// <summary>Says who may have a model; null if differential privacy protects it. Anybody can repeat a simulation's noise.</summary>
    public static string? WarnOfModel(StudyProtocol model, bool isSimulated) =>
        isSimulated ? ModelRiskTexts.Warn(model) : model.Texts.WarnOfModel();
}
