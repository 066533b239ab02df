namespace Lamella.Evidence;

/// <summary>
/// Writes the checklist that journals ask for with prediction models, TRIPOD+AI (Collins et al., BMJ 2024;385:e078378): where each item is
/// answered, and what only the authors know.
/// </summary>
internal static class TripodChecklist
{
    /// <summary>Name of the checklist in the output folder.</summary>
    public const string FileName = "tripod-ai.md";

    private const string Methods = "Report, \"Methods\" and \"Supplementary methods\"", People = "Report, \"Who took part\"",
        Hospitals = "Report, \"Results at each hospital\"";

    /// <summary>Gets the text of the file.</summary>
    public static string Write(ReportContents report)
    {
        var protocol = report.View.Protocol;
        var general = ListFixed(protocol, NameSources(report.View));
        ChecklistItem[] items = [.. general, .. ListPatients(report), .. ListResults(report), .. ListModel(report.View)];
        var ordered = items
            .OrderBy(item => int.Parse(string.Concat(item.Item.TakeWhile(char.IsDigit))))
            .ThenBy(item => item.Item, StringComparer.Ordinal);
        return ChecklistItem.Format("TRIPOD+AI", "Collins et al., BMJ 2024;385:e078378", protocol, ordered);
    }

    private static string NameSources(ReportView view)
    {
        var own = view.IsOneCohort ? "one cohort" : view.JoinNames(view.Hospitals.Select(site => site.Id));
        var simulated = view.IsSimulated && !view.IsLocal ? ", simulated on one computer" : "";
        var external = view.Course.Cohorts.Select(cohort => $"; external cohort {cohort.Name}");
        return $"{People}: {own}{simulated}{string.Concat(external)}";
    }

    /// <summary>Lists the items that do not depend on the results.</summary>
    private static ChecklistItem[] ListFixed(StudyProtocol p, string sources) =>
    [
        new("1", "title: model, population, outcome", $"protocol.yaml: {p.Title}", "a title that names all three"),
        new("2", "abstract", "Report, \"Summary\" (answers, numbers)", "the abstract"),
        new("3a", "medical background, earlier models", "", "both"),
        new("3b", "target population, purpose, users", "", "where in care the model would be used, and by whom"),
        new("3c", "known inequalities between groups", "", "inequalities in this disease and its care"),
        new("4", "objectives", "Report, the question below the title"),
        new("5a", "sources of data", sources, "how the data were collected"),
        new("5b", "dates of the data", "", "first and last inclusion, end of follow-up"),
        new("6a", "setting, centres", People, "kind of the hospitals, and their countries"),
        new("6c", "treatments", "", "treatments received, and how the analysis handled them"),
        new("7", "data preparation", $"{Methods} (missing values, scaling, features)", "quality checks before the study"),
        new("8a", "outcome", $"{Methods} (outcome)", "how and when it was assessed, and why it was chosen"),
        new("8b", "who assessed the outcome", "", "qualification of the assessors, if it needs judgement"),
        new("8c", "blinding of the outcome", "", "whether assessors knew the predictors"),
        new("9a", "choice of predictors", "protocol.yaml (inputs)", "why these predictors"),
        new("9b", "definition of predictors", $"{Methods} (meaning, unit)", "how and when they were measured"),
        new("9c", "who assessed predictors", "", "qualification of the assessors, if they need judgement"),
        new("12a", "partition of the data", $"{Methods} (patients)"),
        new("12b", "handling of predictors", $"{Methods} (outcome and predictors)"),
        new("12c", "model, training, internal validation", $"{Methods} (models and training); protocol.yaml",
            "how the settings were chosen"),
        new("12f", "updating of the model", "None was done"),
        new("12g", "how predictions were made", $"{Methods} (software), from the files in models"),
        new("18a", "funding", "", "sources of money and their role"),
        new("18b", "conflicts of interest", "", "conflicts of all authors"),
        new("18d", "registration", "", "register and number, or that the study was not registered"),
        new("18e", "data sharing", "", "whether and how others can get the data; the folder predictions has patients\u2019 ids and "
            + "outcomes"),
        new("19", "patient and public involvement", "", "how patients took part in planning, or that they did not"),
        new("22", "the full model", "models (weights), protocol.yaml (structure)",
            (p.Task is SurvivalTask ? "a baseline hazard that varies over time; " : "") + "whether and how others may use the "
                + "model"),
        new("24", "results of updating", "The model was not updated"),
        new("25", "interpretation", "Report, \"Summary\" (answer)", "what the results mean beside earlier studies"),
        new("26", "limitations", "Report, \"What cannot be concluded\"", "further limitations"),
        new("27a", "poor or missing input in use", $"{Methods} (missing values)", "what to do with poor slides or values in care"),
        new("27b", "users and their expertise", "", "who would handle input and output"),
        new("27c", "next steps", "", "what must be shown before use; the model is not a medical device"),
    ];

