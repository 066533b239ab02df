namespace Lamella.Federation;

/// <summary>
/// Tallies the calibration slope (Cox 1958): the coefficient of the raw output L in a regression of the outcome, with the same intercepts
/// for all hospitals. The regression is logistic, multinomial, exponential or linear, as the task. Newton's method fits
/// <c>Start L + a + b z</c>, with <c>z = (L - mean) / deviation</c>. The slope is then <c>Start + b / deviation</c>.
/// </summary>
internal sealed class CalibrationSlope(StudyProtocol model, ScoreBins bins, double priorSpread = Rescaling.PriorSpread)
{
    public const int Steps = 6;

    /// <summary>After so many steps the factor of the <see cref="Rescaling"/> is fixed, and the others also fit its intercepts.</summary>
    private const int FactorSteps = 4;

    /// <summary>The first slope. From 1, the steps would overshoot for a model that is far too confident.</summary>
    private const double Start = 0.5;

    /// <summary>Outputs are clipped at so many standard deviations.</summary>
    private const double Bound = 4;

    /// <summary>Keeps the sums of a step that has overshot within the range of the masks.</summary>
    private const double MaxExpectedEvents = 30;

    /// <summary>The last of several classes has no intercept.</summary>
    private readonly int intercepts = Math.Max(1, model.Task.Outputs - 1);

    private int Width => intercepts + 1;

    public IEnumerable<Tally> Declare() => Enumerable.Range(0, Steps).Select(step =>
        Tally.OfSums(NameOf(step), round: 1 + step, NewtonStep.CountCells(Width),
            $"a share in the regression of the outcome on the score, in {Steps} steps",
            (patients, earlier) => SumDerivatives(patients, earlier, GetCoefficients(earlier, step))));

    /// <summary>Declares the steps that fit the intercepts again, beside the shrunken slope.</summary>
    public IEnumerable<Tally> DeclareRescaling() => Enumerable.Range(FactorSteps, Steps - FactorSteps).Select(step =>
        Tally.OfSums(RescalingNameOf(step), round: 1 + step, NewtonStep.CountCells(intercepts),
            "the observed minus the expected outcome of the rescaled model",
            (patients, earlier) => SumOfIntercepts(patients, earlier, step)));

    /// <summary>Reads the slope; null if it would be mostly noise, or the last step still exceeds its standard error.</summary>
    public Estimate? Read(TallyTotals totals)
    {
        var last = ReadStep(totals, Steps - 1);
        if (last.Invert(-Tally.MinSignal * totals.SumNoise) is null)
            return null;

        var covariance = last.Invert()!;
        var ofSlope = covariance[^1];
        if (Math.Pow(last.Solve(covariance)[^1], 2) > ofSlope[^1])
            return null;

        // Noise of variance s^2 on the gradient gives the coefficients the covariance s^2 V^2.
        var noise = totals.GetNoise(NameOf(Steps - 1), Tally.SumNoise);
        var noiseVariance = Math.Pow(noise, 2) * NewtonStep.Dot(ofSlope, ofSlope);
        var deviation = GetDeviation(totals);
        var slope = Start + (GetCoefficients(totals, Steps)[^1] / deviation);
        return new Estimate(slope, ofSlope[^1] / (deviation * deviation), noiseVariance / (deviation * deviation));
    }

    /// <summary>Reads the rescaling from the totals of the training patients; null if there is none, or not yet.</summary>
    public Rescaling? ReadRescaling(TallyTotals totals)
    {
        const int Decimals = 5;
        if (!totals.Contains(RescalingNameOf(Steps - 1)) || GetRescaledCoefficients(totals, Steps) is not { } coefficients)
            return null;

        // Start mean + a + factor (L - mean) = factor L + shift.
        var factor = Start + (coefficients[^1] / GetDeviation(totals));
        var shifts = GetMeans(totals).Select((mean, output) =>
            (output < intercepts ? coefficients[output] : 0) + ((Start - factor) * mean));
        if (model.Task is RegressionTask && TallyPlan.ScaleOf(model) is { Typical: { } typical, Spread: { } spread })
            shifts = shifts.Select(shift => ((1 - factor) * typical) + (spread * shift));
        return new Rescaling(Math.Round(factor, Decimals), [.. shifts.Select(shift => Math.Round(shift, Decimals) + 0.0)]);
    }

    /// <summary>Fits the rescaling to out-of-fold scores that are at hand.</summary>
    public Rescaling? FitRescaling(ScoredPatients patients) => ReadRescaling(
        TallyTotals.OfPatients([.. bins.Declare(), .. Declare(), .. DeclareRescaling()], new TalliedPatients(patients), division: null));

    private static string NameOf(int step) => $"calibration-step-{step + 1}";

    private static string RescalingNameOf(int step) => $"rescaling-step-{step + 1}";

    private NewtonStep ReadStep(TallyTotals totals, int step) => new(totals[NameOf(step)], Width);

