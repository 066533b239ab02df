namespace Lamella.Federation;

/// <summary>
/// Tallies predictions by range of score, in ranges that reach the smallest cell. Of two classes, the primary model also gets the exact
/// events. Thresholds are borders of the same ranges, so no sliver lies between a curve and a two-by-two table.
/// </summary>
internal sealed class JoinedRanges(StudyProtocol model, ExactBins bins) : IOutcomeCells
{
    private const string PredictedName = "range-predicted", MeasuredName = "range-measured", EventsName = "range-events";

    /// <summary>Ranges that are closed at this size end with about ten patients.</summary>
    private const int WantedPatients = 6;

    private const int MaxRanges = 20;

    /// <summary>Each threshold can add a smaller range.</summary>
    private const int Cells = MaxRanges + AnalysesSpec.MaxThresholds;

    public int EventsRound => ExactTallies.PrimaryRound;

    public IEnumerable<Tally> Declare()
    {
        const int Round = ExactBins.TableRound;
        yield return new Tally(PredictedName, Round, model.Task.Outputs * Cells, Tally.SlightNoise,
            "the prediction, at the range of the score", SumPredictions);
        if (model.Task is RegressionTask)
            yield return Tally.OfSums(MeasuredName, Round, Cells, "the scaled outcome, at that range", SumOutcomes);
        else if (model.Task is BinaryTask)
            yield return Tally.OfExactOutcomes(EventsName, EventsRound, Cells, "the outcome, at the range of the score", SumOutcomes);
    }

    public bool HasExactEvents(TallyTotals totals) => model.Task is BinaryTask && ExactTallies.IsOfPrimary(totals);

    /// <summary>Reads the ranges of an output, from the lowest score.</summary>
    public List<ScoreRange> Read(TallyTotals totals, int output)
    {
        var counted = bins.ScoreRanges[output].Read(totals);
        var borders = Join(counted);
        var sizes = borders.Zip(borders.Skip(1), (start, end) => (double)counted.Counts.CountBetween(start, end)).ToList();
        var outcomes = ReadOutcomes(totals, output, sizes);
        var ranges = new List<ScoreRange>();
        foreach (var (range, size) in sizes.Index())
        {
            var start = range == 0 ? double.NegativeInfinity : counted.Proposed.Edges[borders[range] - 1];
            ranges.Add(new ScoreRange(start, (int)size, totals[PredictedName][(output * Cells) + range], outcomes[range]));
        }

        return ranges;
    }

    /// <summary>Counts the ranges below each threshold; null for a threshold that would set a few patients apart.</summary>
    public List<int?> CountBelowThresholds(TallyTotals totals)
    {
        var counted = bins.ScoreRanges[0].Read(totals);
        var borders = Join(counted);
        return [.. bins.Thresholds.Select(threshold => counted.Counts.FindEqual(borders, counted.Proposed.BorderAt(threshold)))];
    }

    public int?[] AssignMixedCells(TalliedPatients patients, TallyTotals totals)
    {
        var isMixed = Read(totals, output: 0).ConvertAll(range => range.Outcomes > 0 && range.Outcomes < range.Patients);
        return Array.ConvertAll(Assign(patients, totals, output: 0), range => isMixed[range] ? range : (int?)null);
    }

    private double[] ReadOutcomes(TallyTotals totals, int output, List<double> sizes)
    {
        if (model.Task is RegressionTask)
            return [.. totals[MeasuredName]];
        if (HasExactEvents(totals))
            return [.. totals[EventsName]];

        var auc = new OverallConcordance(bins).ReadOutput(totals, output);
        return FittedEvents.ToArea(bins.EstimateEvents(totals, output, sizes), sizes, auc);
    }

    private ImmutableArray<int> Join(CountedRanges counted)
    {
        var wanted = Math.Max(WantedPatients, (int)Math.Ceiling((double)counted.Counts.Patients / MaxRanges));
        return counted.Counts.Join(bins.Thresholds.Select(counted.Proposed.BorderAt), bins.SmallestCell, wanted);
    }

    private int[] Assign(TalliedPatients patients, TallyTotals totals, int output)
    {
        var narrow = bins.ScoreRanges[output];
        var borders = Join(narrow.Read(totals));
        return Array.ConvertAll(narrow.Assign(patients.Scored, totals), range => RangeCounts.FindJoined(borders, range));
    }

    private double[] SumPredictions(TalliedPatients patients, TallyTotals earlier)
    {
        var sums = new List<double>();
        for (var output = 0; output < model.Task.Outputs; output++)
            sums.AddRange(Sum(patients.Scored.GetScores(output), Assign(patients, earlier, output)));
        return [.. sums];
    }

    private double[] SumOutcomes(TalliedPatients patients, TallyTotals earlier) =>
        Sum(patients.Scored.Outcome, Assign(patients, earlier, output: 0));

    private double[] Sum(float[] values, int[] ranges)
    {
        var sums = new double[Cells];
        foreach (var (value, range) in values.Zip(ranges))
            sums[range] += model.Task is RegressionTask ? bins.Scores.Scale(value) : value;
        return sums;
    }
}

/// <summary>The patients in a range of score.</summary>
/// <param name="Start">Its lowest logit or scaled prediction.</param>
/// <param name="Predictions">The sum of their probabilities or scaled predictions.</param>
/// <param name="Outcomes">Those with the class, or the sum of their scaled outcomes.</param>
internal sealed record ScoreRange(double Start, int Patients, double Predictions, double Outcomes);
