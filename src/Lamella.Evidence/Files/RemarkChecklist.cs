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

    public static string Write(ReportModel model, ReportFindings findings)
    {
        var p = model.Protocol;
        var effects = findings.Effects.FirstOrDefault();
        var isAlone = effects?.Alone.Any(effect => effect.Ratio is not null) is true;
        var isAdjusted = effects?.Adjusted is [{ Ratio: not null }, ..];
        var hasCurves = effects?.Curves.Any(curve => curve.Points.Count > 1) is true;
        var hasSlides = p.Inputs.Bags is not null;
        return TripodChecklist.Format("REMARK", "McShane et al., J Natl Cancer Inst 2005;97:1180", p,
        [
            ("1", "marker, objectives, hypotheses", "Report, \"Summary\" (question); protocol.yaml (analyses)", "why this marker"),
            ("2", "patients, their source and criteria", $"{Methods} (patients); {People}",
                "the disease\u2019s stage, and how hospitals chose their patients"),
            ("3", "treatments", "", "treatments received, and how they were chosen"),
            ("4", "biological material", "", "kind of specimen, preservation and storage"),
            ("5", "assay, its quality control, blinding", hasSlides ? $"{Supplement} (features of the slides)" : "",
                hasSlides ? "staining, scanners and quality control" : "how each predictor was measured, and whether blind to the outcome"),
            ("6", "selection of cases, period, follow-up", $"{Methods} (patients)",
                "retrospective or prospective, dates, and the median follow-up unless the summary has it"),
            ("7", "endpoints", $"{Methods} (outcome)", "their exact definition"),
            ("8", "candidate variables", $"{Supplement} (predictors); protocol.yaml (dictionary)",
                "variables that were considered and dropped"),
            ("9", "sample size", "comparisons.csv (detectable)", "how the size was decided"),
            ("10", "statistical methods, missing data", $"{Methods} (statistical analysis); {Supplement}", ""),
            ("11", "handling of the marker, cut points", $"{Methods} (statistical analysis)", ""),
            ("12", "flow of patients, events in each analysis", $"{People}{(isAlone ? $"; {EffectTables.EffectsName}" : "")}", ""),
            ("13", "characteristics and missing values", model.SummedPatients.IsEmpty ? "" : PatientTable.FileName,
                "the distribution of the marker, which stays at the hospitals"),
            ("14", "relation of the marker to standard variables", "", "this relation; the totals do not contain it"),
            ("15", "marker and outcome alone, Kaplan-Meier plot",
                string.Join("; ", new[] { isAlone ? $"{EffectTables.EffectsName} (alone)" : null, hasCurves
                    ? $"figures/survival.pdf, {EffectTables.SurvivalName}" : null }.OfType<string>()),
                isAlone ? "" : "the ratio of the marker alone"),
            ("16", "multivariable effects with intervals", isAdjusted ? $"figures/effects.pdf; {EffectTables.EffectsName} (adjusted)" : "",
                isAdjusted ? "" : "a multivariable analysis"),
            ("17", "the marker beside standard variables", isAdjusted && effects!.HasSlideScore ? "Report, \"What the slides add\"" : "",
                isAdjusted && effects!.HasSlideScore ? "why these are the standard variables" : "the marker\u2019s adjusted effect"),
            ("18", "assumptions, sensitivity, validation", $"{Methods} (patients); Report, \"Disease or hospital?\""
                + (p.Analyses!.Subgroups is null ? "" : $"; {EffectTables.SubgroupsName}"),
                p.Task is SurvivalTask ? "whether hazards are proportional, which was not tested"
                    : "whether effects are linear, which was not tested"),
            ("19", "interpretation, limitations", "Report, \"Summary\" (answer, what cannot be concluded)",
                "what the results mean beside earlier studies"),
            ("20", "implications", "", "next steps in research, and the value for care"),
        ]);
    }
}
