namespace Lamella.Evidence;

/// <summary>Draws a few estimates with their intervals, beside a dotted line for chance or for no effect.</summary>
/// <param name="unit">The title of the axis.</param>
/// <param name="reference">The value of the dotted line. With 1 the axis is that of ratios, and logarithmic.</param>
internal sealed class IntervalPanel(string unit, double reference)
{
    private const double Left = 12, Right = SummaryPanel.Width - 12, RowHeight = 42;

    /// <summary>The characters of a row's name and numbers that fit side by side.</summary>
    private const int MaxCharacters = 46;

    /// <summary>Gets the best possible value, at which the axis ends; null if there is no such value.</summary>
    public double? Best { get; init; }

    private bool IsRatio => reference == 1;

    /// <returns>Null if no row has an estimate.</returns>
    public XElement? Draw(IReadOnlyList<ForestRow> rows)
    {
        var estimates = rows.Select(row => row.Estimate).OfType<MeanInterval>().ToList();
        if (estimates.Count == 0)
            return null;

        var axis = CreateAxis(estimates);
        var shapes = rows.SelectMany((row, i) => DrawRow(row, axis, top: i * RowHeight)).ToList();
        var bottom = rows.Count * RowHeight;
        shapes.Add(Svg.Line(Left, bottom, Right, bottom, "axis"));
        foreach (var tick in axis.Ticks.Where(tick => !IsRatio || double.IsInteger(tick)))
        {
            var label = IsRatio ? $"{Math.Pow(2, tick):G4}" : axis.Label(tick);
            shapes.Add(Svg.Line(axis[tick], bottom, axis[tick], bottom + 4, "axis"));
            shapes.Add(Svg.Text(axis[tick], bottom + 17, label, "small", "middle"));
        }

        shapes.Add(Svg.Text(SummaryPanel.Width / 2, bottom + 34, unit, "small", "middle"));
        var description = string.Join("; ", rows.Select(row => $"{row.Name}: {row.Shown}"));
        return SummaryPanel.Create(bottom + 38, $"{unit}. {description}", shapes);
    }

    private double Scale(double value) => IsRatio ? Math.Log2(value) : value;

    private Axis CreateAxis(List<MeanInterval> estimates)
    {
        List<double?> shown = [reference, Best];
        foreach (var estimate in estimates)
            shown.AddRange([estimate.Low, estimate.Mean, estimate.High]);
        if (IsRatio)
            shown.AddRange([0.5, 2]);
        return Axis.Around(shown.OfType<double>().Select(Scale), Left, Right, ticks: 4, ceiling: Best ?? double.PositiveInfinity);
    }

    private IEnumerable<XElement> DrawRow(ForestRow row, Axis axis, double top)
    {
        const int MinName = 8;
        var middle = top + 28;
        var dotted = axis[Scale(reference)];
        yield return Svg.Text(0, top + 14, Svg.Shorten(row.Name, Math.Max(MinName, MaxCharacters - row.Shown.Length)));
        yield return Svg.Text(SummaryPanel.Width, top + 14, row.Shown, "number", "end");
        yield return Svg.Line(Left, middle, Right, middle, "grid");
        yield return Svg.Line(dotted, middle - 8, dotted, top + RowHeight, "chance");
        if (row.Estimate is { Low: { } low, High: { } high })
            yield return Svg.Line(axis[Scale(low)], middle, axis[Scale(high)], middle, $"interval {row.Kind}");
        if (row.Estimate is not null)
            yield return Svg.Mark(row.Kind, axis[Scale(row.Estimate.Mean)], middle, r: 5.5);
    }
}
