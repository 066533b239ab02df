namespace Lamella.Evidence;

/// <summary>Plots the survival of risk groups at the protocol's times, with the patients at risk below.</summary>
internal static class ActuarialPlot
{
    private const double Top = 30, Row = 20;

    /// <summary>The style classes of two, three and four groups, from the lowest risk.</summary>
    private static readonly string[][] Kinds = [["federated", "local"], ["federated", "pooled", "local"],
        ["federated", "ensemble", "pooled", "local"]];

    /// <param name="test">The result of the log-rank test; empty for none.</param>
    public static XElement Draw(string id, ImmutableArray<RiskCurve> groups, string timeTitle, string test)
    {
        var narrow = Draw($"{id}-narrow", groups, timeTitle, test, width: 350, left: 36, bottom: 250);
        return Svg.FitScreen(Draw(id, groups, timeTitle, test, width: 640, left: 190, bottom: 320), narrow);
    }

    private static XElement Draw(string id, ImmutableArray<RiskCurve> groups, string timeTitle, string test, double width, double left,
        double bottom)
    {
        var times = groups.MaxBy(g => g.Points.Count)!.Points.Select(p => p.Time).ToList();
        var x = new Axis(0, times[^1], left, width - 18);
        var y = new Axis(0, 1, bottom, Top);
        var isBeside = left > width / 4;
        var line = bottom + 62;
        List<XElement> content =
        [
            .. y.Ticks.SelectMany(t => new[] { Svg.Line(left, y[t], x[x.High], y[t], t == 0 ? "axis" : "grid"),
                Svg.Text(left - 8, y[t] + 4, y.Label(t), "small", "end") }),
            .. times.SelectMany(t =>
                new[] { Svg.Line(x[t], bottom, x[t], bottom + 5, "axis"), Svg.Text(x[t], bottom + 19, $"{t:#,0.###}", "small", "middle") }),
            Svg.Text(isBeside ? left - 26 : 0, Top - 14, "Share without the event", "small"),
                Svg.Text((left + x[x.High]) / 2, bottom + 37, timeTitle, "small", "middle"),
            Svg.Text(left + 10, bottom - 12, test), Svg.Text(0, line, "Patients at risk", "strong small"),
        ];
        var kinds = Kinds[groups.Length - 2];
        content.AddRange(groups.Zip(kinds, (group, kind) => Svg.Path(
            [.. group.Points.Select(p => (x[p.Time], y[p.High])), .. group.Points.Select(p => (x[p.Time], y[p.Low])).Reverse()],
                $"band {kind}", closed: true)));
        foreach (var ((name, _, points), kind) in groups.Zip(kinds))
        {
            line += Row;
            content.AddRange([Svg.Path(points.Select(p => (x[p.Time], y[p.Survival])), $"curve {kind}"),
                .. points.Skip(1).Select(p => Svg.Mark(kind, x[p.Time], y[p.Survival])), Svg.Mark(kind, 6, line - 4),
                    Svg.Text(18, line, name)]);
            line += isBeside ? 0 : Row - 3;
            content.AddRange(points.Select(p => Svg.Text(x[p.Time], line, $"{Math.Max(0, p.AtRisk):#,0}", "number", "middle")));
        }

        return Svg.Plot(id, width, line + 8, "Survival by predicted risk",
            string.Join("; ", groups.Select(g => $"{g.Name}: {g.Points[^1].Survival:0.00} at {g.Points[^1].Time:0.###}"))
                + $". {test}".TrimEnd(), content);
    }
}
