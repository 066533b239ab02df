namespace Lamella.Evidence;

/// <summary>Plots ROC curves.</summary>
internal static class RocPlot
{
    private const double Size = 400, Left = 46, Right = 386, Top = 30, Bottom = 370;

    /// <param name="curves">The curves; the first lies on top.</param>
    /// <param name="caption">What follows the figure's name.</param>
    public static XElement Draw(List<PlotCurve> curves, string caption, string idPrefix)
    {
        var x = new Axis(0, 1, Left, Right);
        var y = new Axis(0, 1, Bottom, Top);
        return Figure(
            Svg.Plot($"{idPrefix}roc", Size, Bottom + 44, "ROC curves", string.Join("; ", curves.Select(c => c.Name)),
                Svg.UnitFrame(x, y, Left, Bottom, "1 \u2212 specificity (false alarms)", "Sensitivity (found)"),
                Enumerable.Reverse(curves).Select(c => Svg.Path(c.Points.Select(p => (x[p.X], y[p.Y])), "curve " + c.Kind))),
            El("b", curves.Count > 1 ? "ROC curves" : "ROC curve"),
            caption + " Dotted: chance.",
            PlotCurve.BuildLegend(curves));
    }
}
