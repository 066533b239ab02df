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

    public (double Observed, double Predicted) ReadShares(int output)
    {
        var events = figures.Outcomes![figures.Plan.Bins.Tables > 1 ? output : 1];
        return ((double)events / figures.Patients, ScoreRange.Join(Read(output)).Predictions / figures.Patients);
    }

    public IEnumerable<PlotPoint> ReadDecisionCurve()
    {
        var ranges = Read(output: 0);
        var cuts = joined.Thresholds.Zip(joined.CountBelowThresholds(figures.Totals), (logit, border) => (logit, border)).ToList();
        var spans = new List<ProbabilityRange>();
        foreach (var (place, range) in ranges.Index())
        {
            // A threshold whose table is known can lie in the gap between two ranges, and then narrows one of them.
            var start = cuts.Where(cut => cut.border == place).Select(cut => cut.logit).Append(range.Start).Max();
            var next = place + 1 < ranges.Count ? ranges[place + 1].Start : double.PositiveInfinity;
            var end = cuts.Where(cut => cut.border == place + 1).Select(cut => cut.logit).Append(next).Min();
            spans.Add(new ProbabilityRange(BenefitCurve.ToProbability(start), BenefitCurve.ToProbability(end), range.Outcomes, range.Others,
                range.Predictions));
        }

        return BenefitCurve.Calculate(spans, figures.Patients);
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

    public IEnumerable<MeanGroup> ReadMeans() => ListGroups(output: 0)
        .Select(group => new MeanGroup(group.Predictions / group.Patients, group.Outcomes / group.Patients, group.Patients));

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
