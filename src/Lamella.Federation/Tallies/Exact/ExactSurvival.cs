namespace Lamella.Federation;

/// <summary>
/// Tallies the primary model's life tables. Each risk group counts who leaves follow-up in each range of time, joins the ranges up to the
/// smallest cell, and only then counts the events among them.
/// </summary>
internal sealed class ExactSurvival(SurvivalTask task, ExactBins bins, RiskGroups groups) : IOutcomeCells
{
    private const string LeavingName = "life-leaving", EventsName = "life-events", OrderName = "life-order";
    private const string PredictedName = "life-predicted";

    private readonly int width = bins.TimeRanges.Cells;

    public int EventsRound => ExactTallies.PrimaryRound + 1;

    private int Cells => groups.Count * width;

    public IEnumerable<Tally> Declare()
    {
        yield return Tally.OfExactOutcomes(LeavingName, EventsRound - 1, Cells, "1 at the risk group and the range of time", CountLeaving);
        yield return Tally.OfExactOutcomes(EventsName, EventsRound, Cells, "the outcome, at the risk group and interval", CountEvents);

        // With less noise than a count, the order would show the outcomes in a part of an interval.
        var order = Tally.OfCounts(OrderName, EventsRound + 1, Cells, "how early in that interval follow-up ends, by outcome", SumOrder);
        yield return order with { Use = TallyUse.Primary };

        // A model that was trained by a partial likelihood only ranks patients.
        if (task.TypicalTime is null)
            yield break;

        var predicted = Tally.OfSums(PredictedName, EventsRound, groups.Count, "the predicted survival, at the risk group", SumPredicted);
        yield return predicted with { Use = TallyUse.Primary, Noise = Tally.SlightNoise };
    }

    /// <summary>Reads the scores at which further risk groups begin: the counted borders nearest to equal shares.</summary>
    public ImmutableArray<double> ReadCuts(TallyTotals totals)
    {
        var ranges = bins.ScoreRanges[0].Read(totals);
        var counts = ranges.Counts;
        var cuts = Enumerable.Range(1, groups.Count - 1).Select(group => FindNearest((double)group * counts.Patients / groups.Count));
        var borders = counts.Join(cuts, bins.SmallestCell, wanted: int.MaxValue);
        return [.. borders[1..^1].Select(border => ranges.Proposed.Edges[border - 1])];

        int FindNearest(double below) => Enumerable.Range(0, counts.Ranges).MinBy(border => Math.Abs(counts.CountBelow(border) - below));
    }

    /// <summary>Reads the table of each risk group, from the lowest risk. Equal scores can leave the last groups empty.</summary>
    public List<StepTable> Read(TallyTotals totals)
    {
        var plan = Plan(totals);
        var tables = new List<StepTable>();
        foreach (var (group, leaving) in plan.Leaving.Index())
        {
            var events = totals[EventsName].Slice(group * width, width);
            var order = totals[OrderName].Slice(group * width, width);
            tables.Add(new StepTable(plan.Times, leaving, plan.Borders[group], events, order, totals.CountNoise));
        }

        return tables;
    }

    /// <summary>Reads the time of the calibration, and each group's mean predicted survival; null if there is no such time.</summary>
    public (double Time, double[] Survival)? ReadPredicted(TallyTotals totals)
    {
        var plan = Plan(totals);
        if (task.TypicalTime is null || plan.CommonTime is not { } time)
            return null;
        return (time, [.. plan.Leaving.Zip(totals[PredictedName], (group, sum) => Math.Clamp(sum / group.Patients, 0, 1))]);
    }

    /// <summary>Reads the median follow-up from the exact tables; null without them, or if it lies beyond their end.</summary>
    public double? ReadFollowUp(TallyTotals totals)
    {
        if (!ExactTallies.IsOfPrimary(totals))
            return null;

        var tables = Read(totals);
        var starts = Plan(totals).Times.Edges.Insert(0, 0);
        var ranges = new List<(double Censored, double Events)>();
        for (var range = 0; range < starts.Length; range++)
        {
            var ofGroups = tables.ConvertAll(table => table.EstimateLeaving(range));
            ranges.Add((ofGroups.Sum(group => group.Censored), ofGroups.Sum(group => group.Events)));
        }

        if (MedianFollowUp.FindMedian(ranges) is not { } place)
            return null;

        var found = (int)Math.Ceiling(place) - 1;
        return double.Lerp(starts[found], starts[found + 1], place - found);
    }

