namespace Lamella.Federation;

/// <summary>
/// Tallies how the scores and times of the tested patients are distributed, without outcomes. Ranges are planned from that.
/// </summary>
internal sealed class ScoreBins(StudyProtocol model)
{
    public const string Patients = "patients";
    private const string Scores = "scores", Times = "times";

    /// <summary>A numeric outcome and its prediction are clipped at so many declared spreads.</summary>
    private const double MaxSpreads = 5;

    private const double MinProbability = 1e-9;

    private const string Ranks = "ranks";

    private readonly TaskSpec task = model.Task;
    private readonly Variable declared = TallyPlan.ScaleOf(model);

    public int Tables => task.Outputs;

    /// <summary>Gets the unit in which scores are summed: logits reach further than log-risks and scaled numbers.</summary>
    private double ScoreUnit => task is BinaryTask or MulticlassTask ? 4 : 2;

    public IEnumerable<Tally> Declare()
    {
        yield return Tally.OfExactCounts(Patients, round: 0, cells: 1, "1, if the patient is tested", (own, _) => [own.Scored.Count]);
        yield return new Tally(Scores, Round: 0, 2 * Tables, Tally.FineNoise, "the score and its square, clipped", SumScores);
        if (task is SurvivalTask)
        {
            // All models must get the same ranges of time, or their differences would be narrower still.
            var times = Tally.OfSums(Times, round: 0, cells: 2, "the root of the follow-up time and its square, clipped", SumTimes);
            yield return times with { IsAboutModel = false };
        }

        yield return Tally.OfCounts(Ranks, round: 1, cells: Tables * RankScale.Ranges, "1 at a narrow range of the score", CountRanks);
    }

    /// <summary>Gets the number of test patients; at least 1.</summary>
    public static double CountPatients(TallyTotals totals) => Math.Max(1, totals[Patients][0]);

    public static double ToProbability(double logit) => 1 / (1 + Math.Exp(-logit));

    public static double ToLogit(float probability) =>
        Math.Log(Math.Max(probability, MinProbability) / Math.Max(1.0 - probability, MinProbability));

    /// <summary>Gets the mean and the deviation of the transformed scores.</summary>
    public BinScale GetNormalScale(TallyTotals totals, int output) =>
        BinScale.Read(totals[Scores].AsSpan(2 * output, 2), CountPatients(totals), ScoreUnit, bins: 1, totals.ScoreNoise);

    /// <summary>Scales a numeric outcome or its prediction as the dictionary declares, and clips it.</summary>
    public double Scale(float value) => Math.Clamp((value - declared.Typical!.Value) / declared.Spread!.Value, -MaxSpreads, MaxSpreads);

    public RankScale GetRankScale(TallyTotals totals, int output, int bins)
    {
        var histogram = totals[Ranks].AsSpan(output * RankScale.Ranges, RankScale.Ranges);
        return new RankScale(GetFineScale(totals, output), histogram, bins);
    }

    private BinScale GetFineScale(TallyTotals totals, int output) =>
        GetNormalScale(totals, output).WidenIfClipped(ScoreUnit) with { Bins = RankScale.Ranges };

    public static BinScale GetTimeScale(TallyTotals totals, int bins) =>
        BinScale.Read(totals[Times].AsSpan(), CountPatients(totals), 1, bins);

    /// <summary>Follow-up times are skewed, and their roots are closer to normal.</summary>
    public double TransformTime(float time) => Math.Sqrt(Math.Max(0, time) / declared.Typical!.Value);

    /// <summary>Inverts <see cref="TransformTime"/>.</summary>
    public double RestoreTime(double root) => Math.Pow(Math.Max(0, root), 2) * declared.Typical!.Value;

    public IEnumerable<double> TransformScores(ScoredPatients patients, int output) =>
        patients.GetScores(output).Select(TransformScore);

    /// <summary>Puts a score on a scale on which scores are about normal.</summary>
    public double TransformScore(float score) => task switch
    {
        SurvivalTask => score,
        RegressionTask => Scale(score),
        _ => ToLogit(score),
    };

    private double[] SumScores(TalliedPatients patients, TallyTotals earlier) =>
        [.. Enumerable.Range(0, Tables).SelectMany(output => BinScale.Sum(TransformScores(patients.Scored, output), ScoreUnit))];

    private double[] SumTimes(TalliedPatients patients, TallyTotals earlier) => BinScale.Sum(patients.Scored.Time.Select(TransformTime), 1);

    private double[] CountRanks(TalliedPatients patients, TallyTotals earlier)
    {
        var counts = new double[Tables * RankScale.Ranges];
        for (var output = 0; output < Tables; output++)
        {
            var scale = GetFineScale(earlier, output);
            foreach (var score in TransformScores(patients.Scored, output))
                counts[(output * RankScale.Ranges) + (int)scale.PlaceOf(score)]++;
        }

        return counts;
    }
}
