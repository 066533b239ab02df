namespace Lamella.Evidence;

/// <summary>Reads the curves and the calibration of a held-out group from its <see cref="HeldOutDetails"/>.</summary>
/// <param name="getNoise">Gets the standard deviation of the noise on a total, by its name.</param>
internal sealed class PrivateCurves(GroupEstimates figures, HeldOutDetails details, Func<string, double> getNoise)
{
    /// <summary>A range with fewer patients gets no point of calibration.</summary>
    private const double MinInRange = 10;

    /// <summary>A slope with a larger standard error says nothing.</summary>
    private const double MaxSlopeError = 0.75;

    private readonly StudyProtocol model = figures.Model;
    private readonly TallyTotals totals = figures.Totals;
    private readonly double[] outcomes = PrivateTally.ReadOutcomes(figures.Totals);

    private double Patients => outcomes.Sum();

    private double RangeNoise => Math.Sqrt(model.Task.Outputs) * getNoise(PrivateRanges.TableName);

    public PredictionCurves Read(bool hasEnough)
    {
        var noise = details.Ranges is null ? getNoise(PrivateSurvival.TableName) : RangeNoise;
        var curves = new PredictionCurves(noise) { ObservedExpected = totals.Contains(HeldOutDetails.ExcessName) ? [.. Compare()] : [] };
        if (!hasEnough)
            return curves with { Absence = $"There are no curves: {DescribeNeed(model.Task)}" };

        if (details.Ranges is not { } ranges)
            return curves;

        var tables = Enumerable.Range(0, model.Task.Outputs).Select(output => ranges.Read(totals, output)).ToList();
        var slope = CurveDrawing.AverageSlopes(tables.Select(FitSlope));
        curves = curves with { CalibrationSlope = slope is null ? null : MeanInterval.Of(slope), IsSlopeOfGroups = true };
        return new CurveDrawing(figures, tables.ConvertAll(Tabulate)).Draw(curves);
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

    /// <summary>Gives a share Wilson's interval, widened for the noise on it.</summary>
    private static MeanInterval Widen(double share, double patients, double noise)
    {
        var interval = Estimate.WidenShare(share, Interval.OfShare(share, patients), Math.Pow(Interval.Z95 * noise, 2));
        return new MeanInterval(share, interval.Low, interval.High);
    }

    /// <summary>The interval is that of the difference, which has a sum of its own. The level has the noise of the outcomes.</summary>
    private IEnumerable<ObservedExpected> Compare()
    {
        var noise = details.ExcessUnit * getNoise(HeldOutDetails.ExcessName) / Patients;
        foreach (var (output, name) in CurveDrawing.NameClasses(model.Task).Index())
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
        double Unscale(double spreads) => CurveDrawing.Unscale(model, spreads);

        // An error has a standard deviation of about one spread.
        var difference = new Estimate(HeldOutDetails.MaxError * excess, 1 / Patients, Math.Pow(HeldOutDetails.MaxError * noise, 2));
        var interval = difference.GetInterval();
        var observed = new MeanInterval(Unscale(predicted + difference.Value), Unscale(predicted + interval.Low),
            Unscale(predicted + interval.High));
        return new ObservedExpected(Name: "", observed, Unscale(predicted));
    }

    private OutcomeTable Tabulate(List<NoisyRange> table)
    {
        var ranges = new List<OutcomeRange>();
        foreach (var range in table)
        {
            var predictions = range.Patients * range.Predicted;
            var outcomes = model.Task is RegressionTask
                ? predictions + (HeldOutDetails.MaxError * (range.With - range.Without)) : range.With;
            ranges.Add(new OutcomeRange(range.Patients, outcomes, predictions) { Noise = RangeNoise });
        }

        return new OutcomeTable(ranges, ranges.FindAll(range => range.Patients >= MinInRange));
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
        var p = ScoreBins.ToProbability(intercept + (slope * logOdds));
        return (logOdds, patients * p * (1 - p), range.With - (p * range.Patients), RangeNoise * double.Hypot(p, 1 - p));
    }
}
