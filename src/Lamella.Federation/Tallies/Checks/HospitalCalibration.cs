namespace Lamella.Federation;

/// <summary>
/// Tallies the calibration at each external hospital, since the errors of several can cancel. Each has cells of its own.
/// <para>With her outcome y and her standardised score z, a patient adds y, <c>y z</c> and a square. The first two sums are all that a
/// regression of y on z needs of the outcomes. So the hospital fits it to their published, noisy totals, and the next round, which
/// gives the results, reads no outcome.</para>
/// <para>For survival, y is the event by the middle one of the protocol's times, weighted for censoring. Its mean is the estimate of
/// Kaplan and Meier (Satten and Datta 2001).</para>
/// </summary>
internal sealed class HospitalCalibration(StudyProtocol model, ScoreBins bins, RiskGroups? riskGroups)
{
    private const string SumsName = "hospital-outcomes", ResultsName = "hospital-calibration";
    private const int SumCells = 3, ResultCells = 6, Width = 2;

    /// <summary>The patients with an outcome, and those without it, that a result needs.</summary>
    private const int MinEvents = 10;

    /// <summary>Follow-up is too short if an event would stand for more patients.</summary>
    private const double MaxWeight = 3;

    /// <summary>The variance of the noise on a sum is at most twice the declared one.</summary>
    private readonly double noiseVariance = 2 * Math.Pow(HiddenOutcomes.Of(model.Task).Curve, 2);

    private readonly ImmutableArray<SiteId> sites = model.Plan.Groups.ListSites(PatientGroup.External);
    private readonly int outputs = model.Task.Outputs;

    /// <summary>Gets the time by which events count; null unless the task is survival.</summary>
    public double? Time => riskGroups?.Times[riskGroups.Times.Length / 2];

    private bool IsNumber => model.Task is RegressionTask;

    /// <summary>A single external hospital has the calibration of its group. Only for survival does that lack a slope.</summary>
    public static bool AppliesTo(StudyProtocol model)
    {
        var hospitals = model.Plan.Groups.ListSites(PatientGroup.External).Length;
        if (HiddenOutcomes.Find(model, PatientGroup.External) is null)
            return false;
        return model.Task is SurvivalTask survival ? survival.TypicalTime is not null && hospitals > 0 : hospitals > 1;
    }

    public IEnumerable<Tally> Declare()
    {
        var slots = sites.Length * outputs;
        yield return Tally.OfSums(SumsName, round: 0, slots * SumCells, "the outcome, and its product with the score, at the hospital",
            (patients, _) => Fill(patients, SumCells, output => SumOutcomes(patients, output))).Serving(OutcomeSum.Curve);
        yield return Tally.OfSums(ResultsName, round: 1, slots * ResultCells, "a share in the calibration that follows from these sums",
            (patients, earlier) => Fill(patients, ResultCells, output => Fit(patients, earlier, output)));
    }

    /// <summary>Reads each output's result at each hospital that has enough patients, and enough of them with and without it.</summary>
    public IEnumerable<CalibrationAtHospital> Read(TallyTotals totals)
    {
        if (!totals.Contains(ResultsName))
            yield break;

        foreach (var (slot, cells) in totals[ResultsName].Chunk(ResultCells).Index())
        {
            // A hospital without a result has sent only noise.
            var patients = (int)Math.Round(cells[0]);
            if (patients < Tally.MinGroup)
                continue;

            var observed = ReadEstimate(cells[1], cells[2], patients);
            var slope = cells[5] > Tally.MinSignal * Tally.SumNoise ? ReadEstimate(cells[4], cells[5], patients) : null;
            yield return new CalibrationAtHospital(sites[slot / outputs], slot % outputs, patients, observed, cells[3] / patients, slope);
        }
    }

    private static Estimate ReadEstimate(double value, double error, int patients) =>
        new(value / patients, Math.Pow(error / patients, 2), NoiseVariance: 2 * Math.Pow(Tally.SumNoise / patients, 2));

    private static double ToProbability(double logit) => 1 / (1 + Math.Exp(-logit));

    /// <summary>Puts a hospital's cells for each output in its own place.</summary>
    private double[] Fill(TalliedPatients patients, int width, Func<int, double[]> getCells)
    {
        var cells = new double[sites.Length * outputs * width];
        if (patients.Site is not { } site || patients.ReportedCount < HiddenOutcomes.MinForOwnFigures)
            return cells;

        for (var output = 0; output < outputs; output++)
            getCells(output).CopyTo(cells, SlotOf(site, output) * width);
        return cells;
    }

    private int SlotOf(SiteId site, int output) => (sites.IndexOf(site) * outputs) + output;

    /// <summary>The third sum is that of the squared errors of a number, or of the squared weights of events in time.</summary>
    private double[] SumOutcomes(TalliedPatients patients, int output)
    {
        var predictions = ListPredictions(patients.Scored, output);
        var outcomes = ListOutcomes(patients, output);
        var squares = model.Task switch
        {
            RegressionTask => outcomes.Zip(predictions, (outcome, predicted) => Math.Pow(outcome - predicted, 2)).Sum(),
            SurvivalTask => NewtonStep.Dot(outcomes, outcomes),
            _ => 0,
        };
        return [outcomes.Sum(), NewtonStep.Dot(outcomes, Standardise(predictions).Scores), squares];
    }

