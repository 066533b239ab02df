namespace Lamella.Evidence;

/// <summary>Tabulates a group's outcomes in its exactly counted ranges of score. Only the primary model's outcomes are exact too.</summary>
internal sealed class ExactCurves(GroupEstimates group)
{
    /// <summary>A share or a mean of fewer patients shows little but chance.</summary>
    private const int MinPointPatients = 10;

    private readonly TallyTotals totals = group.Totals;
    private readonly ExactTallies exact = group.Plan.Exact!;
    private readonly bool isPrimary = ExactTallies.IsOfPrimary(group.Totals);

    public PredictionCurves Read()
    {
        var curves = new PredictionCurves(isPrimary ? 0 : totals.CountNoise);
        if (!new SummedFits(group).HasEnoughForCurves)
            return curves with { Absence = CurveDrawing.TooFew };

        curves = new SummedCurves(group, Tabulate).Read(curves, countNoise: 0);
        if (group.Model.Task is RegressionTask or SurvivalTask)
            return curves;

        var rates = new RateTables(group, curves.CountNoise);
        curves = curves with { IsSmoothed = !exact.Ranges!.HasExactEvents(totals) };
        if (!isPrimary)
            return rates.AddTallied(curves);
        if (exact.Confusion is { } confusion)
            return rates.AddClasses(curves, confusion.Read(totals));
        return rates.AddThresholds(curves, exact.Ranges.CountBelowThresholds(totals).Select(CountCalls));
    }

    private OutcomeTable Tabulate(int output)
    {
        var ranges = ReadRanges(output);
        var fewest = isPrimary ? MinPointPatients : Tally.MinGroup;
        var wanted = Math.Max(fewest, group.Patients / OutcomeTable.MaxGroups);
        var borders = new RangeCounts(ranges.Select(range => range.Patients)).Join(preferred: [], fewest, wanted);

        // A smoothed number of events errs by about as much as one noisy count.
        var noise = exact.Ranges!.HasExactEvents(totals) ? 0 : totals.CountNoise;
        var groups = borders.Zip(borders.Skip(1), (start, end) => OutcomeRange.Join(ranges[start..end]) with { Noise = noise });
        return new OutcomeTable(ranges, [.. groups]) { VarianceFactor = group.VarianceFactor };
    }

    private List<OutcomeRange> ReadRanges(int output)
    {
        var counted = exact.Ranges!.Read(totals, output);
        var cuts = exact.Bins.Thresholds.Zip(exact.Ranges.CountBelowThresholds(totals), (logit, border) => (logit, border)).ToList();
        var ranges = new List<OutcomeRange>();
        foreach (var (place, range) in counted.Index())
        {
            // A threshold whose table is known can lie in the gap between two ranges, and then narrows one of them.
            var start = cuts.Where(cut => cut.border == place).Select(cut => cut.logit).Append(range.Start).Max();
            var next = place + 1 < counted.Count ? counted[place + 1].Start : double.PositiveInfinity;
            var end = cuts.Where(cut => cut.border == place + 1).Select(cut => cut.logit).Append(next).Min();
            ranges.Add(new OutcomeRange(range.Patients, range.Outcomes, range.Predictions)
            {
                Start = ScoreBins.ToProbability(start),
                End = ScoreBins.ToProbability(end),
            });
        }

        return ranges;
    }

    /// <param name="rangesBelow">Null for a threshold that would set a few patients apart.</param>
    private Calls? CountCalls(int? rangesBelow)
    {
        if (rangesBelow is not { } border)
            return null;

        var ranges = ReadRanges(output: 0);
        var below = OutcomeRange.Join(ranges[..border]);
        var above = OutcomeRange.Join(ranges[border..]);
        return new Calls(below.Others, FalsePositives: above.Others, FalseNegatives: below.Outcomes, TruePositives: above.Outcomes);
    }
}
