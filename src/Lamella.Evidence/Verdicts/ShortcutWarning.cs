namespace Lamella.Evidence;

/// <summary>
/// Warns where a model can predict the outcome by recognising the hospital: its inputs tell the hospital, and hospitals differ in outcome.
/// Both are judged on test patients, by the lower limit of the interval.
/// </summary>
internal static class ShortcutWarning
{
    /// <summary>AUC of inputs that do not tell the hospital.</summary>
    private const double Unknown = 0.5;

    /// <summary>Gets the warning; null if there is no reason for one.</summary>
    public static string? Of(StudyComparisons comparisons, InputSpec inputs)
    {
        var signature = Find(comparisons, ShortcutNames.Signature);
        var hospital = Find(comparisons, ShortcutNames.Hospital);
        var chance = ReportFormat.Chance(comparisons.Metric);
        if (Find(comparisons, ShortcutNames.TileCount) is { } tiles && tiles.Low > chance && !(hospital?.Low > chance))
            return $"The number of tiles alone predicts the outcome ({ReportFormat.Metric(comparisons.Metric)} "
                + $"{ReportFormat.Value(tiles.Mean)}). The model may see how large the tissue is, and not what is in it.";
        return signature?.Low > Unknown && hospital?.Low > chance
            ? "The model may recognise hospitals instead of disease. Its inputs tell the hospital "
                + $"(AUC {ReportFormat.Value(signature.Mean)}), and the hospital alone predicts the outcome "
                + $"({ReportFormat.Metric(comparisons.Metric)} {ReportFormat.Value(hospital.Mean)}). Look at the results within hospitals "
                + "and at a hospital that was left out (baselines.leftOut)." + Advice(inputs)
            : null;
    }

    /// <summary>Scaling bags at each hospital is no remedy: where hospitals differ in outcome, it removes disease too.</summary>
    private static string Advice(InputSpec inputs) => inputs.Bags is not null ? ""
        : " Repeat the study without the predictors in which \u201Cstudy check\u201D finds that hospitals differ.";

    /// <summary>Gets a shortcut's result; null if it was not measured.</summary>
    public static ArmSummary? Find(StudyComparisons comparisons, string name) => comparisons.Shortcuts?.FirstOrDefault(s => s.Arm == name);
}
