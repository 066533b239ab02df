namespace Lamella.Evidence;

/// <summary>
/// Plots the predictions: ROC, calibration and decision curves, Kaplan-Meier curves, a confusion table, or a scatter plot, depending on the
/// task.
/// </summary>
internal static class PredictionSection
{
    public static XElement Build(ReportView view)
    {
        var rows = view.MainPredictions()?.TestRows(PatientScope.Overall) ?? [];
        var patients = PredictionTable.Score(rows);
        if (rows.Length == 0 || !patients.AllFinite)
            return Section("predictions", "The predictions", El("p", "The study has no predictions to plot."));
        if (MinimumCell.GetSuppressionReason(view.Protocol.Task, patients, view.Protocol.Reporting.MinimumCell) is { } reason)
            return Section("predictions", "The predictions", El("p", Class("withheld"), $"Withheld: {reason} among the test patients."));
        return view.Protocol.Task switch
        {
            BinaryTask => Section("predictions", "Discrimination, calibration and net benefit",
                El("div", Class("pair"), RocPlot.Build(view), CalibrationPlot.Build(view, patients), DecisionPlot.Build(view)),
                CalibrationTable.Build(view)),
            SurvivalTask => Section("predictions", "Survival by predicted risk", SurvivalPlot.Build(view)),
            MulticlassTask several => Section("predictions", "Predicted and true classes", ConfusionTable.Build(view, several, patients)),
            _ => Section("predictions", "Predicted against measured", ScatterPlot.Build(view, patients)),
        };
    }

    /// <summary>Gets the name of the plotted run, such as "Federated (fedavg), seed 42".</summary>
    public static string DescribeRun(ReportView view) =>
        view.MainPredictions() is { } p ? $"{view.ArmName(p.ArmId)}, seed {p.Seed}"
            : $"{view.ArmName(view.MainArm)}, seed {view.Protocol.Seeds[0]}";

    /// <summary>Draws the frame of a square plot from 0 to 1 on both axes.</summary>
    public static IEnumerable<XElement> UnitFrame(Axis x, Axis y, double left, double bottom, string xTitle, string yTitle)
    {
        foreach (var t in x.Ticks)
        {
            yield return Svg.Line(x[t], y[1], x[t], bottom, "grid");
            yield return Svg.Text(x[t], bottom + 16, x.Label(t), "small", "middle");
        }

        foreach (var t in y.Ticks)
        {
            yield return Svg.Line(left, y[t], x[1], y[t], "grid");
            yield return Svg.Text(left - 6, y[t] + 4, y.Label(t), "small", "end");
        }

        yield return Svg.Line(x[0], y[0], x[1], y[1], "chance");
        yield return Svg.Text((x[0] + x[1]) / 2, bottom + 34, xTitle, "small", "middle");
        yield return Svg.Text(left, y[1] - 10, yTitle, "small");
    }
}
