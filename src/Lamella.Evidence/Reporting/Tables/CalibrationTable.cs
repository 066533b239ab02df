namespace Lamella.Evidence;

/// <summary>
/// Shows the calibration at each hospital and over hospitals (Snell et al. 2018): observed/expected is combined on the log scale, the
/// slope as it is.
/// </summary>
internal static class CalibrationTable
{
    public static XElement? Build(ReportView view)
    {
        var ratios = new Column(Math.Exp);
        var slopes = new Column(slope => slope);
        var rows = new List<object?[]>();
        foreach (var (name, calibration) in view.Calibrations)
        {
            double observed = calibration.Bins.Sum(bin => bin.Positives);
            var patients = observed + calibration.Bins.Sum(bin => bin.Negatives);
            var expected = calibration.Expected;

            // The observed count is binomial, so by the delta method Var(log(O / E)) = (1 - O / n) / O.
            var hasRatio = observed != 0 && observed != patients && expected != 0;
            var ratio = hasRatio ? ratios.Add(Math.Log(observed / expected), (1 - (observed / patients)) / observed) : ReportFormat.Dash;
            var slope = calibration.Line is { } line ? slopes.Add(line.Slope, line.SlopeError * line.SlopeError) : ReportFormat.Dash;
            rows.Add([name, $"{patients:#,0}", $"{observed:#,0}", $"{expected:#,0.0}", ratio, slope]);
        }

        if (rows.Count < 2)
            return null;

        rows.Add([El("b", "Hospitals like these"), "", "", "", ratios.Combine(), slopes.Combine()]);
        return Table(
            $"Calibration of {PredictionSection.DescribeRun(view)} at each hospital, with 95 % intervals. Observed / expected: 1 is "
                + "perfect; above 1, the model expects too few positive patients. Slope: 1 is perfect. Last row: mean over hospitals like "
                + "these, by a random-effects model (Snell et al. 2018); with two or three hospitals its intervals are wide.",
            ["Hospital", "Test patients", "Positive", "Expected", "Observed / expected", "Slope"],
            rows);
    }

    /// <param name="unscale">Turns an estimate into the number that is shown.</param>
    private sealed class Column(Func<double, double> unscale)
    {
        private readonly List<(double Value, double Variance)> hospitals = [];

        /// <summary>Adds a hospital, and returns its cell with Wald's interval.</summary>
        public string Add(double value, double variance)
        {
            hospitals.Add((value, variance));
            var margin = Interval.Z95 * Math.Sqrt(variance);
            return Show(value, value - margin, value + margin);
        }

        public string Combine()
        {
            if (hospitals.Count < 2)
                return ReportFormat.Dash;

            var combined = RandomEffects.Of(hospitals);
            return Show(combined.Mean, combined.Low, combined.High);
        }

        private string Show(double value, double low, double high) => $"{Show(value)} ({Show(low)} to {Show(high)})";

        private string Show(double value) => ReportFormat.Value(unscale(value))[..^1];
    }
}
