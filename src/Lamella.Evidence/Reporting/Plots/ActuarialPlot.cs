namespace Lamella.Evidence;

/// <summary>Plots the survival of the patients with lower and higher predicted risk, from counts in a few intervals of time.</summary>
internal static class ActuarialPlot
{
    private const double Width = 440, Left = 46, Right = 420, Top = 30, Bottom = 300;

    public static XElement Build(ReportView view, TalliedCurves curves)
    {
        var groups = new[] { ("low", "Lower"), ("high", "Higher") }.Select(g => (Kind: g.Item1, Name: $"{g.Item2} predicted risk",
            Points: curves.GetSurvival(g.Item1 == "high"))).ToList();
        if (groups.Exists(g => g.Points.Count < 2))
            return El("p", "A risk group has too few patients, so the report shows no survival curves.");
        var (x, y) = (new Axis(0, groups.Max(g => g.Points[^1].Time), Left, Right), new Axis(0, 1, Bottom, Top));
        var content = Svg.Grid(x, y);
        content.AddRange([
            Svg.Text(Left, Top - 12, "Share without the event", "small"),
            Svg.Text((Left + Right) / 2, Bottom + 34, SurvivalPlot.TimeTitle(view), "small", "middle")]);
        foreach (var (i, (kind, name, points)) in groups.Index())
        {
            content.Add(Svg.Path(points.Select(p => (x[p.Time], y[p.Survival])), "curve " + kind));
            content.Add(Svg.Text(0, Bottom + 58 + (i * 36), $"{name}: patients at risk", $"small {kind}-text"));
            content.AddRange(points.Select(p =>
                Svg.Text(x[p.Time], Bottom + 75 + (i * 36), $"{Math.Max(0, p.AtRisk):#,0}", "small", "middle")));
        }

        return Figure(
            Svg.Plot("survival", Width, Bottom + 120, "Survival by predicted risk", string.Join("; ", groups.Select(g =>
                $"{g.Name}: {ReportFormat.Value(g.Points[^1].Survival)} at {g.Points[^1].Time:0.#}")), content),
            El("b", "Survival of the test patients"),
            " with a predicted risk below and above the mean, by the actuarial method. The curves are known where patients at risk are "
                + "counted, and straight in between.");
    }
}
