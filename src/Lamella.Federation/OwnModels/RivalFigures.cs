namespace Lamella.Federation;

/// <summary>Measures what a hospital signs about the own models that it has received, and about their ensemble.</summary>
/// <param name="model">The protocol of the tested model.</param>
/// <param name="federated">The hospital's test patients, with the federated model's scores.</param>
/// <param name="draws">The hospital's secret draws.</param>
internal sealed class RivalFigures(StudyProtocol model, SiteId site, ScoredPatients federated, DrawSource draws)
{
    private readonly HiddenOutcomes hidden = HiddenOutcomes.Of(model.Task);

    /// <summary>Survival needs more noise than the report's own differences, as <c>bench totals-attack</c> shows.</summary>
    private readonly double extraNoise = model.Task is SurvivalTask ? 2.5 : 1;

    /// <summary>Gets the standard deviation of the noise on a gain among patients who only test.</summary>
    public double GainNoise => extraNoise * hidden.Difference / Part.Weight;

    /// <summary>Gets that on its variance.</summary>
    public double VarianceNoise => extraNoise * hidden.Squares / (Part.Weight * Part.Weight);

    private HospitalPart Part => field ??= model.Plan.Methods[0].Tally!.Stratified.GetPart(federated);

    /// <summary>Measures exactly. The federated model has trained here, so it is not compared with another hospital's.</summary>
    public ImmutableArray<RivalFigure> MeasureAtTrainer(IReadOnlyList<RivalScores> rivals)
    {
        if (IsSmall())
            return [];

        return [.. rivals.Select(rival => new RivalFigure(rival.Arm, MeasureAway(rival), CompareExactly(rival)))];

        ScoredMetric? MeasureAway(RivalScores rival) => rival.Arm == ArmNames.Local(site) ? null : Measure(rival.Scores);
    }

    /// <summary>
    /// Measures with noise (<see cref="HiddenOutcomes"/>). A rival's figure is the signed one less its gain, so it tells nothing more.
    /// </summary>
    /// <param name="signed">The hospital's figure of the federated model.</param>
    public ImmutableArray<RivalFigure> MeasureAtTester(IReadOnlyList<RivalScores> rivals, ScoredMetric signed)
    {
        if (IsSmall() || federated.Count < HiddenOutcomes.MinForOwnFigures || signed.Value is null || Part.Weight <= 0)
            return [];

        var figures = new List<RivalFigure>();
        var own = new List<float[]>();
        var gains = new List<double>();
        foreach (var rival in rivals)
        {
            if (PatientMetric.Compare(model.Task, federated, rival.Scores) is not { } exact)
                continue;

            var gain = exact.Value + (GainNoise * Draw("gain", exact.Value));
            figures.Add(new RivalFigure(rival.Arm, Subtract(signed, gain), AddError(gain, exact, GainNoise * GainNoise)));
            if (rival.Arm == ArmNames.Ensemble)
                continue;
            own.Add(rival.Scores);
            gains.Add(gain);
        }

        if (PatientMetric.Compare(model.Task, federated, own) is not { } overMean)
            return [];

        // Equal gains share their noise, which the mean then does not average away.
        var noiseVariance = gains.CountBy(gain => gain).Sum(equal => Math.Pow(equal.Value * GainNoise / gains.Count, 2));
        return [.. figures, new RivalFigure(ArmNames.OwnModels, Metric: null, AddError(gains.Average(), overMean, noiseVariance))];
    }

    private static PairedGain Round(double gain, double error) =>
        new(Math.Round(gain, ScoredMetric.Decimals), Math.Round(error, ScoredMetric.Decimals));

    private bool IsSmall() => MinimumCell.GetSuppressionReason(model.Task, federated, model.Reporting.MinimumCell) is not null;

    private ScoredMetric? Measure(float[] scores)
    {
        var patients = new ScoredPatients(federated.Outcome, scores, federated.Outputs, federated.Time)
        {
            Groups = ScopeScores.JoinsFolds(model) ? [] : federated.Groups,
        };
        var seed = draws.GetBootstrapSeed(model.Seeds.Min());
        return patients.AllFinite ? ScopeScores.MeasureUnsuppressed(model, patients, seed, ScopeNames.Site(site)).Round() : null;
    }

    private PairedGain? CompareExactly(RivalScores rival)
    {
        var isCompared = rival.Arm == ArmNames.Ensemble || rival.Arm == ArmNames.Local(site);
        if (!isCompared || PatientMetric.Compare(model.Task, federated, rival.Scores) is not { } gain)
            return null;

        var factor = TalliedFigures.GetVarianceFactor(model, PatientGroup.Development);
        return Round(gain.Value, (gain with { VarianceFactor = factor }).WidenForFewPatients().StandardError);
    }

    /// <summary>The variance is an equation about the outcomes too. The error allows for its noise making it too low.</summary>
    private PairedGain AddError(double gain, Estimate exact, double noiseVariance)
    {
        var variance = Math.Pow(exact.WidenForFewPatients().StandardError, 2);
        var noisy = variance + (VarianceNoise * Draw("variance", variance));
        return Round(gain, Math.Sqrt(Math.Max(VarianceNoise, noisy + (VarianceNoise / 2)) + noiseVariance));
    }

    /// <summary>An R² gets no interval, which would take a further variance.</summary>
    private ScoredMetric Subtract(ScoredMetric signed, double gain)
    {
        var value = Math.Min(1, signed.Value!.Value - gain);
        if (model.Task is RegressionTask)
            return new ScoredMetric(signed.Name, value, Low: null, High: null).Round();

        var share = Math.Max(0, value);
        var noise = double.Hypot(HeldOutScores.GetNoise(model, Part), GainNoise);
        var limits = AucInterval.OfNoisy(share, noise, PatientMetric.Measure(model.Task, federated)!.ClassSizes);
        return new ScoredMetric(signed.Name, share, limits.Low, limits.High).Round();
    }

    /// <summary>The same figure gets the same noise, so that asking again averages nothing away.</summary>
    private double Draw(string kind, double exact) =>
        draws.Open(0, $"{Purposes.TallyNoise}:{kind}:{BitConverter.DoubleToInt64Bits(exact)}").NextGaussian();
}

/// <summary>A rival's scores of a hospital's test patients, [patients, outputs].</summary>
internal sealed record RivalScores(string Arm, float[] Scores)
{
    /// <summary>Gets the ensemble of some own models.</summary>
    public static RivalScores Average(List<RivalScores> members, List<ScoreScale> scales) =>
        new(ArmNames.Ensemble, [.. members[0].Scores.Select((_, i) => ScoreScale.Average(scales, member => members[member].Scores[i]))]);
}
