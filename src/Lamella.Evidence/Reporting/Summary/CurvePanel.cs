namespace Lamella.Evidence;

/// <summary>Draws the main curve of a task in small. The main part has it with its intervals and numbers.</summary>
internal sealed class CurvePanel(ReportView view, GroupFindings group)
{
    private const double Left = 44, Top = 24, Side = 186, LegendLeft = Left + Side + 14, LegendRow = 19;
    private const double TestRow = 15;
    private const int MaxName = 13;

    private static readonly string[] Kinds = ["federated", "local", "ensemble", "pooled"];

    public string Name => view.Protocol.Task switch
    {
        SurvivalTask => "Survival by predicted risk",
        RegressionTask when group.Curves.Patients is not null => "One point for each patient",
        RegressionTask => "Means of groups, which scatter less than patients",
        _ when group.Totals.IsPrivate => "Coarse ROC curve, with more noise than the AUC",
        _ => "ROC curve",
    };

    /// <returns>Null if the group has no such curve.</returns>
    public XElement? Draw() => view.Protocol.Task switch
    {
        SurvivalTask => DrawSurvival(),
        RegressionTask => DrawMeans(),
        _ => DrawRoc(),
    };

    private static PlotFrame CreateFrame(Interval x, Interval y, string xTitle, string yTitle) =>
        new(new Axis(x.Low, x.High, Left, Left + Side, ticks: 3), new Axis(y.Low, y.High, Top + Side, Top, ticks: 3), xTitle, yTitle);

    /// <summary>Draws curves with their legend; the first lies on top.</summary>
    private static IEnumerable<XElement> DrawCurves(PlotFrame frame, List<PlotCurve> curves)
    {
        foreach (var (i, curve) in curves.Index().Reverse())
        {
            var line = Top + 8 + (i * LegendRow);
            yield return frame.DrawLine(curve.Points, curve.Kind);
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
        var curves = classes.Select((one, i) => new PlotCurve(Kinds[i], isBinary ? "Model" : one.Name, one.Roc)).ToList();
        if (isBinary && group.ClinicalCurves is { Classes: [var clinical] })
            curves.Add(new PlotCurve("local", "Clinical", clinical.Roc));
        var frame = CreateFrame(new(0, 1), new(0, 1), "1 \u2212 specificity", "Sensitivity");
        return Draw(frame, [frame.DrawDiagonal(), .. DrawCurves(frame, curves)]);
    }

    private XElement? DrawSurvival()
    {
        var effects = view.Findings.Effects.FirstOrDefault(one => one.Group == group.Group);
        var groups = effects?.Curves ?? [];
        if (groups.IsEmpty || groups.All(risk => risk.Points.Count < 2))
            return null;

        var plot = new ActuarialPlot(view, effects!);
        var curves = groups.Select(risk => plot.Trace(risk, point => point.Survival) with { Name = risk.Name.Split(' ')[0] }).ToList();
        var frame = CreateFrame(new(0, 1), new(0, 1), plot.Unit.Title, ActuarialPlot.YTitle) with
        {
            X = plot.CreateTimeAxis(Left, Left + Side, maxSteps: 5),
        };

        // Curves can lie apart by chance, or because the hospitals differ.
        var test = group.Totals.IsPrivate ? ["Coarse curves,", "with noise"] : DescribeTest(effects!);
        var top = Top + 8 + ((curves.Count + 1) * LegendRow);
        var lines = test.Select((line, i) => Svg.Text(LegendLeft, top + (i * TestRow), line, "small"));
        var panel = Draw(frame, [.. DrawCurves(frame, curves), .. lines]);
        panel.Attribute("aria-label")!.Value += $". {string.Join(' ', test)}";
        return panel;
    }

    /// <summary>Gives the log-rank test in lines that fit below the legend.</summary>
    private static string[] DescribeTest(EffectFindings effects)
    {
        if (effects.Curves.Length == 1)
            return ["All patients are", "in one group"];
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

        var range = Axis.Around(means.SelectMany(mean => new[] { mean.X, mean.Y }), from: 0, to: 1);
        var frame = CreateFrame(new(range.Low, range.High), new(range.Low, range.High), "Predicted", "Measured");
        return Draw(frame, [frame.DrawDiagonal(), .. frame.DrawMarks(means, arePatients: group.Curves.Patients is not null)]);
    }

    private XElement Draw(PlotFrame frame, XElement[] shapes) =>
        Svg.Panel(frame.Height, $"{Name}: {frame.YTitle} against {frame.XTitle}", [.. frame.DrawGrid(), .. shapes]);
}
