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

    /// <summary>The record from which it is written.</summary>
    public const string MembersFindings = "members-findings.json";

    private static readonly string[] OfReport =
    [
        ReportWriter.FileName, FigureFiles.FolderName, ReportFindings.FileName, CharacteristicsTable.FileName, EffectTables.EffectsName,
        EffectTables.SubgroupsName, EffectTables.SurvivalName, EffectTables.LogRankName, TripodChecklist.FileName, RemarkChecklist.FileName,
    ];

    private static readonly string[] OfMembers =
    [
        MembersReport, MembersFindings, ResultsFile.ResultsName, StudyTables.SummaryName, StudyTables.CurvesName, StudyTables.TotalsName,
        CoefficientTable.FileName, ProtocolYaml.FileName, ResultsPassport.FolderName, ResultsPassport.ReasonName, "ledger.txt",
    ];

    /// <param name="name">A file or folder at the top of the results, or of one model's results.</param>
    public static Audience Of(string name, ReportView view)
    {
        if (OfReport.Contains(name))
            return IsCleared(view) ? Audience.Public : Audience.Members;

        // A simulation also has each hospital's own model, which never leaves a real one.
        if (name == ResultsModels.FolderName)
            return view.IsSimulated ? Audience.Home : Audience.Members;
        return OfMembers.Contains(name) ? Audience.Members : Audience.Home;
    }

    /// <summary>Gets whether Lamella clears a study's report of small groups.</summary>
    public static bool IsCleared(ReportView view) => FindObstacle(view) is null;

    /// <summary>Says why a report cannot be cleared; null if it can.</summary>
    public static string? FindObstacle(ReportView view)
    {
        var protocol = view.Protocol;
        if (view.Course.IsOfPilot)
            return "the pilot\u2019s report is the one to publish, and the difference between the two could describe a few patients";
        if ((view.IsLocal ? view.Study : protocol).Reporting.MinimumCell <= 1)
            return "its protocol sets no smallest cell";
        if (!view.HasResults)
            return "it has no masked totals over all hospitals";
        if (!protocol.TestsEveryPatient)
            return "it counts the training and test patients of each hospital apart";
        if (view.IsSimulated && protocol.RetrainedStudy is not null)
            return "a simulation cannot compare it with the study that it retrains";

        if (view.Course.Cohorts.FirstOrDefault(cohort => cohort.IsSmall) is { } small)
            return $"its cohort {ReportFormat.Quote(small.Name.Value)} has only a few patients, in all or with an outcome";

        var localGroups = view.Findings.Groups.Where(group => view.IsLocal || group.IsOfAddedCohorts);
        if (localGroups.Any(group => IsSmall(view, group)))
            return "one of its groups has only a few patients in all, with an outcome or in a risk group";
        return null;
    }

    /// <summary>Says which report is for whoever has the data: of a local study, that of the members.</summary>
    public static string NameOwnReport(string folder, StudyProtocol study)
    {
        var hasMembersReport = File.Exists(Path.Combine(folder, MembersReport));
        return hasMembersReport && ReportFindings.Read(folder, study).IsLocal ? MembersReport : ReportWriter.FileName;
    }

    /// <summary>Says who may have a model; null if differential privacy protects it. Anybody can repeat a simulation's noise.</summary>
    public static string? WarnOfModel(StudyProtocol model, bool isSimulated)
    {
        if (model.IsRetired)
            return $"{RetiredResults.Protection} {ModelRiskTexts.Recipients}";
        if (model.IsPooled)
            return ModelRiskTexts.WarnResearcher(model);
        return isSimulated ? ModelRiskTexts.Warn(model) : model.Texts.WarnOfModel();
    }

    /// <summary>Nearly every figure of such a group would tell its counts.</summary>
    private static bool IsSmall(ReportView view, GroupFindings group)
    {
        var cell = view.Study.Reporting.MinimumCell;
        if (group.Flow is null || group.Flow.Tested < 2 * cell)
            return true;
        if (view.Findings.EffectsOf(group.Group).Curves.Any(curve => curve.Size.Patients < cell))
            return true;
        return view.Protocol.Task is not RegressionTask && (group.Outcomes.IsEmpty || group.Outcomes.Min() < cell);
    }
}
