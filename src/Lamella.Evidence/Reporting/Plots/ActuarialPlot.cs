namespace Lamella.Evidence;

/// <summary>Plots the survival of risk groups, with the patients at risk below. Curves from exact counts are steps.</summary>
internal sealed class ActuarialPlot(ReportView view, EffectFindings effects)
{
    public const string YTitle = "Share without the event";

    private const double Top = 30, Row = 20, StepMark = 2.5;

    /// <summary>A point counts for a tick that lies within this share of its time, as 180 days do for six months.</summary>
    private const double Tolerance = 0.02;

    /// <summary>The style classes of two to four groups, from the lowest risk.</summary>
    private static readonly string[][] Kinds =
        [["federated", "local"], ["federated", "pooled", "local"], ["federated", "ensemble", "pooled", "local"]];

    /// <summary>Private sums pay for two groups, and for fewer times.</summary>
    private readonly (int Count, ImmutableArray<double> Times) plan = view.TallyPlan.FindPrivate(effects.Group) is { } sums
        ? (PrivateSurvival.Groups, sums.Details!.Survival!.Times)
        : (view.TallyPlan.Effects.RiskGroups!.Count, view.TallyPlan.Effects.RiskGroups.Times);

    public TimeUnit Unit { get; } = TimeUnit.Of(view.Protocol);

    /// <param name="test">The result of the log-rank test; empty for none.</param>
    public XElement Draw(string id, string test)
    {
        var narrow = Draw($"{id}-narrow", test, width: 350, left: 36, bottom: 250);
        return Svg.FitScreen(Draw(id, test, width: 640, left: 190, bottom: 320), narrow);
    }

    /// <summary>Creates the axis of time. Curves with few points get ticks at multiples of the protocol's first time.</summary>
    public Axis CreateTimeAxis(double from, double to, int maxSteps)
    {
        var end = effects.Curves.Max(group => group.Points[^1].Time) / Unit.Length;
        var reach = end * (1 + Tolerance);
        var power = Math.Pow(10, Math.Floor(Math.Log10(Math.Max(end, double.Epsilon) / maxSteps)));
        double[] round = Unit.Name == TimeUnit.Months && end > maxSteps ? [2, 3, 6, 12, 24, 36, 60, 120] : [power, 2 * power, 5 * power];
        var steps = round.Concat([10 * power, 20 * power]).Where(step => reach / step < maxSteps + 1).ToList();

        var first = plan.Times[0] / Unit.Length;
        bool IsKnown(double step) => 2 * step <= reach && Math.Abs((Math.Round(step / first) * first) - step) <= Tolerance * step;
        var spacing = effects.HasEveryEvent ? steps[0] : steps.FirstOrDefault(IsKnown, steps[0]);
        return new Axis(0, Math.Max(spacing * Math.Max(1, Math.Floor(reach / spacing)), end), from, to, spacing: spacing);
    }

    /// <summary>Gets a group's curve, or with other heights a limit of its interval.</summary>
    public PlotCurve Trace(RiskCurve group, Func<SurvivalPoint, double> getHeight)
    {
        var corners = effects.HasExactCurves ? ListSteps(group) : group.Points;
        var points = corners.Select(point => new PlotPoint(point.Time / Unit.Length, getHeight(point)));
        return new PlotCurve(Kinds[plan.Count - 2][group.Place], group.Name, [.. points]);
    }

    /// <summary>Lists a curve's corners. It falls in the middle of an interval, since a fall at the end would overstate survival.</summary>
    private static IEnumerable<SurvivalPoint> ListSteps(RiskCurve group)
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
    private string ShowAtRisk(RiskCurve group, double tick)
    {
        var time = (float)(tick * Unit.Length);
        if (effects.HasEveryEvent)
            return $"{group.Points.FirstOrDefault(point => point.Time >= time).AtRisk:#,0}";
        if (group.Points.Where(point => point.Time >= time * (1 - Tolerance)).ToList() is not [var next, ..])
            return ReportFormat.Dash;
        return $"{(next.Time > time * (1 + Tolerance) ? "\u2265" : "")}{Math.Max(0, next.AtRisk):#,0}";
    }

    private XElement Draw(string id, string test, double width, double left, double bottom)
    {
        var isBeside = left > width / 4;
        var frame = new PlotFrame(CreateTimeAxis(left, width - 18, isBeside ? 8 : 6), new Axis(0, 1, bottom, Top), Unit.Title, YTitle);
        var line = frame.Height + 22;
        List<XElement> content = [.. frame.DrawGrid(), Svg.Text(0, line, "Patients at risk", "strong small")];
        foreach (var group in effects.Curves)
            content.Add(frame.DrawBand(Trace(group, point => point.Low), Trace(group, point => point.High)));
        foreach (var group in effects.Curves)
        {
            var curve = Trace(group, point => point.Survival);
            content.Add(frame.DrawLine(curve.Points, curve.Kind));
            if (!effects.HasEveryEvent)
                content.AddRange(group.Points.Skip(1).Select(point => DrawMark(frame, curve.Kind, point)));

            line += Row;
            content.Add(Svg.Mark(curve.Kind, 6, line - 4));
            content.Add(Svg.Text(18, line, group.Name));
            line += isBeside ? 0 : Row - 3;
            content.AddRange(frame.X.Ticks.Select(tick => Svg.Text(frame.X[tick], line, ShowAtRisk(group, tick), "number", "middle")));
        }

        content.Add(Svg.Text(left + 10, bottom - 12, test));
        var ends = effects.Curves.Select(group =>
            $"{group.Name}: {group.Points[^1].Survival:0.00} at {Unit.Describe(group.Points[^1].Time)}");
        return Svg.Plot(id, width, line + 8, "Survival by predicted risk", $"{string.Join("; ", ends)}. {test}".TrimEnd(), content);
    }

    private XElement DrawMark(PlotFrame frame, string kind, SurvivalPoint point)
    {
        var x = frame.X[point.Time / Unit.Length];
        var y = frame.Y[point.Survival];
        return effects.HasExactCurves ? Svg.Mark(kind, x, y, StepMark) : Svg.Mark(kind, x, y);
    }
}
