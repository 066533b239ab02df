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
    public static string Write(ReportModel model) => Format("TRIPOD+AI", "Collins et al., BMJ 2024;385:e078378", model.Protocol,
        Texts(model.Protocol).Concat(model.HasTalliedPatients ? Tallied(model) : ReportBasis.Of(model).ChecklistItems)
            .Concat(Results(model))
            .OrderBy(i => int.Parse(i.Item.TrimEnd('a', 'b', 'c', 'd', 'e', 'f', 'g'))).ThenBy(i => i.Item, StringComparer.Ordinal));

    /// <summary>Writes the items of a checklist as a table. </summary>
    public static string Format(string name, string source, StudyProtocol protocol,
        IEnumerable<(string Item, string Asks, string Place, string Authors)> items) =>
        $"# {name} checklist: {Plain(protocol.Title)}\n\nItems after {source}, in short words. \"Report\" is report.html; its sections are "
            + "in quotes.\n\n| item | asks for | answered in | to be written by the authors |\n|---|---|---|---|\n"
        + string.Concat(items.Select(item => $"| {item.Item} | {item.Asks} | {Plain(item.Place)} | {item.Authors} |\n"));

    /// <summary>Gets the items that are answered alike in every study.</summary>
    private static IEnumerable<(string Item, string Asks, string Place, string Authors)> Texts(StudyProtocol p) =>
    [
        ("1", "title: model, population, outcome", $"protocol.yaml: {p.Title}", "a title that names all three"),
        ("2", "abstract", "Report, \"Summary\" (question, answer, numbers)", "the abstract"),
        ("3a", "medical background, earlier models", "", "both"),
        ("3b", "target population, purpose, users", "", "where in care the model would be used, and by whom"),
        ("3c", "known inequalities between groups", "", "inequalities in this disease and its care"),
        ("4", "objectives", "Report, \"Summary\": a model is developed and tested", ""),
        ("5a", "sources of data", $"{People}: {string.Join(", ", p.Sites.Select(s => s.Name.Length > 0 ? s.Name : s.Id.Value))}",
            "how the data were collected"),
        ("5b", "dates of the data", "", "first and last inclusion, end of follow-up"),
        ("6a", "setting, centres", People, "kind of the hospitals, and their countries"),
        ("6c", "treatments", "", "treatments received, and how the analysis handled them"),
        ("7", "data preparation", $"{Methods} (gaps, scaling, features)", "quality checks before the study"),
        ("8a", "outcome", $"{Methods} (outcome)", "how and when it was assessed, and why it was chosen"),
        ("8b", "who assessed the outcome", "", "qualification of the assessors, if it needs judgement"),
        ("8c", "blinding of the outcome", "", "whether assessors knew the predictors"),
        ("9a", "choice of predictors", "protocol.yaml (inputs), fixed before training", "why these predictors"),
        ("9b", "definition of predictors", $"{Methods} (meaning, unit)", "how and when they were measured"),
        ("9c", "who assessed predictors", "", "qualification of the assessors, if they need judgement"),
        ("10", "sample size", $"{People}; comparisons.csv (detectable: the difference that it shows)", "how the size was decided"),
        ("12a", "partition of the data", $"{Methods} (patients)", ""),
        ("12b", "handling of predictors", $"{Methods} (outcome and predictors)", ""),
        ("12c", "model, training, internal validation", $"{Methods} (models and training); protocol.yaml",
            p.Tune is null ? "how the settings were chosen" : ""),
        ("12d", "differences between hospitals", Hospitals, ""),
        ("12f", "updating of the model", p.Baselines.FineTuned is true ? $"{Methods} (each hospital adapted it)" : "None was done", ""),
        ("12g", "how predictions were made", $"{Methods} (software), from the files in models", ""),
        ("18a", "funding", "", "sources of money and their role"),
        ("18b", "conflicts of interest", "", "conflicts of all authors"),
        ("18d", "registration", "", "register and number, or that the study was not registered"),
        ("18e", "data sharing", "", "whether and how others can get the data; the folder predictions has patients\u2019 ids and "
            + "outcomes"),
        ("19", "patient and public involvement", "", "how patients took part in planning, or that they did not"),
        ("21", "patients and events in each analysis", $"{People}; summary.csv", ""),
        ("22", "the full model", "models (weights), protocol.yaml (structure); coefficients.csv of a clinical regression",
            (p.Task is SurvivalTask ? "the baseline hazard, which the model does not have; " : "") + "whether and how others may use the "
                + "model"),
        ("23a", "performance with intervals", "Report, \"Results of each way of training\"; summary.csv, comparisons.csv, figures", ""),
        ("23b", "performance by hospital", $"{Hospitals}; figures/forest.svg", ""),
        ("24", "results of updating", p.Baselines.FineTuned is true ? "summary.csv (fine-tuned)" : "The model was not updated", ""),
        ("25", "interpretation", "Report, \"Summary\" (answer)", "what the results mean beside earlier studies"),
        ("26", "limitations", "Report, \"What cannot be concluded\"", "further limitations"),
        ("27a", "poor or missing input in use", $"{Methods} (gaps)", "what to do with poor slides or values in care"),
        ("27b", "users and their expertise", "", "who would handle input and output"),
        ("27c", "next steps", "", "what must be shown before use; the model is not a medical device"),
    ];

    internal static IEnumerable<(string Item, string Asks, string Place, string Authors)> Simulated() =>
    [
        ("6b", "eligibility", $"{People} (exclusions)", "criteria of inclusion"),
        ("11", "missing data", $"{Methods} (how gaps were filled); patients.csv (numbers)", "why values are missing"),
        ("14", "fairness", $"{Hospitals} (groups of patients, where they are large enough)", "which groups matter, and why"),
        ("16", "training against test data", "patients.csv (training, test)", ""),
        ("17", "ethics", "", "ethics committees, and consent or its waiver"),
        ("20a", "flow of participants", People, ""),
        ("20b", "characteristics of participants", "patients.csv", ""),
        ("20c", "comparison with the training data", "patients.csv (training, test)", ""),
    ];

    private static IEnumerable<(string Item, string Asks, string Place, string Authors)> Tallied(ReportModel model) =>
        Simulated().Select(item => item.Item switch
    {
        "14" when model.Protocol.Analyses!.Subgroups is not null =>
            item with { Place = $"Report, \"Subgroups\"; {EffectTables.SubgroupsName}" },
        "14" => item with { Place = "", Authors = "results in groups of patients that matter" },
        "16" or "20c" => item with { Place = $"{Methods} (patients)" },
        _ => item,
    });

    /// <summary>Gets the items that need patients' data, which only the hospitals have.</summary>
    internal static IEnumerable<(string Item, string Asks, string Place, string Authors)> Deployed() =>
    [
        ("6b", "eligibility", "", "criteria of inclusion, and exclusions at each hospital"),
        ("11", "missing data", $"{Methods} (how gaps were filled)", "numbers of missing values at each hospital"),
        ("14", "fairness", "", "results in groups of patients; which groups matter, and why"),
        ("16", "training against test data", "", "how they differ"),
        ("17", "ethics", "Report, \"Origin\" (approval by each hospital)", "ethics committees, and consent or its waiver"),
        ("20a", "flow of participants", $"{People} (patients)", "who was excluded at each hospital"),
        ("20b", "characteristics of participants", "", "characteristics of each hospital\u2019s patients"),
        ("20c", "comparison with the training data", "", "how test patients differ from training patients"),
    ];

    private static IEnumerable<(string Item, string Asks, string Place, string Authors)> Results(ReportModel model) =>
    [
        ("12e", "measures of performance", $"{Methods} (statistical analysis): "
            + ListMeasures(model),
            model.Protocol.Task is SurvivalTask ? "calibration, which was not measured" : ""),
        ("13", "class imbalance", model.Protocol.Training.ClassWeights.IsEmpty ? "No weights or resampling were used"
            : $"{Methods} (class weights); the model was not recalibrated", ""),
        ("15", "output of the model", model.Protocol.Task switch
        {
            BinaryTask => "A probability; accuracy, sensitivity and specificity use the threshold 0.5",
            MulticlassTask => "A probability of each class; the highest one is the prediction",
            SurvivalTask => "A log-risk, higher is worse; it is no probability of survival at a time",
            _ => "A number in the unit of the outcome",
        }, ""),
        ("18c", "protocol", $"protocol.yaml, SHA-256 {model.Results.ProtocolSha256}", "where readers find it"),
        ("18f", "code sharing",
            $"Lamella (Apache-2.0); the command is in the report, \"{ReportBasis.Of(model).Words.OriginTitle}\"", ""),
    ];

    /// <summary>A report from totals shows other measures than those that each hospital signs.</summary>
    private static string ListMeasures(ReportModel model)
    {
        var signed = MetricSet.For(model.Protocol.Task).Metrics.Select(metric => ReportFormat.Metric(metric.Name));
        if (model.Source != FigureSource.Totals)
            return string.Join(", ", signed);
        var plan = model.Protocol.Plan.Methods[0].Tally!;
        List<string> measures = [signed.First()];
        if (plan.HasBrierScore)
            measures.Add("Brier score");
        if (plan.Slope is not null)
            measures.Add("calibration slope");
        return string.Join(", ", measures);
    }

    /// <summary>Keeps a text within its cell of the table.</summary>
    private static string Plain(string text) => text.ReplaceLineEndings(" ").Replace("|", "\\|").Replace("<", "&lt;").Trim();
}
