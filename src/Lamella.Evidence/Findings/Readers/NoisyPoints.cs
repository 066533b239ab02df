namespace Lamella.Evidence;

/// <summary>Derives the points of curves from noisy bins. Counts stay as they are, and only results are clipped.</summary>
internal sealed class NoisyPoints(TalliedFigures figures) : ICurvePoints
{
    private readonly ScoreBins bins = figures.Plan.Bins;
    private readonly TallyTotals totals = figures.Totals;
    private readonly TalliedRates rates = new(figures);

    public ImmutableArray<PlotPoint> GetRoc(int output)
    {
        var table = ReadTable(output);
        List<PlotPoint> points = [new(0, 0)];
        for (var border = table.Bins - 1; border > 0; border--)
        {
            var above = new BinRange(table, border, table.Bins);
            var falsePositiveRate = above.Negatives / table.Count(isEvent: false);
            var sensitivity = above.Positives / table.Count(isEvent: true);

            // A negative count must not turn the curve back.
            var last = points[^1];
            points.Add(new PlotPoint(Math.Clamp(falsePositiveRate, last.X, 1), Math.Clamp(sensitivity, last.Y, 1)));
        }

        return [.. points, new(1, 1)];
    }

    public (double Observed, double Predicted) ReadShares(int output)
    {
        var all = ReadAll(output);
        return (all.Positives / all.Patients, all.Sum(bin => bins.ReadPredictionSum(totals, output, bin)) / figures.Patients);
    }

    public IEnumerable<PlotPoint> ReadDecisionCurve()
    {
        var all = ReadAll(output: 0);
        var ranges = new List<ProbabilityRange>();
        for (var bin = 0; bin < all.End; bin++)
        {
            var one = all with { Start = bin, End = bin + 1 };
            var start = bin == 0 ? 0 : GetProbability(output: 0, bin);
            var end = one.End == all.End ? 1 : GetProbability(output: 0, one.End);
            ranges.Add(new ProbabilityRange(start, end, one.Positives, one.Negatives, bins.ReadPredictionSum(totals, output: 0, bin)));
        }

        return BenefitCurve.Calculate(ranges, all.Patients);
    }

    public IEnumerable<CalibrationGroup> ReadCalibration(int output)
    {
        foreach (var group in JoinBins(ReadTable(output)))
        {
            var cells = group.End - group.Start;
            var observed = rates.GetProportion(new NoisyCount(group.Positives, cells), new NoisyCount(group.Negatives, cells));
            if (observed is null)
                continue;

            // Noise must not move the mean prediction beyond the group's borders.
            var mean = group.Sum(bin => bins.ReadPredictionSum(totals, output, bin)) / group.Patients;
            var lowest = GetProbability(output, group.Start);
            var highest = GetProbability(output, group.End);
            var predicted = Math.Clamp(mean, lowest, highest);
            var patients = (int)Math.Round(group.Patients);
            yield return new CalibrationGroup(predicted, observed.Mean, observed.Low!.Value, observed.High!.Value, patients);
        }
    }

    public IEnumerable<MeanGroup> ReadMeans()
    {
        foreach (var group in JoinBins(ReadTable(0)).Where(group => group.Patients >= Tally.MinGroup))
        {
            var predicted = group.Sum(bin => bins.ReadPredictionSum(totals, 0, bin)) / group.Patients;
            var measured = group.Sum(bin => bins.ReadOutcomeSum(totals, bin)) / group.Patients;
            yield return new MeanGroup(predicted, measured, group.Patients);
        }
    }

    /// <summary>Joins neighbouring bins until each group has about a fifth of the patients, and enough to be shown.</summary>
    private static IEnumerable<BinRange> JoinBins(PairTable table)
    {
        var minPatients = Math.Max(Tally.MinGroup, new BinRange(table, 0, table.Bins).Patients / ICurvePoints.MaxGroups);
        var start = 0;
        for (var end = 1; end < table.Bins; end++)
        {
            var group = new BinRange(table, start, end);
            var rest = new BinRange(table, end, table.Bins);
            if (group.Patients < minPatients || rest.Patients < minPatients)
                continue;

            yield return group;
            start = end;
        }

        yield return new BinRange(table, start, table.Bins);
    }

    private BinRange ReadAll(int output)
    {
        var table = ReadTable(output);
        return new BinRange(table, 0, table.Bins);
    }

    /// <summary>Reads a table whose rows add up to the patients with and without the class, where these are known.</summary>
    private PairTable ReadTable(int output)
    {
        var table = bins.ReadTable(totals, totals, output);
        if (figures.Outcomes is not { } outcomes)
            return table;
        var events = outcomes[bins.Tables > 1 ? output : 1];
        return table.ShiftTo(events, others: figures.Patients - events);
    }

    private double GetProbability(int output, int border) => BenefitCurve.ToProbability(bins.GetScale(totals, output).ValueAt(border));

    /// <summary>The bins from Start to just below End.</summary>
    private sealed record BinRange(PairTable Table, int Start, int End)
    {
        public double Positives => Sum(bin => Table[0, true, bin]);

        public double Negatives => Sum(bin => Table[0, false, bin]);

        public double Patients => Positives + Negatives;

        public double Sum(Func<int, double> ofBin) => Enumerable.Range(Start, End - Start).Sum(ofBin);
    }
}
