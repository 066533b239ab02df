namespace Lamella.Federation;

/// <summary>
/// Tallies the calibration slope (Cox 1958): the coefficient of the predicted logit L in a logistic regression of the outcome, with one
/// intercept for all hospitals. Newton's method fits <c>logit(p) = Start L + a + b z</c>, with <c>z = (L - mean) / deviation</c>. The
/// slope is then <c>Start + b / deviation</c>.
/// </summary>
internal sealed class CalibrationSlope(ScoreBins bins)
{
    private const string OutcomesName = "calibration-outcomes";
    private const int Steps = 6;
    private const int Width = 2;

    /// <summary>The first slope. From 1, the steps would overshoot for a model that is far too confident.</summary>
    private const double Start = 0.5;

    /// <summary>Logits are clipped at so many standard deviations.</summary>
    private const double Bound = 4;

    /// <param name="hidesOutcomes">Whether outcomes are summed once, apart from the steps, whose noise could be averaged.</param>
    public IEnumerable<Tally> Declare(bool hidesOutcomes)
    {
        if (hidesOutcomes)
        {
            yield return Tally.OfSums(OutcomesName, round: 1, Width, "the outcome, and its product with the score", SumOutcomes)
                .ServingCurves(OutcomeSum.Curve);
        }

        foreach (var step in Enumerable.Range(0, Steps))
        {
            yield return Tally.OfSums(NameOf(step), round: 1 + step, NewtonStep.CountCells(Width),
                $"a share in the regression of the outcome on the score, in {Steps} steps",
                (patients, earlier) => SumDerivatives(patients, earlier, step));
        }
    }

    /// <summary>Reads the slope; null if it would be mostly noise, or the last step still exceeds its standard error.</summary>
    public Estimate? Read(TallyTotals totals)
    {
        var last = ReadStep(totals, Steps - 1);
        if (last.Invert(-Tally.MinSignal * totals.SumNoise) is null)
            return null;
        var covariance = last.Invert()!;
        if (Math.Pow(last.Solve(covariance)[1], 2) > covariance[1][1])
            return null;

        // Noise of variance s^2 on the gradient gives the coefficients the covariance s^2 V^2.
        var noise = double.Hypot(totals.SumNoise, totals.GetNoise(OutcomeSum.Curve, usual: 0));
        var noiseVariance = Math.Pow(noise, 2) * NewtonStep.Dot(covariance[1], covariance[1]);
        var deviation = bins.GetNormalScale(totals, output: 0).Deviation;
        var slope = Start + (GetCoefficients(totals, Steps)[1] / deviation);
        return new Estimate(slope, covariance[1][1] / (deviation * deviation), noiseVariance / (deviation * deviation));
    }

    private static string NameOf(int step) => $"calibration-step-{step + 1}";

    private static NewtonStep ReadStep(TallyTotals totals, int step)
    {
        var cells = totals[NameOf(step)];
        if (totals.Hidden is null)
            return new NewtonStep(cells, Width);
        return new NewtonStep([.. cells.Select((sum, cell) => sum + totals[OutcomesName].ElementAtOrDefault(cell))], Width);
    }

    private static double Standardise(float score, BinScale scale) =>
        Math.Clamp((ScoreBins.ToLogit(score) - scale.Mean) / scale.Deviation, -Bound, Bound);

    private static double[] GetCoefficients(TallyTotals totals, int finishedSteps)
    {
        var coefficients = new double[Width];
        for (var step = 0; step < finishedSteps; step++)
            coefficients = StratifiedFit.TakeStep(coefficients, ReadStep(totals, step));
        return coefficients;
    }

    private double[] SumOutcomes(TalliedPatients patients, TallyTotals earlier)
    {
        var scale = bins.GetNormalScale(earlier, output: 0);
        var scored = patients.Scored;
        return [scored.Outcome.Sum(), scored.Scores.Zip(scored.Outcome, (score, y) => y * Standardise(score, scale)).Sum()];
    }

    /// <summary>With x = (1, z), the gradient is <c>sum((y - p) x)</c>, and the information <c>sum(p (1 - p) x x')</c>.</summary>
    private double[] SumDerivatives(TalliedPatients patients, TallyTotals earlier, int step)
    {
        var scale = bins.GetNormalScale(earlier, output: 0);
        var coefficients = GetCoefficients(earlier, step);
        var cells = new double[NewtonStep.CountCells(Width)];
        foreach (var (score, y) in patients.Scored.Scores.Zip(patients.Scored.Outcome))
        {
            var z = Standardise(score, scale);
            var clippedLogit = scale.Mean + (scale.Deviation * z);
            double[] x = [1, z];
            var logit = (Start * clippedLogit) + NewtonStep.Dot(coefficients, x);
            var p = 1 / (1 + Math.Exp(-logit));
            NewtonStep.AddPatient(cells, x, residual: (earlier.Hidden is null ? y : 0) - p, weight: p * (1 - p));
        }

        return cells;
    }
}
