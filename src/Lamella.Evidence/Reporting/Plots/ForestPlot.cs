namespace Lamella.Evidence;

/// <summary>Draws estimates with their intervals in rows, beside a dotted line for chance or for no effect.</summary>
/// <param name="unit">The title of the axis.</param>
/// <param name="reference">The value of the dotted line. With 1 the axis is that of ratios, and logarithmic.</param>
internal sealed class ForestPlot(string unit, double reference)
{
    private const double RowHeight = 22, GroupGap = 10, AxisHeight = 42;

    /// <summary>The ratios that a short axis names, and those of a long one.</summary>
    private static readonly double[] Near = [0.25, 0.5, 1, 2, 4, 8], Far = [0.001, 0.01, 0.1, 0.3, 1, 3, 10, 100, 1000];

    private static readonly Layout Wide = new(Width: 720, Left: 300, Right: 560, Above: 0, Characters: 84);
    private static readonly Layout Narrow = new(Svg.PanelWidth, Left: 14, Right: Svg.PanelWidth - 14, Above: 16, Characters: 44);

    /// <summary>Gets the heads of the columns beside the names, and of the numbers; null for none.</summary>
    public (string Notes, string Numbers)? Heads { get; init; }

    /// <summary>Gets the values beyond which an axis without ratios does not reach.</summary>
    public Interval Limits { get; init; } = new(double.NegativeInfinity, double.PositiveInfinity);

    private bool IsRatio => reference == 1;

    /// <summary>Creates a plot of the study's metric.</summary>
    public static ForestPlot OfMetric(ReportView view, string? notes = null) =>
        new($"{view.MetricName} (dotted: chance)", ReportFormat.Chance(view.Metric))
        {
            Heads = notes is null ? null : (notes, $"{view.MetricName} (95 % interval)"),
            Limits = new Interval(view.Metric == MetricNames.R2 ? -1 : 0, 1),
        };

    /// <summary>Draws a figure, once for wide screens and files, and once for narrow screens.</summary>
    public XElement Draw(string id, string title, IReadOnlyList<ForestGroup> groups)
    {
        var description = string.Join(' ', groups.Select(group => $"{group.Head}: {Describe(group.Rows, separator: "")}."));
        XElement DrawIn(string name, Layout layout)
        {
            var (shapes, height) = Arrange(groups, layout);
            return Svg.Plot(name, layout.Width, height, title, description, shapes);
        }

        return Svg.FitScreen(DrawIn(id, Wide), DrawIn($"{id}-narrow", Narrow));
    }

    /// <summary>Draws a few rows for the summary; null if none has an estimate.</summary>
    public XElement? DrawPanel(params ForestRow[] rows)
    {
        if (rows.All(row => row.Estimate is null))
            return null;

        var (shapes, height) = Arrange([new ForestGroup(Head: "", rows)], Narrow);
        return Svg.Panel(height, $"{unit}. {Describe(rows, separator: ":")}", shapes);
    }

    private static string Describe(IEnumerable<ForestRow> rows, string separator) =>
        string.Join("; ", rows.Select(row => $"{row.Name}{separator} {row.Shown}"));

    private double Scale(double value) => IsRatio ? Math.Log(Math.Clamp(value, Far[0], Far[^1])) : value;

    private (List<XElement> Shapes, double Height) Arrange(IReadOnlyList<ForestGroup> groups, Layout layout)
    {
        var estimates = groups.SelectMany(group => group.Rows).Select(row => row.Estimate).OfType<MeanInterval>();
        double[] always = IsRatio ? [0.5, 2] : [reference];
        var ends = estimates.SelectMany(estimate => new[] { estimate.Low ?? estimate.Mean, estimate.High ?? estimate.Mean }).Concat(always);
        var axis = Axis.Around(ends.Select(Scale), layout.Left, layout.Right, floor: Limits.Low, ceiling: Limits.High);
        var shapes = DrawHeads(layout).ToList();
        var y = shapes.Count > 0 ? 14 : 14 - RowHeight;
        foreach (var (head, rows) in groups)
        {
            if (head.Length > 0)
                shapes.Add(Svg.Text(0, y += RowHeight, Svg.Shorten(head, layout.Characters), "strong"));
            foreach (var row in rows)
                shapes.AddRange(DrawRow(row, axis, y += RowHeight + layout.Above, layout));
            y += GroupGap;
        }

        shapes.AddRange(DrawAxis(axis, y, layout));
        return (shapes, y + AxisHeight);
    }