    public int?[] AssignMixedCells(TalliedPatients patients, TallyTotals totals)
    {
        var plan = Plan(totals);
        return [.. Locate(patients, totals, plan).Select(place => IsMixed(place, totals) ? place.Cell : (int?)null)];
    }

    private static bool IsMixed(Place place, TallyTotals totals)
    {
        var events = totals[EventsName][place.Cell];
        return events > 0 && events < place.Patients;
    }

    private Intervals Plan(TallyTotals totals)
    {
        var times = bins.TimeRanges.Read(totals).Proposed;
        var rows = totals[LeavingName].Chunk(width).Select(row => new RangeCounts(row.Take(times.Count)));
        var leaving = rows.TakeWhile(group => group.Patients > 0).ToList();

        // The calibration needs one time at which every group has an estimate: the middle one of the protocol, or the nearest other.
        var middle = groups.Times[groups.Times.Length / 2];
        var candidates = times.Edges.OrderByDescending(groups.Times.Contains).ThenBy(time => Math.Abs(time - middle));
        var common = candidates.Where(time => leaving.TrueForAll(group => CanEnd(group, times.BorderAt(time)))).Take(1).ToList();

        // Later times come first, so that a curve reaches as far as it can.
        var preferred = common.Concat(groups.Times.Reverse()).Select(times.BorderAt).ToList();
        var borders = leaving.ConvertAll(group => group.Join(preferred, bins.SmallestCell, wanted: bins.SmallestCell));
        return new Intervals(times, leaving, borders, common.Count > 0 ? common[0] : null);
    }

    private bool CanEnd(RangeCounts group, int border)
    {
        var before = group.CountBelow(border);
        return (before == 0 || before >= bins.SmallestCell) && group.Patients - before >= bins.SmallestCell;
    }

    private IEnumerable<Place> Locate(TalliedPatients patients, TallyTotals totals, Intervals plan)
    {
        foreach (var (row, group) in groups.AssignGroups(patients, totals).Index())
        {
            var time = patients.Scored.Time[row];
            var leaving = plan.Leaving[group];
            var borders = plan.Borders[group];
            var range = plan.Times.RangeOf(time);
            var interval = RangeCounts.FindJoined(borders, range);
            var size = leaving.CountBetween(borders[interval], borders[interval + 1]);

            var earlierInRange = leaving.CountBetween(range, range + 1) * (plan.Times.OffsetOf(time) + 1) / 2;
            var earlier = leaving.CountBetween(borders[interval], range) + earlierInRange;
            yield return new Place((group * width) + interval, size, earlier / size, patients.HasEvent(row, output: 0));
        }
    }

    private double[] CountLeaving(TalliedPatients patients, TallyTotals earlier)
    {
        var ranges = bins.TimeRanges.Assign(patients.Scored, earlier);
        return Tally.Count(groups.AssignGroups(patients, earlier).Zip(ranges, (group, range) => (group * width) + range), Cells);
    }

    private double[] CountEvents(TalliedPatients patients, TallyTotals earlier) =>
        Tally.Count(Locate(patients, earlier, Plan(earlier)).Where(place => place.IsEvent).Select(place => place.Cell), Cells);

    private double[] SumOrder(TalliedPatients patients, TallyTotals earlier)
    {
        var sums = new double[Cells];
        foreach (var place in Locate(patients, earlier, Plan(earlier)))
        {
            var events = earlier[EventsName][place.Cell];
            sums[place.Cell] += StepTable.GetOrderShare(place.Rank, place.IsEvent, events, censored: place.Patients - events);
        }

        return sums;
    }

    private double[] SumPredicted(TalliedPatients patients, TallyTotals earlier)
    {
        var time = Plan(earlier).CommonTime ?? 0;
        var sums = new double[groups.Count];
        foreach (var (group, score) in groups.AssignGroups(patients, earlier).Zip(patients.Scored.Scores))
            sums[group] += RiskGroups.PredictSurvival(task, score, time);
        return sums;
    }

    /// <param name="Leaving">For each risk group, the patients whose follow-up ends in each range.</param>
    /// <param name="Borders">For each risk group, the borders of its intervals.</param>
    private sealed record Intervals(ProposedRanges Times, List<RangeCounts> Leaving, List<ImmutableArray<int>> Borders, double? CommonTime);

    /// <param name="Patients">All who leave in the same cell.</param>
    /// <param name="Rank">The share of them who leave earlier.</param>
    private sealed record Place(int Cell, int Patients, double Rank, bool IsEvent);
}
