namespace Lamella.Evidence;

/// <summary>Plots the net benefit of the main arms against the threshold, beside treating all patients and treating none.</summary>
internal static class DecisionPlot
{
    /// <summary>What a decision curve shows.</summary>
    public const string Meaning = "patients treated rightly minus those treated without need, the latter weighted by the odds of the "
        + "threshold, as a share of all patients (Vickers and Elkin 2006). A model is useful at thresholds where it is above both treating "
        + "all (dashed) and treating none (0).";

    private const double Size = 400, Left = 46, Right = 386, Top = 30, Bottom = 300;
    private static readonly ImmutableArray<double> Thresholds = [.. Enumerable.Range(1, 99).Select(i => i / 100.0)];

    public static XElement Build(ReportView view)
    {
        var legend = new List<XElement>();
        var curves = new List<(string Style, double[] Benefit)>();
        foreach (var arm in view.MainArms().Reverse())
        {
            var seeds = view.Tables(arm).Select(t => PredictionTable.Score(t.TestRows(ScopeNames.Pooled)))
                .Where(p => p.Count > 0 && p.AllFinite).ToArray();
            if (seeds.Length == 0)
                continue;
            if (curves.Count == 0)
                curves.Add(("curve all", Mean(seeds, p => [.. p.Scores.Select(_ => 1f)])));
            curves.Add(("curve " + ReportView.Kind(arm.Arm), Mean(seeds, p => p.Scores)));
            legend.Insert(0, El("li", Class("arm " + ReportView.Kind(arm.Arm)), view.ArmName(arm.Arm, arm.Strategy)));
        }

        var greatest = Math.Max(0.01, curves.Max(c => c.Benefit.Max()));
        var (x, y) = (new Axis(0, 1, Left, Right), new Axis(-greatest / 4, greatest * 1.05, Bottom, Top));
        var content = Svg.Grid(x, y);
        content.Add(Svg.Line(Left, y[0], Right, y[0], "zero"));
        foreach (var (style, benefit) in curves)
            content.AddRange(Visible(benefit, y.Low).Select(part => Svg.Path(part.Select(i => (x[Thresholds[i]], y[benefit[i]])), style)));
        content.Add(Svg.Text((Left + Right) / 2, Bottom + 34, "Probability from which a patient is treated", "small", "middle"));
        content.Add(Svg.Text(Left, Top - 10, "Net benefit", "small"));
        return Figure(
            Svg.Plot("decision", Size, Bottom + 44, "Decision curves on all test patients",
                string.Join("; ", curves.Select(c => $"{c.Style.Split(' ')[^1]} {ReportFormat.Value(c.Benefit[49])} at 0.5")), content),
            El("b", "Decision curves"),
            ", mean over seeds: " + Meaning,
            El("ul", Class("legend"), legend));
    }

    private static double[] Mean(ScoredPatients[] seeds, Func<ScoredPatients, float[]> probabilities) =>
        [.. Thresholds.Select(t => seeds.Average(p => DecisionCurve.NetBenefit(probabilities(p), p.Outcome, t)))];

    /// <summary>Gets the parts of a curve that are inside the plot, as positions.</summary>
    private static IEnumerable<int[]> Visible(double[] benefit, double floor) =>
        Enumerable.Range(0, benefit.Length).Where(i => benefit[i] >= floor).Select((at, rank) => (at, Gap: at - rank)).GroupBy(p => p.Gap)
            .Select(part => part.Select(p => p.at).ToArray());
}
