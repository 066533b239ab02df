namespace Lamella.Evidence;

/// <summary>
/// Writes the checklist for studies of tumour markers, REMARK (McShane et al. 2005): where each item is answered, and what only the authors
/// know.
/// </summary>
internal static class RemarkChecklist
{
    public const string FileName = "remark.md";

    private const string Methods = "Report, \"Methods\"", Supplement = "Report, \"Supplementary methods\"",
        People = "Report, \"Who took part\"";

    public static string Write(ReportContents report) => ChecklistItem.Format(
        "REMARK", "McShane et al., J Natl Cancer Inst 2005;97:1180", report.View.Protocol, [.. ListDesign(report), .. ListResults(report)]);

    private static IEnumerable<ChecklistItem> ListDesign(ReportContents report)
    {
        var hasSlides = report.View.Protocol.Inputs.Bags is not null;
        var hasFollowUp = report.View.Findings.Groups.Any(group => group.MedianFollowUp is not null);
        var assay = hasSlides ? "staining, scanners and quality control" : "how each predictor was measured";

        yield return new("1", "marker, objectives, hypotheses", "Report, below the title; protocol.yaml", "why this marker");
        yield return new("2", "patients, their source and criteria", $"{Methods} (patients); {People}",
            "the disease\u2019s stage, and how hospitals chose their patients");
        yield return new("3", "treatments", "", "treatments received, and how they were chosen");
        yield return new("4", "biological material", "", "kind of specimen, preservation and storage");
        yield return new ChecklistItem("5", "assay, its quality control, blinding", "", assay)
            .Cite(hasSlides, $"{Supplement} (features of the slides)", "whether that was blind to the outcome");
        yield return new ChecklistItem("6", "selection of cases, period, follow-up", Methods, "retrospective or prospective, and dates")
            .Cite(hasFollowUp, "Report, \"Survival by predicted risk\" (median follow-up)", "the median follow-up");
        yield return new("7", "endpoints", $"{Methods} (outcome)", "their exact definition");
        yield return new("8", "candidate variables", $"{Supplement} (predictors); protocol.yaml (dictionary)",
            "variables that were considered and dropped");
        yield return new ChecklistItem("9", "sample size", "", "how the size was decided")
            .Cite(report.HasDetectable, "findings.json (detectable)");
        yield return new("10", "statistical methods, missing data", $"{Methods} (statistical analysis); {Supplement}");
        yield return new("11", "handling of the marker, cut points", $"{Methods} (statistical analysis)");
    }

    private static IEnumerable<ChecklistItem> ListResults(ReportContents report)
    {
        var effects = report.View.Findings.Effects.FirstOrDefault();
        var isSurvival = report.View.Protocol.Task is SurvivalTask;
        var hasAlone = effects?.Alone is [{ Ratio: not null }, ..];
        var hasAdjusted = effects?.Adjusted is [{ Ratio: not null }, ..];
        var lacksTerm = hasAdjusted && effects!.Adjusted.Any(term => term.Ratio is null);
        var countGap = report.FindFlowGap() is { Length: > 0 } ofFlow ? ofFlow : report.FindEventGap();
        var testsHazards = report.View.Findings.Effects.Any(group => group.HazardTests is [_, ..]);
        var assumption = isSurvival ? "hazards are proportional" : "effects are linear";

        yield return new ChecklistItem("12", "flow of patients, events in each analysis", People, countGap)
            .Cite(hasAlone, EffectTables.EffectsName);
        yield return new ChecklistItem("13", "characteristics and missing values", "", report.FindTableGap())
            .Cite(report.HasPatientTable, CharacteristicsTable.FileName)
            .LeaveOpen("the distribution of the marker");
        yield return new("14", "relation of the marker to standard variables", "", "this relation; the totals do not contain it");
        yield return new ChecklistItem("15", "marker and outcome alone, Kaplan-Meier plot", "")
            .Cite(hasAlone, $"{EffectTables.EffectsName} (alone)", "the ratio of the marker alone")
            .Cite(report.HasFigure("survival"), $"figures/survival.pdf, {EffectTables.SurvivalName}", isSurvival ? "the plot" : "");
        yield return new ChecklistItem("16", "multivariable effects with intervals", "", lacksTerm ? "the withheld terms" : "")
            .Cite(hasAdjusted, $"{EffectTables.EffectsName} (adjusted)", "a multivariable analysis");
        yield return new ChecklistItem("17", "the marker beside standard variables", "", "which variables are the standard, and why")
            .Cite(hasAdjusted && effects!.HasSlideScore, "Report, \"What the slides add\"", "the marker\u2019s adjusted effect");
        yield return new ChecklistItem("18", "assumptions, sensitivity, validation", Methods)
            .Cite(testsHazards, "Report, \"Survival by predicted risk\" (test of proportional hazards)",
                $"whether {assumption}, which was not tested")
            .Cite(report.HasPart("shortcuts"), "Report, \"Disease or hospital?\"")
            .Cite(report.HasSubgroups, EffectTables.SubgroupsName);
        yield return new("19", "interpretation, limitations", "Report, \"Summary\" and \"What cannot be concluded\"",
            "what the results mean beside earlier studies");
        yield return new("20", "implications", "", "next steps in research, and the value for care");
    }
}
