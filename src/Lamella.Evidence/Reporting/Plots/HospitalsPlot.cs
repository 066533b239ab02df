namespace Lamella.Evidence;

/// <summary>Draws the main arms at each hospital as a forest plot.</summary>
internal sealed class HospitalsPlot(ReportView view, List<ScopeRows> groups)
{
    private const double RowHeight = 21, GroupGap = 16;

    /// <summary>If all arms are further above chance, including its line would compress them.</summary>
    private const double NearChance = 0.2;

    private static readonly Layout Wide = new("forest", Width: 720, Left: 250, Right: 560, Above: 0, MaxName: 70);
    private static readonly Layout Narrow = new("forest-narrow", Width: 350, Left: 22, Right: 334, Above: 15, MaxName: 26);

    public XElement Draw() => Svg.FitScreen(Draw(Wide), Draw(Narrow));

    /// <summary>Formats the patient count; a hospital that withholds its results may withhold the count too.</summary>
    private static string DescribePatients(int count) =>
        count == 0 ? "number of patients withheld" : ReportFormat.Count(count, "test patient");

    private XElement Draw(Layout layout)
    {
        var chance = ReportFormat.Chance(view.Metric);
        var summaries = groups.SelectMany(group => group.Rows).Select(row => row.Summary);
        var limits = summaries.SelectMany(s => new[] { s.Low ?? s.Value, s.High ?? s.Value });
        var ends = limits.OfType<double>().DefaultIfEmpty(chance).ToList();
        var showsChance = ends.Min() < chance + NearChance;
        if (showsChance)
            ends.Add(chance);

        var axis = Axis.Around(ends, layout.Left, layout.Right, 7, view.MetricRange.Floor, view.MetricRange.Ceiling);
        List<XElement> content = showsChance ? [Svg.Text(axis[chance], 12, "chance", "small", "middle")] : [];
        double y = 34;
        foreach (var (name, rows) in groups)
        {
            content.Add(Svg.Text(0, y + 4, Svg.Shorten(name, layout.MaxName), "strong"));
            content.Add(Svg.Text(layout.Width, y + 4, DescribePatients(rows.Max(row => row.Summary.Patients)), "small", "end"));
            foreach (var (label, summary) in rows)
            {
                y += RowHeight + layout.Above;

                // The lines of the grid leave out the texts, so that a long name stays readable.
                var reach = layout.Above > 0 ? 6 : RowHeight / 2;
                content.AddRange(axis.Ticks.Select(tick => Svg.Line(axis[tick], y - reach, axis[tick], y + reach, "grid")));
                if (showsChance)
                    content.Add(Svg.Line(axis[chance], y - reach, axis[chance], y + reach, "chance"));
                content.AddRange(DrawRow(axis, label, summary, y, layout));
            }

            y += RowHeight + GroupGap;
        }

        var bottom = y - RowHeight;
        content.Add(Svg.Line(layout.Left, bottom, layout.Right, bottom, "axis"));
        content.AddRange(axis.Ticks.Select(tick => Svg.Text(axis[tick], bottom + 17, axis.Label(tick), "small", "middle")));
        content.Add(Svg.Text((layout.Left + layout.Right) / 2, bottom + 36, view.MetricName, "small", "middle"));
        var title = $"Forest plot of {view.MetricName} by hospital and way of training";
        return Svg.Plot(layout.Id, layout.Width, bottom + 42, title, string.Join(' ', groups.Select(Describe)), content);
    }

    private IEnumerable<XElement> DrawRow(Axis axis, string label, ArmFigure summary, double y, Layout layout)
    {
        var kind = ReportView.Kind(summary.Arm);
        var baseline = y + 4 - layout.Above;
        yield return Svg.Text(layout.Above > 0 ? 0 : 14, baseline, Svg.Shorten(label, layout.MaxName));
        if (summary is { Low: { } low, High: { } high })
            yield return Svg.Line(axis[low], y, axis[high], y, "interval " + kind);
        if (summary.Value is { } mean)
            yield return Svg.Mark(kind, axis[mean], y);
        yield return Svg.Text(layout.Width, baseline, Show(summary), summary.Value is null ? "small" : "number", "end");
    }

    private string Describe(ScopeRows group)
    {
        var rows = group.Rows.Select(row => $"{row.Label} {Show(row.Summary)}");
        return $"{group.Name}: {string.Join("; ", rows)}.";
    }

    private string Show(ArmFigure summary)
    {
        if (summary.Withheld is not null)
            return $"withheld (fewer than {view.Protocol.Reporting.MinimumCell})";
        if (summary.Value is null)
            return "undefined";

        var value = ReportFormat.Value(summary.Value);
        return summary.Low is null ? value : $"{value} ({ReportFormat.Range(summary.Low, summary.High)})";
    }

    /// <param name="Above">How far the texts of a row stand above its line; 0 for beside it.</param>
    private sealed record Layout(string Id, double Width, double Left, double Right, double Above, int MaxName);
}

/// <summary>The arms at one hospital, or over all.</summary>
internal sealed record ScopeRows(string Name, (string Label, ArmFigure Summary)[] Rows);
