namespace Lamella.Evidence;

/// <summary>Plots the survival of risk groups, with the patients at risk below. Curves from exact counts are steps.</summary>
/// <param name="statedTimes">The protocol's times, at which the patients at risk are given.</param>
/// <param name="test">The result of the log-rank test; empty for none.</param>
internal sealed class ActuarialPlot(EffectFindings effects, ImmutableArray<double> statedTimes, string timeTitle, string test)
{
    private const double Top = 30, Row = 20, StepMark = 2.5;

    /// <summary>The share of the axis that two labels need between them.</summary>
    private const double MinGap = 0.15;

    /// <summary>The style classes of one to four groups, from the lowest risk.</summary>
    public static readonly string[][] Kinds =
        [["federated"], ["federated", "local"], ["federated", "pooled", "local"], ["federated", "ensemble", "pooled", "local"]];

    private readonly ImmutableArray<RiskCurve> groups = effects.Curves;

    /// <summary>Gets the title of the axis of time.</summary>
    public static string NameTime(StudyProtocol protocol)
    {
        var time = ((SurvivalTask)protocol.Task).Time;
        var words = new StudyWords(protocol);
        var unit = words.UnitOf(time);
        return unit.Length > 0 ? $"Time ({unit})" : $"Time ({words.LabelOf(time)})";
    }

    public XElement Draw(string id)
    {
        var narrow = Draw($"{id}-narrow", width: 350, left: 36, bottom: 250);
        return Svg.FitScreen(Draw(id, width: 640, left: 190, bottom: 320), narrow);
    }

    /// <summary>Lists a curve's corners. It falls in the middle of an interval, since a fall at the end would overstate survival.</summary>
    public static IEnumerable<SurvivalPoint> ListSteps(RiskCurve group)
    {
        yield return group.Points[0];
        foreach (var (before, after) in group.Points.Zip(group.Points.Skip(1)))
        {
            var middle = (before.Time + after.Time) / 2;
            yield return before with { Time = middle };
            yield return after with { Time = middle };
            yield return after;
        }
    }

    /// <summary>Inside an interval, the number at its end is a lower limit.</summary>
    private string ShowAtRisk(RiskCurve group, double time)
    {
        var next = group.Points.First(point => point.Time >= time);
        var sign = next.Time > time && !effects.HasEveryEvent ? "\u2265" : "";
        return $"{sign}{Math.Max(0, next.AtRisk):#,0}";
    }

    private XElement Draw(string id, double width, double left, double bottom)
    {
        var end = groups.Max(group => group.Points[^1].Time);
        var times = ListTimes(end);
        var x = new Axis(0, end, left, width - 18);
        var y = new Axis(0, 1, bottom, Top);
        var isBeside = left > width / 4;
        var line = bottom + 62;

        var content = DrawAxes(x, y, times);
        content.Add(Svg.Text(isBeside ? left - 26 : 0, Top - 14, "Share without the event", "small"));
        content.Add(Svg.Text((left + x[x.High]) / 2, bottom + 37, timeTitle, "small", "middle"));
        content.Add(Svg.Text(left + 10, bottom - 12, test));
        content.Add(Svg.Text(0, line, "Patients at risk", "strong small"));

        var kinds = Kinds[groups.Length - 1];
        foreach (var (group, kind) in groups.Zip(kinds))
        {
            var band = Trace(group, x, point => y[point.High]).Concat(Trace(group, x, point => y[point.Low]).Reverse());
            content.Add(Svg.Path(band, $"band {kind}", closed: true));
        }

        foreach (var (group, kind) in groups.Zip(kinds))
        {
            line += Row;
            content.Add(Svg.Path(Trace(group, x, point => y[point.Survival]), $"curve {kind}"));
            if (!effects.HasEveryEvent)
                content.AddRange(group.Points.Skip(1).Select(point => DrawMark(kind, x[point.Time], y[point.Survival])));
            content.Add(Svg.Mark(kind, 6, line - 4));
            content.Add(Svg.Text(18, line, group.Name));

            line += isBeside ? 0 : Row - 3;
            foreach (var time in times.Where(time => time <= group.Points[^1].Time))
                content.Add(Svg.Text(x[time], line, ShowAtRisk(group, time), "number", "middle"));
        }

        var ends = groups.Select(group => $"{group.Name}: {group.Points[^1].Survival:0.00} at {group.Points[^1].Time:0.###}");
        return Svg.Plot(id, width, line + 8, "Survival by predicted risk", $"{string.Join("; ", ends)}. {test}".TrimEnd(), content);
    }

    private XElement DrawMark(string kind, double x, double y) =>
        effects.HasExactCurves ? Svg.Mark(kind, x, y, StepMark) : Svg.Mark(kind, x, y);

    /// <summary>Lists the times on the axis. Its end is marked too where it lies well beyond the last of the protocol's.</summary>
    private List<double> ListTimes(double end)
    {
        var times = statedTimes.Where(time => time <= end).Prepend(0).ToList();
        if (end - times[^1] > MinGap * end)
            times.Add(end);
        return times;
    }

    private static List<XElement> DrawAxes(Axis x, Axis y, List<double> times)
    {
        var shapes = new List<XElement>();
        foreach (var share in y.Ticks)
        {
            shapes.Add(Svg.Line(x[0], y[share], x[x.High], y[share], share == 0 ? "axis" : "grid"));
            shapes.Add(Svg.Text(x[0] - 8, y[share] + 4, y.Label(share), "small", "end"));
        }

        foreach (var time in times)
        {
            shapes.Add(Svg.Line(x[time], y[0], x[time], y[0] + 5, "axis"));
            shapes.Add(Svg.Text(x[time], y[0] + 19, $"{time:#,0.###}", "small", "middle"));
        }

        return shapes;
    }

    private IEnumerable<(double X, double Y)> Trace(RiskCurve group, Axis x, Func<SurvivalPoint, double> getHeight)
    {
        var corners = effects.HasExactCurves ? ListSteps(group) : group.Points;
        return corners.Select(point => (x[point.Time], getHeight(point)));
    }
}