    private double GetDeviation(TallyTotals totals) =>
        Enumerable.Range(0, model.Task.Outputs).Average(output => bins.GetNormalScale(totals, output).Deviation);

    /// <summary>Gets about the mean of each raw output. That of one of several classes is the logarithm of its probability.</summary>
    private double[] GetMeans(TallyTotals totals)
    {
        var means = Enumerable.Range(0, model.Task.Outputs).Select(output => bins.GetNormalScale(totals, output).Mean);
        return model.Task is MulticlassTask ? [.. means.Select(logit => Math.Log(ScoreBins.ToProbability(logit)))] : [.. means];
    }

    private double[] GetCoefficients(TallyTotals totals, int finishedSteps)
    {
        var coefficients = new double[Width];
        for (var step = 0; step < finishedSteps; step++)
            coefficients = StratifiedFit.TakeStep(coefficients, ReadStep(totals, step));
        return coefficients;
    }

    /// <returns>Null if the totals do not determine the slope.</returns>
    private double[]? GetRescaledCoefficients(TallyTotals totals, int finishedSteps)
    {
        const double MinResidualVariance = 0.05;
        if (ReadStep(totals, FactorSteps - 1).Invert() is not { } covariance)
            return null;

        var fitted = GetCoefficients(totals, FactorSteps);
        var deviation = GetDeviation(totals);
        var slope = Start + (fitted[^1] / deviation);
        var variance = Estimate.GetVarianceFactor(model, PatientGroup.Development) * covariance[^1][^1] / (deviation * deviation);

        // A scaled number has the variance 1, of which the line explains a part.
        if (model.Task is RegressionTask)
            variance *= Math.Max(MinResidualVariance, 1 - Math.Pow(slope * deviation, 2));

        var shifts = fitted[..^1];
        for (var step = FactorSteps; step < finishedSteps; step++)
            shifts = StratifiedFit.TakeStep(shifts, new NewtonStep(totals[RescalingNameOf(step)], intercepts));
        return [.. shifts, (Rescaling.Shrink(slope, variance, priorSpread) - Start) * deviation];
    }

    private double[] SumOfIntercepts(TalliedPatients patients, TallyTotals earlier, int step)
    {
        if (GetRescaledCoefficients(earlier, step) is not { } coefficients)
            return new double[NewtonStep.CountCells(intercepts)];
        return [.. new NewtonStep([.. SumDerivatives(patients, earlier, coefficients)], Width).Take(intercepts).Cells];
    }

    /// <summary>With x = (1, z), the gradient is <c>sum((y - expected) x)</c>, and the information <c>sum(variance x x')</c>.</summary>
    private double[] SumDerivatives(TalliedPatients patients, TallyTotals earlier, double[] coefficients)
    {
        var means = GetMeans(earlier);
        var deviation = GetDeviation(earlier);
        var cells = new double[NewtonStep.CountCells(Width)];
        foreach (var (row, scores) in patients.Scored.Scores.Chunk(means.Length).Index())
        {
            var terms = new double[means.Length][];
            var outputs = new double[means.Length];
            foreach (var (output, score) in scores.Index())
            {
                var raw = model.Task is MulticlassTask ? Math.Log(score) : bins.TransformScore(score);
                var z = Math.Clamp((raw - means[output]) / deviation, -Bound, Bound);
                terms[output] = [.. Enumerable.Range(0, intercepts).Select(place => place == output ? 1.0 : 0), z];
                outputs[output] = (Start * (means[output] + (deviation * z))) + NewtonStep.Dot(coefficients, terms[output]);
            }

            AddPatient(cells, terms, outputs, patients.Scored, row);
        }

        return cells;
    }

    private void AddPatient(double[] cells, double[][] terms, double[] outputs, ScoredPatients patients, int row)
    {
        var outcome = patients.Outcome[row];
        switch (model.Task)
        {
            case BinaryTask:
                var risk = ScoreBins.ToProbability(outputs[0]);
                NewtonStep.AddPatient(cells, terms[0], outcome - risk, risk * (1 - risk));
                break;
            case SurvivalTask task:
                var events = Math.Min(MaxExpectedEvents, Math.Exp(outputs[0]) * patients.Time[row] / task.TypicalTime!.Value);
                NewtonStep.AddPatient(cells, terms[0], outcome - events, events);
                break;
            case RegressionTask:
                NewtonStep.AddPatient(cells, terms[0], bins.Scale(outcome) - outputs[0], weight: 1);
                break;
            case MulticlassTask:
                // The information is the covariance of the classes' terms under their probabilities.
                var risks = Vectors.Multiply(Array.ConvertAll(outputs, Math.Exp), 1 / outputs.Sum(Math.Exp));
                var centre = terms.Zip(risks, (own, share) => Vectors.Multiply(own, -share)).Aggregate(Vectors.Add);
                foreach (var (place, share) in risks.Index())
                    NewtonStep.AddPatient(cells, Vectors.Add(terms[place], centre), (place == outcome ? 1 : 0) - share, share);
                break;
        }
    }
}
