namespace Lamella.Evidence;

/// <summary>Reads the noisy counts by outcome and bin of the score. Counts stay as they are, and only results are clipped.</summary>
internal sealed class NoisyBins(GroupEstimates group)
{
    /// <summary>With fewer patients, a table had fewer bins.</summary>
    private const int MinForAllBins = 300;

    private readonly TallyTotals totals = group.Totals;
    private readonly TaskSpec task = group.Model.Task;

    private bool IsSurvival => task is SurvivalTask;

    private int Times => IsSurvival ? 5 : 1;

    private int MaxBins => IsSurvival ? 6 : 10;

    private int Bins => ScoreBins.CountPatients(totals) >= MinForAllBins ? MaxBins : IsSurvival ? 4 : 5;

    public PairTable Read(int output) =>
        new([.. totals["bins"].AsSpan(output * Times * 2 * MaxBins, Times * 2 * Bins)], Times, Bins);

    /// <summary>Noise must not lift a small class over the limit, so the limit rises by the standard deviation of its size.</summary>
    public double GetSmallestClass(double countNoise) =>
        Math.Max(2, group.Model.Reporting.MinimumCell) + (countNoise * Math.Sqrt(Times * Bins));

    /// <summary>Shifts the cells of each outcome equally, so that they add up to the group's outcomes, which have less noise.</summary>
    public PairTable ShiftToOutcomes(PairTable table, int output)
    {
        if (group.Outcomes is not { } outcomes)
            return table;

        var events = outcomes[task.Outputs > 1 ? output : 1];
        var eventShift = (events - table.Count(isEvent: true)) / (Times * Bins);
        var otherShift = (group.Patients - events - table.Count(isEvent: false)) / (Times * Bins);
        var shifted = table.Cells.Select(cell => cell.Count + (cell.Middle.IsEvent ? eventShift : otherShift));
        return new PairTable([.. shifted], Times, Bins).WithTies(table.Ties);
    }

    public OutcomeTable Tabulate(int output)
    {
        var table = ShiftToOutcomes(Read(output), output);
        var scale = group.Plan.Bins.GetRankScale(totals, output, Bins);
        double GetBorder(int bin) => ScoreBins.ToProbability(scale.ValueAt(bin));
        var ranges = new List<OutcomeRange>();
        for (var bin = 0; bin < Bins; bin++)
        {
            var outcomes = task is RegressionTask ? totals["predicted"][MaxBins + bin] : table[0, isEvent: true, bin];
            var patients = table[0, isEvent: true, bin] + table[0, isEvent: false, bin];
            ranges.Add(new OutcomeRange(patients, outcomes, totals["predicted"][(output * MaxBins) + bin])
            {
                Start = bin == 0 ? 0 : GetBorder(bin),
                End = bin == Bins - 1 ? 1 : GetBorder(bin + 1),
                Noise = totals.CountNoise,
            });
        }

        var groups = new List<OutcomeRange>();
        foreach (var (start, end) in JoinBins(ranges))
        {
            // Noise must not move the mean probability beyond the group's borders.
            var joined = OutcomeRange.Join(ranges[start..end]);
            var mean = task is RegressionTask ? joined.MeanPrediction : Math.Clamp(joined.MeanPrediction, GetBorder(start), GetBorder(end));
            if (joined.Patients >= Tally.MinGroup)
                groups.Add(joined with { Predictions = mean * joined.Patients });
        }

        return new OutcomeTable(ranges, groups) { VarianceFactor = group.VarianceFactor };
    }

    /// <summary>Joins neighbouring bins until each group has about a fifth of the patients, and enough to be shown.</summary>
    private static IEnumerable<(int Start, int End)> JoinBins(List<OutcomeRange> bins)
    {
        var needed = Math.Max(Tally.MinGroup, OutcomeRange.Join(bins).Patients / OutcomeTable.MaxGroups);
        var start = 0;
        for (var end = 1; end < bins.Count; end++)
        {
            if (OutcomeRange.Join(bins[start..end]).Patients < needed || OutcomeRange.Join(bins[end..]).Patients < needed)
                continue;
            yield return (start, end);
            start = end;
        }

        yield return (start, bins.Count);
    }
}
