namespace Lamella.Evidence;

/// <summary>Reads the curves and the calibration of a held-out group from its <see cref="HeldOutDetails"/>.</summary>
internal sealed class PrivateCurves(StudyProtocol model, PrivateFigures figures, HeldOutDetails details)
{
    /// <summary>A range with fewer patients gets no point of calibration.</summary>
    private const double MinInRange = 10;

    /// <summary>A slope with a larger standard error says nothing.</summary>
    private const double MaxSlopeError = 0.75;

    private readonly TallyTotals totals = figures.Totals;
    private readonly double[] outcomes = PrivateTally.ReadOutcomes(figures.Totals);

    private double Patients => outcomes.Sum();

    private double RangeNoise => Math.Sqrt(model.Task.Outputs) * figures.GetNoise(PrivateRanges.TableName);

    public PredictionCurves Read()
    {
        var noise = details.Ranges is null ? figures.GetNoise(PrivateSurvival.TableName) : RangeNoise;
        var curves = new PredictionCurves(noise) { ObservedExpected = [.. Compare()] };
        if (!figures.HasEnoughForCurves())
            return curves with { Absence = $"There are no curves: {DescribeNeed(model.Task)}" };

        if (details.Ranges is not { } ranges)
            return curves;

        var tables = Enumerable.Range(0, model.Task.Outputs).Select(output => ranges.Read(totals, output)).ToList();
        var slopes = tables.Select(FitSlope).OfType<Estimate>().ToList();
        var slope = ClassCalibration.AverageSlopes(slopes, tables.Count);
        curves = curves with { CalibrationSlope = slope is null ? null : ToInterval(slope), IsSlopeOfGroups = true };
        if (model.Task is RegressionTask)
            return curves with { Means = [.. ListMeans(tables[0])] };

        var classes = NameClasses().Zip(tables, (name, table) => new ClassCurves(name, GetRoc(table), [.. ListCalibration(table)]));
        return curves with { Classes = [.. classes] };
    }

    /// <summary>Says what curves and the test of the slides need.</summary>
    public static string DescribeNeed(TaskSpec task)
    {
        var rarest = task switch
        {
            RegressionTask => "",
            SurvivalTask => $" with {HeldOutDetails.MinEvents} events",
            _ => $", {HeldOutDetails.MinEvents} of them in the rarest class",
        };
        return $"under differential privacy, that takes about {HeldOutDetails.MinPatients} held-out patients{rarest}.";
    }

    private static MeanInterval ToInterval(Estimate estimate)
    {
        var interval = estimate.GetInterval();
        return new MeanInterval(estimate.Value, interval.Low, interval.High);
    }

    /// <summary>Gives a share Wilson's interval, widened for the noise on it.</summary>
    private static MeanInterval Widen(double share, double patients, double noise)
    {
        var interval = Estimate.WidenShare(share, Interval.OfShare(share, patients), Math.Pow(Interval.Z95 * noise, 2));
        return new MeanInterval(share, interval.Low, interval.High);
    }

    private static ImmutableArray<PlotPoint> GetRoc(List<NoisyRange> table)
    {
        var without = Math.Max(1, table.Sum(range => range.Without));
        var with = Math.Max(1, table.Sum(range => range.With));
        List<PlotPoint> points = [new(0, 0)];
        for (var border = table.Count - 1; border > 0; border--)
        {
            // A negative count must not turn the curve back.
            var falsePositiveRate = Math.Clamp(table.Skip(border).Sum(range => range.Without) / without, points[^1].X, 1);
            var sensitivity = Math.Clamp(table.Skip(border).Sum(range => range.With) / with, points[^1].Y, 1);
            points.Add(new PlotPoint(falsePositiveRate, sensitivity));
        }

        return [.. points, new(1, 1)];
    }

    private ImmutableArray<string> NameClasses() => model.Task switch
    {
        BinaryTask task => [task.PositiveName],
        MulticlassTask task => task.Classes,
        _ => [""],
    };

    /// <summary>The interval is that of the difference, which has a sum of its own. The level has the noise of the outcomes.</summary>
    private IEnumerable<ObservedExpected> Compare()
    {
        var noise = details.ExcessUnit * figures.GetNoise(HeldOutDetails.ExcessName) / Patients;
        foreach (var (output, name) in NameClasses().Index())
        {
            var excess = details.ExcessUnit * totals[HeldOutDetails.ExcessName][output] / Patients;
            if (model.Task is RegressionTask)
            {
                yield return CompareNumbers(excess, noise);
                continue;
            }

            var observed = outcomes[model.Task is MulticlassTask ? output : 1] / Patients;

            var expected = Math.Clamp(observed - excess, 0, 1);
            var interval = model.Task is SurvivalTask ? WidenCount(observed, expected, noise) : Widen(observed, Patients, noise);
            yield return ObservedExpected.OfEvents(name, interval, expected);
        }
    }

