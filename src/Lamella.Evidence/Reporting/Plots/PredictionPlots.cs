using MathNet.Numerics.Statistics;

namespace Lamella.Evidence;

/// <summary>Draws the figures that compare predictions with outcomes. Of several curves, the first lies on top.</summary>
internal static class PredictionPlots
{
    private static readonly Interval Shares = new(0, 1);

    /// <param name="caption">What follows the figure's name.</param>
    public static XElement DrawRoc(string id, List<PlotCurve> curves, string caption)
    {
        var frame = PlotFrame.Of(Shares, Shares, "1 \u2212 specificity (false alarms)", "Sensitivity (found)");
        var lines = Enumerable.Reverse(curves).Select(curve => frame.DrawLine(curve.Points, curve.Kind));
        var plot = frame.Draw(id, "ROC curves", string.Join("; ", curves.Select(curve => curve.Name)), frame.DrawDiagonal(), lines);
        return Figure(plot, El("b", curves.Count > 1 ? "ROC curves" : "ROC curve"), $"{caption} Dotted: chance.", BuildLegend(curves));
    }

    public static XElement DrawCalibration(string id, ImmutableArray<CalibrationGroup> groups, string predictedTitle, string observedTitle)
    {
        var frame = PlotFrame.Of(Shares, Shares, predictedTitle, observedTitle);
        var means = groups.Select(group => new PlotPoint(group.Predicted, group.Observed)).ToList();
        var intervals = groups.Select(group =>
            Svg.Line(frame.X[group.Predicted], frame.Y[group.Low], frame.X[group.Predicted], frame.Y[group.High], "interval federated"));
        var description = string.Join("; ", means.Select(mean => $"predicted {mean.X:0.00}, observed {mean.Y:0.00}"));
        XElement[] shapes = [frame.DrawDiagonal(), .. intervals, frame.DrawLine(means, "thin federated"), .. frame.DrawMarks(means)];
        return frame.Draw(id, "Calibration", description, shapes);
    }

    /// <param name="positives">The share of positive patients.</param>
    public static XElement DrawNetBenefit(string id, List<PlotCurve> curves, double positives)
    {
        const string Meaning = ": patients treated rightly minus those treated without need, the latter weighted by the odds of the "
            + "threshold, as a share of all patients (Vickers and Elkin 2006). A model is useful at thresholds where it is above both "
            + "treating all (dashed) and treating none (0).";
        var treatingAll = OutcomeTable.Thresholds.Select(t => new PlotPoint(t, RateTables.GetNetBenefit(positives, 1 - positives, 1, t)));
        List<PlotCurve> all = [new("all", "all", [.. treatingAll]), .. Enumerable.Reverse(curves)];
        var greatest = Math.Max(0.01, all.SelectMany(curve => curve.Points).Max(point => point.Y));
        var benefits = new Interval(-greatest / 4, greatest * 1.05);
        var frame = PlotFrame.Of(Shares, benefits, "Probability from which a patient is treated", "Net benefit", height: 270);

        var zero = Svg.Line(frame.X[0], frame.Y[0], frame.X[1], frame.Y[0], "zero");
        var lines = all.SelectMany(curve => ListVisible(curve, benefits.Low).Select(part => frame.DrawLine(part, curve.Kind)));
        var plot = frame.Draw(id, "Decision curves", string.Join("; ", all.Select(DescribeMiddle)), zero, lines);
        return Figure(plot, El("b", curves.Count > 1 ? "Decision curves" : "Decision curve"), Meaning, BuildLegend(curves));
    }

    /// <param name="subject">What has predicted.</param>
    public static XElement DrawNumbers(string id, StudyProtocol protocol, PredictionCurves curves, string subject)
    {
        var words = new StudyWords(protocol);
        var unit = words.UnitOf(protocol.Task.OutcomeVariables[0]);
        var outcome = unit.Length > 0 ? $"{words.Outcome} ({unit})" : words.Outcome;
        var arePatients = curves.Patients is not null;
        var points = curves.Patients ?? curves.Means;
        var range = Axis.Around(points.SelectMany(point => new[] { point.X, point.Y }), from: 0, to: 1);
        var frame = PlotFrame.Of(new(range.Low, range.High), new(range.Low, range.High), $"Predicted {outcome}", $"Measured {outcome}");

        // Means of groups correlate far better than patients do.
        var correlation = arePatients ? Correlation.Pearson(points.Select(p => p.X), points.Select(p => p.Y)) : double.NaN;
        var ofCorrelation = double.IsFinite(correlation) ? $" Pearson\u2019s correlation is {ReportFormat.Value(correlation)}." : "";
        var description = $"{points.Length} {(arePatients ? "test patients" : "groups of patients")}.";
        return Figure(
            frame.Draw(id, "Predicted against measured values", description, frame.DrawDiagonal(), frame.DrawMarks(points, arePatients)),
            El("b", "Predicted against measured"),
            $" ({subject}); one dot per {(arePatients ? "test patient" : "group of test patients")}. On the dotted line, the prediction "
                + $"equals the measurement.{ofCorrelation}");
    }

    private static XElement BuildLegend(List<PlotCurve> curves) =>
        El("ul", Class("legend"), curves.Select(curve => El("li", Class($"arm {curve.Kind}"), curve.Name)));

    private static string DescribeMiddle(PlotCurve curve)
    {
        var middle = curve.Points.MinBy(point => Math.Abs(point.X - 0.5));
        return $"{curve.Name} {ReportFormat.Value(middle.Y)} at {middle.X:0.##}";
    }

    /// <summary>Lists the parts of a curve that are inside the plot.</summary>
    private static IEnumerable<IEnumerable<PlotPoint>> ListVisible(PlotCurve curve, double floor) => curve.Points.Index()
        .Where(point => point.Item.Y >= floor)
        .Select((point, rank) => (point.Item, Gap: point.Index - rank))
        .GroupBy(point => point.Gap, point => point.Item);
}
