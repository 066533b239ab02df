namespace Lamella.Evidence;

/// <summary>Draws estimates with their intervals in groups of rows, once for wide screens and files, and once for narrow screens.</summary>
/// <param name="unit">The title of the axis.</param>
/// <param name="reference">The value of the dotted line. With 1 the axis is that of ratios, and logarithmic.</param>
internal sealed class ForestPlot(string id, string title, string unit, double reference)
{
    private const double RowHeight = 22, GroupGap = 10;
    private const int MaxName = 36;

    /// <summary>The ratios that a short axis names, and those of a long one.</summary>
    private static readonly double[] Near = [0.25, 0.5, 1, 2, 4, 8], Far = [0.001, 0.01, 0.1, 0.3, 1, 3, 10, 100, 1000];

    /// <summary>Gets the heads of the columns beside the names, and of the numbers; null for none.</summary>
    public (string Notes, string Numbers)? Heads { get; init; }

    /// <summary>Gets the values beyond which an axis without ratios does not reach.</summary>
    public Interval Limits { get; init; } = new(0, 1);

    private bool IsRatio => reference == 1;

    public XElement Draw(IReadOnlyList<ForestGroup> groups)
    {
        var narrow = Draw($"{id}-narrow", groups, width: 350, left: 16, right: 334, above: 15);
        return Svg.FitScreen(Draw(id, groups, width: 720, left: 300, right: 560, above: 0), narrow);
    }

    private double Scale(double value) => IsRatio ? Math.Log(Math.Clamp(value, Far[0], Far[^1])) : value;

    /// <param name="above">How far the texts of a row stand above its line; 0 for beside it.</param>
    private XElement Draw(string name, IReadOnlyList<ForestGroup> groups, double width, double left, double right, double above)
    {
        var ends = groups.SelectMany(g => g.Rows).Select(r => r.Estimate).OfType<MeanInterval>()
            .SelectMany(e => new[] { e.Low!.Value, e.High!.Value });
        var axis = IsRatio ? Axis.Around(ends.Append(0.5).Append(2).Select(Scale), left, right)
            : Axis.Around(ends.Append(reference), left, right, floor: Limits.Low, ceiling: Limits.High);
        var ticks = !IsRatio ? axis.Ticks.Select(t => (At: axis[t], Label: axis.Label(t)))
            : (axis.Low > Math.Log(0.1) && axis.High < Math.Log(20) ? Near : Far).Where(t => Scale(t) >= axis.Low && Scale(t) <= axis.High)
                .Select(t => (At: axis[Scale(t)], Label: $"{t}"));
        var content = new List<XElement>();
        var y = 14.0;
        var line = axis[Scale(reference)];
        var isNarrow = above > 0;
        if (Heads is { } heads)
        {
            if (isNarrow)
            {
                content.Add(Svg.Text(0, y, $"In brackets: {heads.Notes.ToLowerInvariant()}", "small"));
            }
            else
            {
                content.Add(Svg.Text(left - 16, y, heads.Notes, "small", "end"));
                content.Add(Svg.Text(width, y, heads.Numbers, "small", "end"));
            }

            y += RowHeight;
        }

        foreach (var (head, rows) in groups)
        {
            content.Add(Svg.Text(0, y, Svg.Shorten(head, isNarrow ? 42 : 84), "strong"));
            foreach (var row in rows)
            {
                y += RowHeight + above;
                var label = Svg.Shorten(row.Name, (isNarrow ? 26 : MaxName) - row.Note.Length);
                if (isNarrow && row.Note.Length > 0)
                    label += $" ({row.Note})";

                content.Add(Svg.Text(isNarrow ? 0 : 14, y - above, label));
                content.Add(Svg.Text(width, y - above, row.Shown, row.Estimate is null ? "small" : "number", "end"));
                content.Add(Svg.Line(line, y - (isNarrow ? 9 : RowHeight - 4), line, y + 4, "chance"));
                if (!isNarrow)
                    content.Add(Svg.Text(left - 16, y, row.Note, "number", "end"));
                if (row.Estimate is not { } known)
                    continue;

                content.Add(Svg.Line(axis[Scale(known.Low!.Value)], y - 4, axis[Scale(known.High!.Value)], y - 4, $"interval {row.Kind}"));
                content.Add(Svg.Mark(row.Kind, axis[Scale(known.Mean)], y - 4));
            }

            y += RowHeight + GroupGap;
        }

        y -= RowHeight - 4;
        return Svg.Plot(name, width, y + 42, title,
            string.Join(" ", groups.Select(g => $"{g.Head}: {string.Join("; ", g.Rows.Select(r => $"{r.Name} {r.Shown}"))}.")),
            content.Where(shape => shape.Name != "text" || shape.Value.Length > 0), Svg.Line(left, y, right, y, "axis"),
            ticks.SelectMany(t => new[] { Svg.Line(t.At, y, t.At, y + 5, "axis"), Svg.Text(t.At, y + 19, t.Label, "small", "middle") }),
            Svg.Text((left + right) / 2, y + 37, unit, "small", "middle"));
    }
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

    /// <summary>Gets whether its text names a level other than 95 %.</summary>
    public bool NamesLevel { get; init; }

    /// <summary>Gets the style class of its line and mark.</summary>
    public string Kind { get; init; } = "federated";

    /// <param name="missing">What stands in place of a ratio that is null.</param>
    public static ForestRow Of(string name, OddsRatio? ratio, string missing = "withheld") =>
        ratio is not { } known ? new(name, null, missing)
        : new(name, new MeanInterval(known.Value, known.Interval.Low, known.Interval.High), ReportFormat.Ratio(known));
}
