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
        MembersReport, ResultsFile.ResultsName, StudyTables.SummaryName, StudyTables.CurvesName, StudyTables.TotalsName,
        CoefficientTable.FileName, ProtocolYaml.FileName, ResultsPassport.FolderName, ResultsPassport.ReasonName, "ledger.txt",
    ];

    /// <param name="name">A file or folder at the top of the results, or of one model's results.</param>
    public static Audience Of(string name, ReportModel report)
    {
        if (OfReport.Contains(name))
            return report.Setting.GetAudience(report);
        if (name == "models")
            return report.Basis.AudienceOfModels;
        return OfMembers.Contains(name) ? Audience.Members : Audience.Home;
    }

    /// <inheritdoc cref="StudySetting.IsCleared"/>
    public static bool IsPublic(ReportModel report) => report.Setting.IsCleared(report);

    /// <summary>Says why a report between hospitals cannot be cleared; null if it can.</summary>
    public static string? FindObstacle(ReportModel report)
    {
        var protocol = report.Protocol;
        if (protocol.Reporting.MinimumCell <= 1)
            return "its protocol sets no smallest cell";
        if (!report.HasTotals)
            return "it has no masked totals over all hospitals";
        return report.Setting.FindObstacleOfDesign(report);
    }

    /// <summary>Says who may have a model; null if differential privacy protects it. Anybody can repeat a simulation's noise.</summary>
    public static string? WarnOfModel(StudyProtocol model, bool isSimulated)
    {
        if (model.IsRetired)
            return $"{RetiredResults.Protection} {ModelRiskTexts.Recipients}";
        return isSimulated ? ModelRiskTexts.Warn(model) : model.Texts.WarnOfModel();
    }
}