    private static IEnumerable<ChecklistItem> ListPatients(ReportContents report)
    {
        yield return new ChecklistItem("6b", "eligibility", "", "criteria of inclusion")
            .Cite(report.HasFigure("flow"), $"{People} (exclusions)", "exclusions at each hospital");
        yield return new ChecklistItem("10", "sample size", People, "how the size was decided")
            .Cite(report.HasDetectable, "findings.json (detectable: the difference that it shows)");
        yield return new ChecklistItem("11", "missing data", $"{Methods} (how values were replaced)", "why values are missing")
            .Cite(report.HasPatientTable, CharacteristicsTable.FileName)
            .LeaveOpen(report.FindTableGap());
        yield return CompareGroups(report, "16", "training against test data");
        yield return new ChecklistItem("17", "ethics", "", "ethics committees, and consent or its waiver")
            .Cite(!report.View.IsSimulated, "Report, \"Origin\" (approval by each hospital)");
        yield return new ChecklistItem("20a", "flow of participants", People, report.FindFlowGap());
        yield return new ChecklistItem("20b", "characteristics of participants", "", report.FindTableGap())
            .Cite(report.HasPatientTable, CharacteristicsTable.FileName)
            .LeaveOpen(report.FindHospitalGap());
        yield return CompareGroups(report, "20c", "comparison with the training data");
        yield return new ChecklistItem("21", "patients and events in each analysis", People, report.FindEventGap());
    }

    private static ChecklistItem CompareGroups(ReportContents report, string item, string asks)
    {
        if (report.IsOnlyCrossValidated)
            return new(item, asks, "Not applicable: in the cross-validation, each patient was tested by a model that had not seen her");
        if (report.ComparesGroups)
            return new(item, asks, $"{CharacteristicsTable.FileName} (a column for each group)", report.FindTableGap());
        return new(item, asks, "", "how test patients differ from training patients");
    }

    private static IEnumerable<ChecklistItem> ListResults(ReportContents report)
    {
        var view = report.View;
        var figures = view.Findings.Figures;
        var hasHospitals = figures.Find(FigureKind.Hospital) is not null;
        var lacksHospital = view.Hospitals.Any(site => figures.Find(site.Id) is null);
        var ofGroups = figures.Where(figure => figure.Kind is FigureKind.Overall or FigureKind.External or FigureKind.TestSet).ToList();
        var lacksInterval = ofGroups.Exists(figure => figure.Low is null);

        yield return AboutHospitals(view, new ChecklistItem("12d", "differences between hospitals", "")
            .Cite(hasHospitals, Hospitals, "how the hospitals differ"));
        yield return new ChecklistItem("12e", "measures of performance", $"{Methods} (statistical analysis): {ListMeasures(view)}")
            .Cite(report.HasCalibration, "calibration", "calibration, which the report does not plot");
        yield return new ChecklistItem("14", "fairness", "", "which groups matter, and why")
            .Cite(report.HasSubgroups, $"Report, \"Subgroups\"; {EffectTables.SubgroupsName}");
        yield return new ChecklistItem("23a", "performance with intervals", "")
            .Cite(figures.Any(figure => figure.Value is not null), $"Report, \"{ModelsSection.GetHeading(view)}\"")
            .LeaveOpen(lacksInterval ? "a figure with an interval for each group of patients that has none" : "");
        yield return AboutHospitals(view, new ChecklistItem("23b", "performance by hospital", "")
            .Cite(hasHospitals, $"{Hospitals}; figures/forest.svg")
            .LeaveOpen(lacksHospital ? "the hospitals whose results are withheld or missing" : ""));
    }

    private static ChecklistItem AboutHospitals(ReportView view, ChecklistItem item) =>
        view.IsOneCohort ? item with { Place = "Not applicable: the patients were analysed as one cohort", Authors = "" } : item;

    private static IEnumerable<ChecklistItem> ListModel(ReportView view)
    {
        var imbalance = view.Protocol.Training.ClassWeights.IsEmpty
            ? "No weights or resampling were used"
            : $"{Methods} (class weights); the model was not recalibrated";
        var output = view.Protocol.Task switch
        {
            BinaryTask => "A probability; the threshold is 0.5 unless the report names another",
            MulticlassTask => "A probability of each class; the highest one is the prediction",
            SurvivalTask when view.Findings.Effects.Any(effects => effects.Calibration is not null) =>
                "A log-risk, higher is worse; the calibration turns it into survival at a time, assuming a constant hazard",
            SurvivalTask => "A log-risk, higher is worse; it is no probability of survival at a time",
            _ => "A number in the unit of the outcome",
        };

        yield return new("13", "class imbalance", imbalance);
        yield return new("15", "output of the model", output);
        yield return new("18c", "protocol", $"protocol.yaml, SHA-256 {view.Figures.ProtocolSha256}. {TimingText.Describe(view)}",
            "where readers find it");
        yield return new("18f", "code sharing",
            $"Lamella (Apache-2.0); the command is in the report, \"{ProvenanceSection.GetTitle(view)}\"");
    }

    /// <summary>Lists the measures that the report shows, which are not those that each hospital signs.</summary>
    private static string ListMeasures(ReportView view)
    {
        var curves = view.Findings.Groups.Select(group => group.Curves).ToList();
        List<string> measures = [view.MetricName];
        if (curves.Exists(group => group.BrierScore is not null))
            measures.Add("Brier score");
        if (curves.Exists(group => group.CalibrationSlope is not null))
            measures.Add("calibration slope");
        if (curves.Exists(group => !group.ObservedExpected.IsEmpty))
            measures.Add("observed against expected outcomes");
        if (curves.Exists(group => group.Rates.Any(rates => rates is { Sensitivity: not null, Specificity: not null })))
            measures.Add("sensitivity, specificity");
        if (curves.Exists(group => !group.NetBenefit.IsEmpty))
            measures.Add("net benefit");
        return string.Join(", ", measures);
    }
}
