namespace Lamella.Evidence;

/// <summary>Draws the main curve of a task in small. The main part has it with its intervals and numbers.</summary>
internal sealed class CurvePanel(ReportView view, GroupFindings group)
{
    private const double Left = 44, Top = 24, Side = 186, Bottom = Top + Side, LegendLeft = Left + Side + 14, LegendRow = 19;
    private const double TestRow = 15;
    private const int MaxName = 13;

    private static readonly string[] Kinds = ["federated", "local", "ensemble", "pooled"];

    public string Name => view.Protocol.Task switch
    {
        SurvivalTask => "Survival by predicted risk",
        RegressionTask when group.Curves.Patients is not null => "One point for each patient",
        RegressionTask => "Means of groups, which scatter less than patients",
        _ => "ROC curve",
    };

    /// <returns>Null if the group has no such curve.</returns>
    public XElement? Draw() => view.Protocol.Task switch
    {
        SurvivalTask => DrawSurvival(),
        RegressionTask => DrawMeans(),
        _ => DrawRoc(),
    };

    private static Axis Across(double low, double high, int ticks) => new(low, high, Left, Left + Side, ticks);

    private static Axis Upwards(double low, double high, int ticks) => new(low, high, Bottom, Top, ticks);

    private static XElement DrawDiagonal() => Svg.Line(Left, Bottom, Left + Side, Top, "chance");

    private static PlotCurve ToCurve(string kind, string name, ClassCurves curves) =>
        new(kind, name, [.. curves.Roc.Select(point => (point.X, point.Y))]);

    /// <summary>Draws curves with their legend; the first lies on top.</summary>
    private static IEnumerable<XElement> DrawCurves(List<PlotCurve> curves, Axis x, Axis y)
    {
        foreach (var (i, curve) in curves.Index().Reverse())
        {
            var line = Top + 8 + (i * LegendRow);
            yield return Svg.Path(curve.Points.Select(point => (x[point.X], y[point.Y])), $"curve {curve.Kind}");
            yield return Svg.Line(LegendLeft, line, LegendLeft + 12, line, $"curve {curve.Kind}");
            yield return Svg.Text(LegendLeft + 17, line + 4, Svg.Shorten(curve.Name, MaxName), "small");
        }
    }

    private XElement? DrawRoc()
    {
        var classes = group.Curves.Classes;
        if (classes.IsEmpty || classes.Length > Kinds.Length)
            return null;

        var isBinary = view.Protocol.Task is BinaryTask;
        var curves = classes.Select((one, i) => ToCurve(Kinds[i], isBinary ? "Model" : one.Name, one)).ToList();
        if (isBinary && group.ClinicalCurves is { Classes: [var clinical] })
            curves.Add(ToCurve("local", "Clinical", clinical));
        var x = Across(0, 1, ticks: 2);
        var y = Upwards(0, 1, ticks: 2);
        return Frame(x, y, "1 \u2212 specificity", "Sensitivity", [DrawDiagonal(), .. DrawCurves(curves, x, y)]);
    }

    private XElement? DrawSurvival()
    {
        var effects = view.Findings.Effects.FirstOrDefault(one => one.Group == group.Group);
        var groups = effects?.Curves ?? [];
        if (groups.IsEmpty || groups.Any(risk => risk.Points.Count < 2))
            return null;

        var kinds = ActuarialPlot.Kinds[groups.Length - 1];
        var curves = new List<PlotCurve>();
        foreach (var (risk, kind) in groups.Zip(kinds))
        {
            var corners = ActuarialPlot.ListSteps(risk).Select(point => (point.Time, point.Survival));
            curves.Add(new PlotCurve(kind, risk.Name.Split(' ')[0], [.. corners]));
        }

        var x = Across(0, groups.Max(risk => risk.Points[^1].Time), ticks: 3);
        var y = Upwards(0, 1, ticks: 2);

        // Curves can lie apart by chance, or because the hospitals differ.
        var test = DescribeTest(effects!);
        var top = Top + 8 + ((curves.Count + 1) * LegendRow);
        var lines = test.Select((line, i) => Svg.Text(LegendLeft, top + (i * TestRow), line, "small"));
        var panel = Frame(x, y, ActuarialPlot.NameTime(view.Protocol), "Share without the event",
            [.. DrawCurves(curves, x, y), .. lines]);
        panel.Attribute("aria-label")!.Value += $". {string.Join(' ', test)}";
        return panel;
    }

    /// <summary>Gives the log-rank test in lines that fit below the legend.</summary>
    private static string[] DescribeTest(EffectFindings effects)
    {
        if (effects.LogRank is not { } test)
            return ["Too few events", "for a test"];
        var p = ReportFormat.P(test.P);
        return effects.Hospitals > 1 ? ["Log-rank within", "hospitals:", p] : ["Log-rank:", p];
    }

    private XElement? DrawMeans()
    {
        var means = group.Curves.Patients ?? group.Curves.Means;
        if (means.Length < 2)
            return null;

        var x = Axis.Around(means.SelectMany(mean => new[] { mean.X, mean.Y }), Left, Left + Side, ticks: 3);
        var y = Upwards(x.Low, x.High, ticks: 3);
        var marks = group.Curves.Patients is null
            ? means.Select(mean => Svg.Mark("federated", x[mean.X], y[mean.Y]))
            : means.Select(patient => Svg.Mark("federated faint", x[patient.X], y[patient.Y], r: 2.5));
        return Frame(x, y, "Predicted", "Measured", [DrawDiagonal(), .. marks]);
    }

    private XElement Frame(Axis x, Axis y, string xTitle, string yTitle, IEnumerable<XElement> content)
    {
        const int MaxTitle = 40;
        var shapes = Svg.Grid(x, y);
        shapes.Add(Svg.Line(Left, Bottom, Left + Side, Bottom, "axis"));
        shapes.Add(Svg.Line(Left, Bottom, Left, Top, "axis"));
        shapes.Add(Svg.Text(Left + (Side / 2), Bottom + 34, Svg.Shorten(xTitle, MaxTitle), "small", "middle"));
        shapes.Add(Svg.Text(Left, Top - 10, yTitle, "small"));
        shapes.AddRange(content);
        return SummaryPanel.Create(Bottom + 38, $"{Name}: {yTitle} against {xTitle}", shapes);
    }
}
