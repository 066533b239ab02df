namespace Lamella.Evidence;

/// <summary>Plots the net benefit of models against the threshold, beside treating all patients and treating none.</summary>
internal static class DecisionPlot
{
    /// <summary>What a decision curve shows.</summary>
    private const string Meaning = "patients treated rightly minus those treated without need, the latter weighted by the odds of the "
        + "threshold, as a share of all patients (Vickers and Elkin 2006). A model is useful at thresholds where it is above both treating "
        + "all (dashed) and treating none (0).";

    private const double Size = 400, Left = 46, Right = 386, Top = 30, Bottom = 300;

    private static readonly ImmutableArray<double> Thresholds = [.. Enumerable.Range(1, 99).Select(i => i / 100.0)];

    /// <param name="curves">The curves; the first lies on top.</param>
    /// <param name="positives">The share of positive patients.</param>
    public static XElement Draw(List<PlotCurve> curves, double positives, string idPrefix)
    {
        List<PlotCurve> all = [new("all", "", [.. Thresholds.Select(t => (t, positives - ((1 - positives) * t / (1 - t))))]),
            .. Enumerable.Reverse(curves)];
        var greatest = Math.Max(0.01, all.SelectMany(c => c.Points).Max(p => p.Y));
        var x = new Axis(0, 1, Left, Right);
        var y = new Axis(-greatest / 4, greatest * 1.05, Bottom, Top);
        var content = Svg.Grid(x, y);
        content.Add(Svg.Line(Left, y[0], Right, y[0], "zero"));
        foreach (var curve in all)
            content.AddRange(Visible(curve, y.Low).Select(part => Svg.Path(part.Select(p => (x[p.X], y[p.Y])), "curve " + curve.Kind)));
        content.Add(Svg.Text((Left + Right) / 2, Bottom + 34, "Probability from which a patient is treated", "small", "middle"));
        content.Add(Svg.Text(Left, Top - 10, "Net benefit", "small"));
        return Figure(
            Svg.Plot($"{idPrefix}decision", Size, Bottom + 44, "Decision curves", string.Join("; ",
                all.Select(Describe)),
                content),
            El("b", curves.Count > 1 ? "Decision curves" : "Decision curve"),
            $": {Meaning}",
            PlotCurve.BuildLegend(curves));
    }

    private static string Describe(PlotCurve curve)
    {
        var middle = curve.Points.MinBy(point => Math.Abs(point.X - 0.5));
        return $"{(curve.Name.Length > 0 ? curve.Name : curve.Kind)} {ReportFormat.Value(middle.Y)} at {middle.X:0.##}";
    }

    /// <summary>Gets the parts of a curve that are inside the plot.</summary>
    private static IEnumerable<IEnumerable<(double X, double Y)>> Visible(PlotCurve curve, double floor) =>
        curve.Points.Index().Where(p => p.Item.Y >= floor).Select((p, rank) => (p.Item, Gap: p.Index - rank))
            .GroupBy(p => p.Gap, p => p.Item);
}
