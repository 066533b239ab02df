namespace Lamella.Evidence;

/// <summary>Derives curves from the counts of a tally. Counts stay as they are, and only results are clipped.</summary>
internal sealed class TalliedCurves(TalliedFigures figures)
{
    /// <summary>Groups that are closed when they reach a seventh of the patients end with about a fifth.</summary>
    private const int MaxGroups = 7;

    private readonly ScoreBins bins = figures.Plan.Bins;
    private readonly TallyTotals totals = figures.Totals;
    private readonly TalliedRates rates = new(figures);

    /// <summary>Gets the findings without any curve.</summary>
    public PredictionCurves Empty { get; } = new(figures.Totals.CountNoise, IsWithinHospitals: !figures.IsMasked);

    public PredictionCurves Read(StudyProtocol model)
    {
        var empty = Empty;
        if (!figures.HasEnoughForCurves())
            return empty with { Absence = "Withheld: too few patients of an outcome were tested." };

        if (figures.Plan.HasBrierScore)
        {
            var brier = WithInterval(BrierScore.Read(totals, figures.Patients))!;
            empty = empty with { BrierScore = brier with { Low = Math.Max(0, brier.Low!.Value) } };
        }

        return model.Task switch
        {
            BinaryTask task => ReadTwoClasses(model, task, empty),
            MulticlassTask task => empty with
            {
                Classes = [.. task.Classes.Select(ReadClass)],
                Rates = [.. rates.ReadClasses(task.Classes)],
                Confusion = rates.ReadConfusion(task.Classes.Length),
            },
            RegressionTask => ReadNumber(TallyPlan.ScaleOf(model), empty),
            SurvivalTask => empty,
            _ => throw new ArgumentOutOfRangeException(nameof(model)),
        };
    }

    /// <summary>Gets the ROC curve of an output, with a point at each border between two bins.</summary>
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

    /// <summary>Joins neighbouring bins until each group has about a fifth of the patients, and enough to be shown.</summary>
    private static IEnumerable<BinRange> JoinBins(PairTable table)
    {
        var minPatients = Math.Max(Tally.MinGroup, new BinRange(table, 0, table.Bins).Patients / MaxGroups);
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

    private PredictionCurves ReadTwoClasses(StudyProtocol model, BinaryTask task, PredictionCurves empty)
    {
        var tables = empty with { Rates = [.. rates.ReadThresholds(model.Analyses!.Thresholds ?? [])] };

        // A decision curve needs borders that are the same probabilities at all hospitals.
        var curves = tables with { Classes = [ReadClass(task.PositiveName, output: 0)] };
        if (curves.IsWithinHospitals)
            return curves;

        var table = ReadTable(0);
        var all = new BinRange(table, 0, table.Bins);
        var predicted = all.Sum(bin => bins.ReadPredictionSum(totals, output: 0, bin));
        return curves with
        {
            Prevalence = all.Positives / all.Patients,
            MeanProbability = Math.Clamp(predicted / figures.Patients, 0, 1),
            CalibrationSlope = WithInterval(figures.Plan.Slope?.Read(totals)),
            NetBenefit = [.. ReadDecisionCurve(all)],
        };
    }

    private MeanInterval? WithInterval(Estimate? estimate)
    {
        if (estimate is null)
            return null;
        var interval = (estimate with { VarianceFactor = figures.VarianceFactor }).GetInterval();
        return new MeanInterval(estimate.Value, interval.Low, interval.High);
    }

    private PredictionCurves ReadNumber(Variable outcome, PredictionCurves empty)
    {
        ImmutableArray<PlotPoint> means = [.. ReadMeans(outcome)];
        return means.IsEmpty ? empty with { Absence = "Withheld: too few patients were tested." } : empty with { Means = means };
    }

    private ClassCurves ReadClass(string name, int output) => new(name, GetRoc(output), [.. ReadCalibration(output)]);

    private IEnumerable<PlotPoint> ReadDecisionCurve(BinRange all)
    {
        for (var border = 1; border < all.End; border++)
        {
            var threshold = GetProbability(output: 0, border);
            var treated = all with { Start = border };
            var benefit = TalliedRates.GetNetBenefit(treated.Positives, treated.Negatives, all.Patients, threshold);
            yield return new PlotPoint(threshold, benefit);
        }
    }

    /// <summary>Gets the observed share of positive patients, and their mean predicted probability, in each group.</summary>
    private IEnumerable<CalibrationGroup> ReadCalibration(int output)
    {
        foreach (var group in JoinBins(ReadTable(output)))
        {
            var cells = group.End - group.Start;
            var observed = rates.GetProportion(new NoisyCount(group.Positives, cells), new NoisyCount(group.Negatives, cells));
            if (observed is null)
                continue;

            // Noise must not move the mean prediction beyond the group's borders.
            var mean = group.Sum(bin => bins.ReadPredictionSum(totals, output, bin)) / group.Patients;
            var lowest = Empty.IsWithinHospitals ? 0 : GetProbability(output, group.Start);
            var highest = Empty.IsWithinHospitals ? 1 : GetProbability(output, group.End);
            var predicted = Math.Clamp(mean, lowest, highest);
            var patients = (int)Math.Round(group.Patients);
            yield return new CalibrationGroup(predicted, observed.Mean, observed.Low!.Value, observed.High!.Value, patients);
        }
    }

    private IEnumerable<PlotPoint> ReadMeans(Variable outcome)
    {
        double Unscale(double value) => outcome.Typical!.Value + (outcome.Spread!.Value * value);

        foreach (var group in JoinBins(ReadTable(0)).Where(group => group.Patients >= Tally.MinGroup))
        {
            var predicted = group.Sum(bin => bins.ReadPredictionSum(totals, 0, bin)) / group.Patients;
            var measured = group.Sum(bin => bins.ReadOutcomeSum(totals, bin)) / group.Patients;
            yield return new PlotPoint(Unscale(predicted), Unscale(measured));
        }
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

    private double GetProbability(int output, int border)
    {
        var logit = bins.GetScale(totals, output).ValueAt(border);
        return 1 / (1 + Math.Exp(-logit));
    }

    /// <summary>The bins from Start to just below End.</summary>
    private sealed record BinRange(PairTable Table, int Start, int End)
    {
        public double Positives => Sum(bin => Table[0, true, bin]);

        public double Negatives => Sum(bin => Table[0, false, bin]);

        public double Patients => Positives + Negatives;

        public double Sum(Func<int, double> ofBin) => Enumerable.Range(Start, End - Start).Sum(ofBin);
    }
}