    /// <summary>A model with noise errs from patient to patient, so its expected events vary too. Both count as Poisson's do.</summary>
    private MeanInterval WidenCount(double share, double expected, double noise)
    {
        var margin = Interval.Z95 * Math.Sqrt(((share + expected) / Patients) + (noise * noise));
        return new MeanInterval(share, Math.Max(0, share - margin), Math.Min(1, share + margin));
    }

    private ObservedExpected CompareNumbers(double excess, double noise)
    {
        var table = details.Ranges!.Read(totals, output: 0);
        var weights = table.ConvertAll(range => Math.Max(1, range.Patients));
        var predicted = table.Zip(weights, (range, weight) => weight * range.Predicted).Sum() / weights.Sum();

        // An error has a standard deviation of about one spread.
        var difference = new Estimate(HeldOutDetails.MaxError * excess, 1 / Patients, Math.Pow(HeldOutDetails.MaxError * noise, 2));
        var interval = difference.GetInterval();
        var observed = new MeanInterval(Unscale(predicted + difference.Value), Unscale(predicted + interval.Low),
            Unscale(predicted + interval.High));
        return new ObservedExpected(Name: "", observed, Unscale(predicted));
    }

    private double Unscale(double spreads) => TallyPlan.ScaleOf(model).Typical!.Value + (TallyPlan.ScaleOf(model).Spread!.Value * spreads);

    private IEnumerable<PlotPoint> ListMeans(List<NoisyRange> table)
    {
        foreach (var range in table.Where(range => range.Patients >= MinInRange))
        {
            var error = HeldOutDetails.MaxError * (range.With - range.Without) / range.Patients;
            yield return new PlotPoint(Unscale(range.Predicted), Unscale(range.Predicted + error));
        }
    }

    private IEnumerable<CalibrationGroup> ListCalibration(List<NoisyRange> table)
    {
        foreach (var range in table.Where(range => range.Patients >= MinInRange))
        {
            var share = Math.Clamp(range.With / range.Patients, 0, 1);
            var observed = Widen(share, range.Patients, RangeNoise * double.Hypot(share, 1 - share) / range.Patients);
            yield return new CalibrationGroup(range.Predicted, share, observed.Low!.Value, observed.High!.Value, (int)range.Patients);
        }
    }

    /// <summary>
    /// Regresses the outcomes on the ranges' predictions by Fisher scoring. Negative counts stay in the residuals, since raising them would
    /// flatten the slope. Null if the result says nothing.
    /// </summary>
    private Estimate? FitSlope(List<NoisyRange> table)
    {
        const int Steps = 12;
        const double MaxStep = 0.5;
        var intercept = 0.0;
        var slope = new Estimate(1, 0, 0);
        for (var step = 0; step < Steps; step++)
        {
            var terms = table.ConvertAll(range => Linearise(range, intercept, slope.Value));
            var centre = terms.Sum(term => term.Weight * term.X) / terms.Sum(term => term.Weight);
            var information = terms.Sum(term => term.Weight * Math.Pow(term.X - centre, 2));
            var turn = Math.Clamp(terms.Sum(term => term.Residual * (term.X - centre)) / information, -MaxStep, MaxStep);
            var shift = Math.Clamp(terms.Sum(term => term.Residual) / terms.Sum(term => term.Weight), -MaxStep, MaxStep);
            var ofNoise = terms.Sum(term => Math.Pow(term.Noise * (term.X - centre) / information, 2));
            intercept += shift - (turn * centre);
            slope = new Estimate(slope.Value + turn, 1 / information, ofNoise);
        }

        return slope.StandardError <= MaxSlopeError ? slope : null;
    }

    /// <summary>Gets a range's predictor, the weight of its patients, their summed residual, and the noise on that.</summary>
    private (double X, double Weight, double Residual, double Noise) Linearise(NoisyRange range, double intercept, double slope)
    {
        var patients = Math.Max(1, range.Patients);
        if (model.Task is RegressionTask)
        {
            var errors = HeldOutDetails.MaxError * (range.With - range.Without);
            var explained = patients * (intercept + ((slope - 1) * range.Predicted));
            return (range.Predicted, patients, errors - explained, HeldOutDetails.MaxError * Math.Sqrt(2) * RangeNoise);
        }

        double logOdds = ScoreBins.ToLogit((float)range.Predicted);
        var p = HeldOutDetails.ToProbability(intercept + (slope * logOdds));
        return (logOdds, patients * p * (1 - p), range.With - (p * range.Patients), RangeNoise * double.Hypot(p, 1 - p));
    }
}
