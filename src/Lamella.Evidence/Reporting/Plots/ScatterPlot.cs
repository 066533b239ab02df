using MathNet.Numerics.Statistics;

namespace Lamella.Evidence;

/// <summary>Plots predicted against measured values, of single patients or as means of groups.</summary>
internal static class ScatterPlot
{
    private const double Size = 440, Left = 56, Right = 426, Top = 30, Bottom = 400;

    /// <param name="subject">What has predicted.</param>
    public static XElement Draw(StudyProtocol protocol, (double Predicted, double Measured)[] points, bool grouped, string subject,
        string idPrefix)
    {
        var words = new StudyWords(protocol);
        var unit = words.UnitOf(protocol.Task.OutcomeVariables[0]);
        var outcome = unit.Length > 0 ? $"{words.Outcome} ({unit})" : words.Outcome;
        var all = points.SelectMany(p => new[] { p.Predicted, p.Measured }).ToArray();
        var x = Axis.Around(all, Left, Right);
        var y = Axis.Around(all, Bottom, Top);
        var content = Svg.Grid(x, y);
        content.Add(Svg.Line(x[x.Low], y[y.Low], x[x.High], y[y.High], "chance"));
        content.AddRange(
            points.Select(p => Svg.Mark(grouped ? "federated" : "federated faint", x[p.Predicted], y[p.Measured], grouped ? 4.5 : 3)));
        content.Add(Svg.Text((Left + Right) / 2, Bottom + 34, $"Predicted {outcome}", "small", "middle"));
        content.Add(Svg.Text(Left, Top - 12, $"Measured {outcome}", "small"));

        // Means of groups correlate far better than patients do.
        var correlation = grouped ? double.NaN : Correlation.Pearson(points.Select(p => p.Predicted), points.Select(p => p.Measured));
        var ofCorrelation = double.IsFinite(correlation) ? $" Pearson\u2019s correlation is {ReportFormat.Value(correlation)}." : "";
        return Figure(
            Svg.Plot($"{idPrefix}scatter", Size, Bottom + 44, "Predicted against measured values",
                $"{points.Length} {(grouped ? "groups of patients" : "test patients")}.", content),
            El("b", "Predicted against measured"),
            $" ({subject}); one dot per {(grouped ? "group of test patients" : "test patient")}. On the dotted "
                + $"line, the prediction equals the measurement.{ofCorrelation}");
    }
}