    private IEnumerable<XElement> DrawHeads(Layout layout)
    {
        if (Heads is not var (notes, numbers))
            return [];
        if (layout == Narrow)
            return [Svg.Text(0, 14, $"In brackets: {notes.ToLowerInvariant()}", "small")];
        return [Svg.Text(layout.Left - 16, 14, notes, "small", "end"), Svg.Text(layout.Width, 14, numbers, "small", "end")];
    }

    private IEnumerable<XElement> DrawRow(ForestRow row, Axis axis, double y, Layout layout)
    {
        const int MinName = 8, WideName = 36;
        var isNarrow = layout == Narrow;
        var room = (isNarrow ? layout.Characters - row.Shown.Length : WideName) - row.Note.Length;
        var name = Svg.Shorten(row.Name, Math.Max(MinName, room));
        yield return Svg.Text(isNarrow ? 0 : 14, y - layout.Above, isNarrow && row.Note.Length > 0 ? $"{name} ({row.Note})" : name);
        if (!isNarrow && row.Note.Length > 0)
            yield return Svg.Text(layout.Left - 16, y, row.Note, "number", "end");
        yield return Svg.Text(layout.Width, y - layout.Above, row.Shown, row.Estimate is null ? "small" : "number", "end");
        yield return Svg.Line(axis[Scale(reference)], y - (isNarrow ? 11 : RowHeight - 4), axis[Scale(reference)], y + 4, "chance");
        if (row.Estimate is { Low: { } low, High: { } high })
            yield return Svg.Line(axis[Scale(low)], y - 4, axis[Scale(high)], y - 4, $"interval {row.Kind}");
        if (row.Estimate is not null)
            yield return Svg.Mark(row.Kind, axis[Scale(row.Estimate.Mean)], y - 4);
    }

    private IEnumerable<XElement> DrawAxis(Axis axis, double y, Layout layout)
    {
        var ratios = axis.Low > Math.Log(0.1) && axis.High < Math.Log(20) ? Near : Far;
        var ticks = IsRatio ? ratios.Where(ratio => Scale(ratio) >= axis.Low && Scale(ratio) <= axis.High) : axis.Ticks;
        yield return Svg.Line(layout.Left, y, layout.Right, y, "axis");
        foreach (var tick in ticks)
        {
            yield return Svg.Line(axis[Scale(tick)], y, axis[Scale(tick)], y + 5, "axis");
            yield return Svg.Text(axis[Scale(tick)], y + 19, IsRatio ? $"{tick}" : axis.Label(tick), "small", "middle");
        }

        yield return Svg.Text((layout.Left + layout.Right) / 2, y + 37, unit, "small", "middle");
    }

    /// <param name="Above">How far the texts of a row stand above its line; 0 for beside it.</param>
    /// <param name="Characters">The characters that fit into a line.</param>
    private sealed record Layout(double Width, double Left, double Right, double Above, int Characters);
}

/// <summary>Rows of a <see cref="ForestPlot"/> under a heading.</summary>
internal sealed record ForestGroup(string Head, IReadOnlyList<ForestRow> Rows);

/// <summary>A row of a <see cref="ForestPlot"/>.</summary>
/// <param name="Estimate">Null if it is withheld.</param>
/// <param name="Shown">The estimate as text.</param>
internal sealed record ForestRow(string Name, MeanInterval? Estimate, string Shown)
{
    /// <summary>Gets what stands between the name and the line, such as the patients.</summary>
    public string Note { get; init; } = "";

    /// <summary>Gets the style class of its line and mark.</summary>
    public string Kind { get; init; } = "federated";

    public static ForestRow Of(string name, ArmFigure figure)
    {
        var (value, range) = ModelTable.Show(figure);
        var estimate = figure.Value is { } mean ? new MeanInterval(mean, figure.Low, figure.High) : null;
        return new ForestRow(name, estimate, range is null ? value : $"{value} ({range})");
    }

    /// <param name="missing">What stands in place of a ratio that is null.</param>
    public static ForestRow Of(string name, OddsRatio? ratio, string missing = "withheld") =>
        ratio is not { } known ? new(name, null, missing)
        : new(name, new MeanInterval(known.Value, known.Interval.Low, known.Interval.High), ReportFormat.Ratio(known));
}
