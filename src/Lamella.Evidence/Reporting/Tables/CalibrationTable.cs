namespace Lamella.Evidence;

/// <summary>
/// Shows the calibration at each hospital and over hospitals (Snell et al. 2018): observed/expected is combined on the log scale, the
/// slope as it is.
/// </summary>
internal static class CalibrationTable
{
    public static XElement? Build(ReportView view)
    {
        var (ratios, slopes) = (new List<(double Value, double Variance)>(), new List<(double Value, double Variance)>());
        var rows = new List<object?[]>();
        foreach (var (name, calibration) in view.Calibrations)
        {
            double observed = calibration.Bins.Sum(b => b.Positives), patients = observed + calibration.Bins.Sum(b => b.Negatives);
            var expected = calibration.Expected;
            (double Value, double Variance)? ratio = observed == 0 || observed == patients || expected == 0 ? null
                : (Math.Log(observed / expected), (1 - (observed / patients)) / observed);
            (double Value, double Variance)? slope = calibration.Line is { } line
                ? (line.Slope, line.SlopeError * line.SlopeError) : null;
            rows.Add([name, $"{patients:#,0}", $"{observed:#,0}", $"{expected:#,0.0}", Shown(ratio, Math.Exp), Shown(slope, v => v)]);
            ratios.AddRange(ratio is { } r ? [r] : []);
            slopes.AddRange(slope is { } s ? [s] : []);
        }

        if (rows.Count < 2)
            return null;
        rows.Add([El("b", "Hospitals like these"), "", "", "", Combined(ratios, Math.Exp), Combined(slopes, v => v)]);
        return Table(
            $"Calibration of {PredictionSection.DescribeRun(view)} at each hospital, with 95 % intervals. Observed / expected: 1 is "
                + "perfect; above 1, the model expects too few positive patients. Slope: 1 is perfect. Last row: mean over hospitals like "
                + "these, by a random-effects model (Snell et al. 2018); with two or three hospitals its intervals are wide.",
            ["Hospital", "Test patients", "Positive", "Expected", "Observed / expected", "Slope"], rows);
    }

    private static string Shown((double Value, double Variance)? estimate, Func<double, double> scale) =>
        estimate is not var (value, variance) ? "\u2013"
            : Words(value, value - (Interval.Z95 * Math.Sqrt(variance)), value + (Interval.Z95 * Math.Sqrt(variance)), scale);

    private static string Combined(List<(double Value, double Variance)> hospitals, Func<double, double> scale) =>
        hospitals.Count < 2 ? "\u2013" : RandomEffects.Of(hospitals) is var (mean, low, high) ? Words(mean, low, high, scale) : "";

    private static string Words(double value, double low, double high, Func<double, double> scale)
    {
        string Number(double v) => ReportFormat.Value(scale(v))[..^1];
        return $"{Number(value)} ({Number(low)} to {Number(high)})";
    }
}
