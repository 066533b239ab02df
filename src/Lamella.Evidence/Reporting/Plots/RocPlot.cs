namespace Lamella.Evidence;

/// <summary>
/// Plots ROC curves of the main arms, averaged over seeds at equal false-positive rates (Fawcett 2006, vertical averaging).
/// </summary>
internal static class RocPlot
{
    private const double Size = 400, Left = 46, Right = 386, Top = 30, Bottom = 370;
    private const int Grid = 200;

    public static XElement Build(ReportView view)
    {
        var drawn = new List<PlotCurve>();
        foreach (var arm in view.MainArms())
        {
            var curves = view.Tables(arm)
                .Select(t => PredictionTable.Score(t.TestRows(PatientScope.Overall)))
                .Where(p => p.AllFinite)
                .Select(p => RocCurve.Of(p.Scores, p.Outcome))
                .Where(c => c.Length > 0)
                .ToArray();
            if (curves.Length == 0)
                continue;
            var auc = view.Figures.Find(arm, PatientScope.Overall)?.Value;
            drawn.Add(new PlotCurve(ReportView.Kind(arm), $"{view.ArmName(arm)}: {ReportFormat.Value(auc)}",
                [.. Enumerable.Range(0, Grid + 1).Select(i => ((double)i / Grid, curves.Average(c => At((double)i / Grid, c))))]));
        }

        return Draw(drawn, ", mean over seeds, with the area under each (AUC).");
    }

    /// <param name="curves">The curves; the first lies on top.</param>
    /// <param name="caption">What follows the figure's name.</param>
    public static XElement Draw(List<PlotCurve> curves, string caption, string idPrefix = "")
    {
        var x = new Axis(0, 1, Left, Right);
        var y = new Axis(0, 1, Bottom, Top);
        return Figure(
            Svg.Plot($"{idPrefix}roc", Size, Bottom + 44, "ROC curves", string.Join("; ", curves.Select(c => c.Name)),
                PredictionSection.UnitFrame(x, y, Left, Bottom, "1 \u2212 specificity (false alarms)", "Sensitivity (found)"),
                Enumerable.Reverse(curves).Select(c => Svg.Path(c.Points.Select(p => (x[p.X], y[p.Y])), "curve " + c.Kind))),
            El("b", curves.Count > 1 ? "ROC curves" : "ROC curve"),
            caption + " Dotted: chance.",
            PlotCurve.BuildLegend(curves));
    }

    /// <summary>Interpolates the sensitivity at a false-positive rate; at a vertical step, returns its upper end, except at 0.</summary>
    private static double At(double rate, System.Collections.Immutable.ImmutableArray<RocPoint> curve)
    {
        for (var i = curve.Length - 2; i >= 0; i--)
        {
            var a = curve[i];
            var b = curve[i + 1];
            if (a.FalsePositiveRate <= rate && b.FalsePositiveRate > rate)
                return a.TruePositiveRate + ((rate - a.FalsePositiveRate) / (b.FalsePositiveRate - a.FalsePositiveRate)
                    * (b.TruePositiveRate - a.TruePositiveRate));
        }

        return 1;
    }
}
