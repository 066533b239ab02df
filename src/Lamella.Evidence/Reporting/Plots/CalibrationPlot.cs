namespace Lamella.Evidence;

/// <summary>Plots the share of positive patients against the predicted probability.</summary>
internal static class CalibrationPlot
{
    private const double Size = 400, Left = 46, Right = 386, Top = 30, Bottom = 370;

    /// <param name="subject">What is calibrated.</param>
    public static XElement Draw(string id, ImmutableArray<CalibrationGroup> groups, string subject) => Figure(
        DrawPlot(id, groups, "Predicted probability", "Share that was positive"),
        El("b", "Calibration"),
        $" of {subject}: {ReportFormat.Count(groups.Length, "group")} of patients by predicted "
            + "probability, with 95 % intervals. On the dotted line, the predicted probability equals the observed share.");

    public static XElement DrawPlot(string id, ImmutableArray<CalibrationGroup> groups, string predictedTitle, string observedTitle)
    {
        var x = new Axis(0, 1, Left, Right);
        var y = new Axis(0, 1, Bottom, Top);
        var content = Svg.UnitFrame(x, y, Left, Bottom, predictedTitle, observedTitle).ToList();
        content.AddRange(groups.Select(g => Svg.Line(x[g.Predicted], y[g.Low], x[g.Predicted], y[g.High], "interval federated")));
        content.Add(Svg.Path(groups.Select(g => (x[g.Predicted], y[g.Observed])), "curve thin federated"));
        content.AddRange(groups.Select(g => Svg.Mark("federated", x[g.Predicted], y[g.Observed])));

        var description = string.Join("; ", groups.Select(g => $"predicted {g.Predicted:0.00}, observed {g.Observed:0.00}"));
        return Svg.Plot(id, Size, Bottom + 44, "Calibration", description, content);
    }
}