    /// <summary>Gets 1, the observed mean and its error, the expected mean, and the slope and its error; all times the patients.</summary>
    private double[] Fit(TalliedPatients patients, TallyTotals earlier, int output)
    {
        var sums = earlier[SumsName].Slice(SlotOf(patients.Site!.Value, output) * SumCells, SumCells);
        var predictions = ListPredictions(patients.Scored, output);
        var count = predictions.Length;
        var rarer = Math.Min(sums[0], count - sums[0]);
        if (!IsNumber && rarer < MinEvents)
            return [];

        var observed = sums[0] / count;
        var expected = predictions.Average();
        var weight = riskGroups is null ? 1 : Math.Clamp(sums[2] / sums[0], 1, MaxWeight);
        var variance = IsNumber
            ? Math.Max(1, sums[2] - (count * Math.Pow(observed - expected, 2))) / count
            : observed * (weight - observed);
        var error = Math.Sqrt((count * variance) + noiseVariance) / count;

        // Censoring raises the variance of an event from p (1 - p) to p (weight - p).
        var dispersion = IsNumber ? variance : (weight - observed) / (1 - observed);

        // With few patients of one outcome, the noise moves the fit further than its variance says.
        var hasSlope = IsNumber || rarer >= MinEvents + (3 * Math.Sqrt(noiseVariance));
        var slope = hasSlope ? FitSlope(predictions, sums, dispersion) : null;
        double[] results = [1, observed, error, expected, slope?.Value ?? 0, slope?.StandardError ?? 0];
        return Vectors.Multiply(results, patients.ReportedCount);
    }

    /// <summary>Solves <c>sum(fitted x) = sum(y x)</c> with x = (1, z), by a linear or a logistic regression.</summary>
    private Estimate? FitSlope(double[] predictions, ImmutableArray<double> sums, double dispersion)
    {
        var (scores, deviation) = Standardise(predictions);
        if (LocalFit.Run(Width, Derive)[1] is not { } coefficient)
            return null;

        // Noise of variance s^2 on the gradient gives a coefficient of variance v about the variance s^2 v^2.
        var variance = coefficient.SamplingVariance / (deviation * deviation);
        return new Estimate(coefficient.Value / deviation, dispersion * variance, noiseVariance * coefficient.SamplingVariance * variance);

        double[] Derive(double[] coefficients)
        {
            var cells = new double[NewtonStep.CountCells(Width)];
            sums.CopyTo(sourceIndex: 0, cells, destinationIndex: 0, Width);
            foreach (var z in scores)
            {
                var linear = coefficients[0] + (coefficients[1] * z);
                var fitted = IsNumber ? linear : ToProbability(linear);
                NewtonStep.AddPatient(cells, [1, z], residual: -fitted, weight: IsNumber ? 1 : fitted * (1 - fitted));
            }

            return cells;
        }
    }

    /// <summary>Gets the z-scores of the predicted logits or numbers. Equal predictions all get 0.</summary>
    private (double[] Scores, double Deviation) Standardise(double[] predictions)
    {
        const double MinDeviation = 1e-6;
        var centred = LeastSquares.Centre(IsNumber ? predictions : Array.ConvertAll(predictions, p => ScoreBins.ToLogit((float)p)));
        var deviation = Math.Max(MinDeviation, Math.Sqrt(centred.Average(value => value * value)));
        return (Array.ConvertAll(centred, value => FoldScale.Clip(value / deviation)), deviation);
    }

    private double[] ListPredictions(ScoredPatients patients, int output) => Array.ConvertAll(patients.GetScores(output), score =>
        model.Task switch
        {
            RegressionTask => bins.Scale(score),
            SurvivalTask task => 1 - RiskGroups.PredictSurvival(task, score, Time!.Value),
            _ => score,
        });

    private double[] ListOutcomes(TalliedPatients patients, int output) => model.Task switch
    {
        RegressionTask => Array.ConvertAll(patients.Scored.Outcome, bins.Scale),
        SurvivalTask => WeighEvents(patients.Scored),
        _ => [.. Enumerable.Range(0, patients.Scored.Count).Select(row => patients.HasEvent(row, output) ? 1 : 0)],
    };

    /// <summary>Gives each event by the time its share of the drop of the survival curve; none if follow-up is too short.</summary>
    private double[] WeighEvents(ScoredPatients patients)
    {
        var end = (float)Time!.Value;
        var weights = new Dictionary<double, double>();
        var survival = 1.0;
        foreach (var step in KaplanMeier.Of(patients.Time, patients.Outcome).TakeWhile(step => step.Time <= end))
        {
            weights[step.Time] = patients.Count * survival / step.AtRisk;
            survival = step.Survival;
        }

        var followed = patients.Time.Count(time => time >= end);
        if (patients.Count * survival > MaxWeight * followed)
            return new double[patients.Count];
        return [.. patients.Time.Zip(patients.Outcome, (time, outcome) => outcome * weights.GetValueOrDefault(time))];
    }
}

/// <summary>How one output of a model fits the patients of one hospital. A number is in its declared scale.</summary>
/// <param name="Observed">The share of them with the class or the event, or their mean number.</param>
/// <param name="Expected">Their mean prediction.</param>
/// <param name="Slope">The calibration slope; null if the sums do not determine it.</param>
internal sealed record CalibrationAtHospital(SiteId Site, int Output, int Patients, Estimate Observed, double Expected, Estimate? Slope);
