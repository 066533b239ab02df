namespace Lamella.Evidence;

/// <summary>Derives the points of curves from exactly counted ranges of score.</summary>
internal sealed class ExactPoints(TalliedFigures figures) : ICurvePoints
{
    /// <summary>A share or a mean of fewer patients shows little but chance.</summary>
    private const int MinPointPatients = 10;

    private readonly JoinedRanges joined = figures.Plan.Exact!.Ranges!;

    public ImmutableArray<PlotPoint> GetRoc(int output)
    {
        var ranges = Read(output);
        var all = ScoreRange.Join(ranges);
        var points = new List<PlotPoint>();
        for (var border = ranges.Count; border >= 0; border--)
        {
            var above = ScoreRange.Join(ranges[border..]);
            points.Add(new PlotPoint(above.Others / all.Others, above.Outcomes / all.Outcomes));
        }

        return [.. points];
    }

    public (double Observed, double Predicted) ReadShares() =>
        ((double)figures.Outcomes![1] / figures.Patients, ScoreRange.Join(Read(output: 0)).Predictions / figures.Patients);

    /// <summary>The curve begins at the threshold 0, where everybody is treated.</summary>
    public IEnumerable<PlotPoint> ReadDecisionCurve()
    {
        var ranges = Read(output: 0);
        var points = new List<PlotPoint>();
        for (var border = 0; border < ranges.Count; border++)
            points.Add(GetBenefit(ranges[border].Start, border));
        foreach (var (threshold, border) in joined.Thresholds.Zip(joined.CountBelowThresholds(figures.Totals)))
        {
            if (border is not null)
                points.Add(GetBenefit(threshold, border.Value));
        }

        return points.Distinct().OrderBy(point => point.X);

        PlotPoint GetBenefit(double logit, int border)
        {
            var threshold = 1 / (1 + Math.Exp(-logit));
            var treated = ScoreRange.Join(ranges[border..]);
            return new PlotPoint(threshold, TalliedRates.GetNetBenefit(treated.Outcomes, treated.Others, figures.Patients, threshold));
        }
    }

    public IEnumerable<CalibrationGroup> ReadCalibration(int output)
    {
        // A smoothed number of events errs by about as much as one noisy count.
        var noisyCells = joined.HasExactEvents(figures.Totals) ? 0 : 1;
        var rates = new TalliedRates(figures);
        foreach (var group in ListGroups(output))
        {
            if (rates.GetProportion(new NoisyCount(group.Outcomes, noisyCells), new NoisyCount(group.Others, noisyCells)) is not { } share)
                continue;

            var predicted = Math.Clamp(group.Predictions / group.Patients, 0, 1);
            yield return new CalibrationGroup(predicted, share.Mean, share.Low!.Value, share.High!.Value, group.Patients);
        }
    }

    public IEnumerable<PlotPoint> ReadMeans() =>
        ListGroups(output: 0).Select(group => new PlotPoint(group.Predictions / group.Patients, group.Outcomes / group.Patients));

    private List<ScoreRange> Read(int output) => joined.Read(figures.Totals, output);

    private IEnumerable<ScoreRange> ListGroups(int output)
    {
        var ranges = Read(output);
        var fewest = figures.Totals.HasExactOutcomes ? MinPointPatients : Tally.MinGroup;
        var wanted = Math.Max(fewest, figures.Patients / ICurvePoints.MaxGroups);
        var borders = new RangeCounts(ranges.Select(range => (double)range.Patients)).Join(preferred: [], fewest, wanted);
        return borders.Zip(borders.Skip(1), (start, end) => ScoreRange.Join(ranges[start..end]));
    }
}
