namespace Lamella.Evidence;

/// <summary>
/// Plots the federated model minus the hospital's own model: the mean over hospitals, then each hospital, around a line at no difference.
/// </summary>
internal static class DifferencePlot
{
    private const double Top = 26, SeedMark = 3;

    /// <summary>Names and numbers beside the intervals, or above them where there is little room.</summary>
    private static readonly Layout Beside = new(Width: 720, Left: 215, Right: 545, RowHeight: 30, Names: 0),
        Above = new(Width: 350, Left: 16, Right: 334, RowHeight: 46, Names: -17);

    public static XElement? Build(ReportView view)
    {
        var names = view.Scopes().ToDictionary(s => s.Scope, s => s.Name);
        names[PatientScope.MeanOfHospitals] = "Mean of the hospitals";
        var rows = view.OwnModels.Where(c => c.Value is not null).ToArray();
        if (rows.Length == 0)
            return null;
        var narrow = Draw(view, "differences-narrow", rows, names, Above);
        return Figure(
            Svg.FitScreen(Draw(view, "differences", rows, names, Beside), narrow),
            El("b", $"Difference in {view.MetricName}."),
            $" Federated model ({view.Main}) minus the hospital\u2019s own model, on the hospital\u2019s own test patients. "
                + (rows.Any(r => r.Low is not null)
                    ? "Line: interval, which covers chance in training and in the choice of patients. If that of the mean "
                        + "crosses zero, the study does not show a difference. " + DescribeHospitals(view)
                    : $"Faint marks: single seeds. There are no intervals, because {view.Basis.Words.WhyNoIntervals}."));
    }

    /// <summary>Names the hospitals with an answer of their own, since a single line beside zero may be due to chance.</summary>
    private static string DescribeHospitals(ReportView view)
    {
        var shown = view.OwnModels.Where(c => c.Rival.Site is not null && c.Verdict is VerdictKind.Better or VerdictKind.Worse)
            .Select(c => $"{view.JoinNames([c.Rival.Site!.Value])} ({(c.Verdict == VerdictKind.Better ? "better" : "worse")})")
            .ToList();
        return "With several hospitals, the line of one may miss zero by chance. After correction for their number, the study shows "
            + "a difference " + (shown.Count == 0 ? "at no single hospital." : $"only at {string.Join(", ", shown)}.");
    }

    private static XElement Draw(ReportView view, string id, ArmDifference[] rows, Dictionary<PatientScope, string> names, Layout layout)
    {
        var axis = Axis.Around(
            [0, .. rows.SelectMany(r => r.Low is null ? r.PerSeed.Select(s => s.Difference) : [r.Low, r.High]).OfType<double>()],
            layout.Left, layout.Right);
        var bottom = Top + (rows.Length * layout.RowHeight);

        // The two directions are named at the zero line, unless one would leave the picture.
        var between = Math.Clamp(axis[0], 68, layout.Width - 175);
        XElement?[] content =
        [
            Svg.Text(between - 8, 14, "\u2190 worse", "small", "end"),
            Svg.Text(between + 8, 14, "federated model better \u2192", "small"),
            Svg.Line(axis[0], 20, axis[0], bottom, "zero"),
            .. axis.Ticks.Select(t => Svg.Line(axis[t], bottom, axis[t], bottom + 5, "axis")),
            .. axis.Ticks.Select(t => Svg.Text(axis[t], bottom + 19, axis.Label(t), "small", "middle")),
            Svg.Line(layout.Left, bottom, axis[axis.High], bottom, "axis"),
            .. rows.SelectMany((row, i) => Row(names[row.Scope], row, axis, Top + ((i + 1) * layout.RowHeight) - 16, layout)),
        ];
        return Svg.Plot(id, layout.Width, bottom + 26,
            $"Difference in {view.MetricName} between the federated model and each hospital's own",
            string.Join(" ", rows.Select(r => $"{names[r.Scope]}: {Shown(r)}.")), content);
    }

    private static IEnumerable<XElement?> Row(string name, ArmDifference row, Axis axis, double y, Layout layout) =>
    [
        Svg.Text(0, y + 4 + layout.Names, name, row.Scope == PatientScope.MeanOfHospitals ? "strong" : ""),
        row is { Low: { } low, High: { } high } ? Svg.Line(axis[low], y, axis[high], y, "interval federated") : null,
        .. row.PerSeed.Select(s => s.Difference).OfType<double>().Where(_ => row.Low is null && row.PerSeed.Length > 1)
            .Select(d => Svg.Mark("federated faint", axis[d], y, SeedMark)),
        Svg.Mark("federated", axis[row.Value!.Value], y),
        Svg.Text(layout.Width, y + 4 + layout.Names, Shown(row), "number", "end"),
    ];

    private static string Shown(ArmDifference row) => ReportFormat.Difference(row.Value)
        + (row.Low is null ? "" : $" ({ReportFormat.Range(row.Low, row.High, signed: true)})");

    /// <summary>Where the parts of a drawing are.</summary>
    /// <param name="Names">How far names and numbers are below the interval.</param>
    private sealed record Layout(double Width, double Left, double Right, double RowHeight, double Names);
}
