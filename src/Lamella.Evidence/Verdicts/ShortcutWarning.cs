namespace Lamella.Evidence;

/// <summary>
/// Warns where a model can predict the outcome by recognising the hospital: its inputs tell the hospital, and hospitals differ in outcome.
/// Both are judged on test patients, by the lower limit of the interval.
/// </summary>
internal static class ShortcutWarning
{
    /// <summary>AUC of inputs that do not tell the hospital.</summary>
    private const double Unknown = 0.5;

    /// <summary>A model that gains less over all patients than this owes little to the hospitals.</summary>
    private const double MinGain = 0.02;

    /// <summary>Gets the warning; null if there is no reason for one.</summary>
    public static string? Of(ModelFigures figures, InputSpec inputs, bool judgesTiles = true)
    {
        var signature = figures.FindShortcut(ArmKind.Signature);
        var hospital = figures.FindShortcut(ArmKind.HospitalShortcut);
        var chance = ReportFormat.Chance(figures.Metric);
        var tiles = figures.FindShortcut(ArmKind.TileShortcut);
        var metric = ReportFormat.Metric(figures.Metric);
        var hospitalPredicts = hospital?.Low > chance || hospital is { BeatsChance: true };
        if (judgesTiles && tiles?.Low > chance && !hospitalPredicts)
        {
            return $"The number of tiles alone predicts the outcome ({metric} {ReportFormat.Value(tiles.Value)}). The model may see how "
                + "large the tissue is, and not what is in it.";
        }

        var inputsRevealHospital = signature?.Low > Unknown;
        if (!inputsRevealHospital || !hospitalPredicts)
            return null;
        var figure = hospital!.Value is null ? "" : $" ({metric} {ReportFormat.Value(hospital.Value)})";
        return "The model may recognise hospitals instead of disease. Its inputs reveal the hospital (AUC "
            + $"{ReportFormat.Value(signature!.Value)}), and the hospital alone predicts the outcome{figure}. "
            + "Look at the results within hospitals and at a hospital that did not train "
            + $"(role: external).{Advice(figures, inputs)}";
    }

    /// <summary>Gets whether a simulation has tested a model on the number of tiles.</summary>
    public static bool HasTriedTiles(ModelFigures figures) => figures.FindShortcut(ArmKind.TileShortcut)?.Low is not null;

    /// <summary>
    /// Scaling bags at each hospital is no remedy: where hospitals differ in outcome, it removes disease too. Nor is leaving out predictors
    /// from a model that does as well within hospitals.
    /// </summary>
    private static string Advice(ModelFigures figures, InputSpec inputs)
    {
        var gain = FindFederated(figures, PatientScope.Overall) - FindFederated(figures, PatientScope.WithinHospitals);
        if (inputs.Bags is not null || gain < MinGain)
            return "";
        return " Repeat the study without the predictors in which \u201Cstudy check\u201D finds that hospitals differ.";
    }

    private static double? FindFederated(ModelFigures figures, PatientScope scope) =>
        figures.Arms.FirstOrDefault(figure => figure.Arm.Kind == ArmKind.Federated && figure.Scope == scope)?.Value;
}
