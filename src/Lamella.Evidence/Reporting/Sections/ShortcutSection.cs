namespace Lamella.Evidence;

/// <summary>Shows whether the model reads the tissue, or something simpler that goes with the outcome.</summary>
internal static class ShortcutSection
{
    public static XElement Build(ReportView view)
    {
        var introduction = El("p", "Where hospitals differ in outcome, a model can score by recognising the hospital. It is then clearly "
            + "better over all patients than within hospitals.");
        return Section("shortcuts", "Disease or hospital?", introduction, BuildTable(view), DescribeTiles(view), DescribeSignature(view));
    }

    private static XElement? DescribeTiles(ReportView view)
    {
        if (view.Findings.Figures.Find(FigureKind.TileCount) is not { } tiles)
            return null;
        return El("p", "Within hospitals, the concordance of the number of tiles with the outcome is "
            + $"{ReportFormat.ValueWithInterval(tiles)}; 0.5 is chance.");
    }

    /// <summary>Only a simulation has the models that do not read the tissue.</summary>
    private static XElement BuildTable(ReportView view)
    {
        var rows = new List<object?[]>();
        void Add(string name, ArmFigure? summary)
        {
            if (summary?.Withheld == Withholding.Reason)
                rows.Add([name, El("td", Class("withheld"), "withheld"), ReportFormat.Dash]);
            else if (summary is not null)
                rows.Add([name, ReportFormat.Value(summary.Value), ReportFormat.Range(summary.Low, summary.High)]);
        }

        var model = $"{ReportFormat.Capital(view.Setting.Manner)} model";
        Add($"{model}, {GroupWords.NameMain(view.Protocol)}", view.FindMain(PatientScope.Overall));
        Add($"{model} within hospitals", view.FindMain(PatientScope.WithinHospitals));
        Add($"{model} within hospitals that were left out of its training", view.Figures.LeftOut);

        var shortcuts = view.Figures.Shortcuts ?? [];
        // A second regression on clinical data would contradict the study's own clinical model.
        if (view.ClinicalModel is not null)
            shortcuts = shortcuts.RemoveAll(shortcut => shortcut.Arm.Kind == ArmKind.ClinicalShortcut);
        foreach (var shortcut in shortcuts.Where(shortcut => shortcut.Arm.Kind != ArmKind.Signature))
            Add(NameOf(shortcut.Arm.Kind), shortcut);

        var others = shortcuts.IsEmpty ? "" : " beside models that do not read the tissue";
        var caption = $"{view.MetricName} of the {view.Setting.Manner} model{others}.";
        return Table(caption, ["Prediction from", view.MetricName, "95 % interval"], rows);
    }

    private static XElement? DescribeSignature(ReportView view)
    {
        var signature = view.Figures.FindShortcut(ArmKind.Signature);
        if (signature?.Value is null)
            return null;
        return El("p", $"How well the model\u2019s inputs alone reveal the hospital: AUC {ReportFormat.Value(signature.Value)} "
            + $"(95 % interval {ReportFormat.Range(signature.Low, signature.High)}); 0.5 is chance.");
    }

    private static string NameOf(ArmKind shortcut) => shortcut switch
    {
        ArmKind.HospitalShortcut => "The hospital alone",
        ArmKind.TileShortcut => "The number of tiles alone",
        _ => "The clinical variables alone",
    };
}
