namespace Lamella.Federation;

/// <summary>
/// Tallies the test patients by outcome and bin of their score, for curves: one table for each output of the model. The first rounds
/// fix the borders of the bins, and the next fills them.
/// </summary>
internal class ScoreBins(StudyProtocol model)
{
    public const string Patients = "patients", Scores = "scores", Times = "times", Counts = "bins", Predicted = "predicted";

    /// <summary>With fewer patients, fewer bins keep the noise small beside the counts.</summary>
    private const int MinForAllBins = 300;

    /// <summary>A numeric outcome and its prediction are clipped at so many declared spreads.</summary>
    private const double MaxSpreads = 5;

    private const double MinProbability = 1e-9;

    private const string Ranks = "ranks";

    private readonly TaskSpec task = model.Task;
    private readonly Variable declared = TallyPlan.ScaleOf(model);

    public int Tables => task.Outputs;

    /// <inheritdoc cref="TiedTimes.Of"/>
    public TiedTimes? Ties { get; } = TiedTimes.Of(model);

    /// <summary>Gets the round that fills the tables.</summary>
    public virtual int TableRound => 2;

    protected bool IsSurvival => task is SurvivalTask;

    private int TimeIntervals => IsSurvival ? 5 : 1;

    private int MaxBins => IsSurvival ? 6 : 10;

    protected int MinBins => IsSurvival ? 4 : 5;

    private int TableCells => TimeIntervals * 2 * MaxBins;

    /// <summary>Gets the unit in which scores are summed: logits reach further than log-risks and scaled numbers.</summary>
    private double ScoreUnit => task is BinaryTask or MulticlassTask ? 4 : 2;

    public IEnumerable<Tally> Declare() => [.. DeclareScales(), .. DeclareTables(), .. new ConfusionCounts(model).Declare()];

    /// <summary>Gets the number of test patients; at least 1.</summary>
    public static double CountPatients(TallyTotals totals) => Math.Max(1, totals[Patients][0]);

    public static double ToLogit(float probability) =>
        Math.Log(Math.Max(probability, MinProbability) / Math.Max(1.0 - probability, MinProbability));

    public IScale GetScale(TallyTotals totals, int output) => GetRankScale(totals, output, CountBins(totals));

    /// <summary>Gets the mean and the deviation of the transformed scores.</summary>
    public BinScale GetNormalScale(TallyTotals totals, int output)
    {
        var noise = totals.IsExact ? Tally.FineNoise : Tally.SumNoise;
        return BinScale.Read(totals[Scores].AsSpan(2 * output, 2), CountPatients(totals), ScoreUnit, CountBins(totals), noise);
    }

    /// <summary>Reads the counts of an output.</summary>
    /// <param name="scales">The totals that have fixed the bins.</param>
    public virtual PairTable ReadTable(TallyTotals totals, TallyTotals scales, int output)
    {
        var bins = CountBins(scales);
        var counts = totals[Counts].AsSpan(output * TableCells, TimeIntervals * 2 * bins);
        return new PairTable([.. counts], TimeIntervals, bins);
    }

    /// <summary>Reads the sum of the predicted probabilities, or of the scaled predictions of a number, in a bin.</summary>
    public double ReadPredictionSum(TallyTotals totals, int output, int bin) => totals[Predicted][(output * MaxBins) + bin];

    /// <summary>Reads the sum of the scaled numeric outcomes in a bin.</summary>
    public double ReadOutcomeSum(TallyTotals totals, int bin) => totals[Predicted][MaxBins + bin];

    /// <summary>Gets where the patients lie in the table of an output.</summary>
    public virtual IEnumerable<PairPoint> Place(ScoredPatients patients, TallyTotals totals, int output)
    {
        var scoreScale = GetScale(totals, output);
        var eventClass = ClassOf(output);
        foreach (var (row, score) in TransformScores(patients, output).Index())
        {
            var time = IsSurvival ? GetTimeScale(totals).PlaceOf(TransformTime(patients.Time[row])) : 0.5;
            var isEvent = task is not RegressionTask && patients.Outcome[row] == eventClass;
            yield return new PairPoint(time, isEvent, scoreScale.PlaceOf(score));
        }
    }

    /// <summary>Scales a numeric outcome or its prediction as the dictionary declares, and clips it.</summary>
    public double Scale(float value) => Math.Clamp((value - declared.Typical!.Value) / declared.Spread!.Value, -MaxSpreads, MaxSpreads);

    protected virtual IEnumerable<Tally> DeclareScales()
    {
        yield return Tally.OfCounts(Patients, round: 0, cells: 1, "1, if the patient is tested", (patients, _) => [patients.Scored.Count])
            .WithExactNoise(0);
        yield return DeclareScores();
        if (IsSurvival)
            yield return Tally.OfSums(Times, round: 0, cells: 2, "the root of the follow-up time and its square, clipped", SumTimes);
        yield return Tally.OfCounts(Ranks, round: 1, cells: Tables * RankScale.Ranges, "1 at a narrow range of the score", CountRanks);
    }

    private Tally DeclareScores() =>
        Tally.OfSums(Scores, round: 0, cells: 2 * Tables, "the score and its square, clipped", SumScores).WithExactNoise(Tally.FineNoise);

    protected virtual IEnumerable<Tally> DeclareTables()
    {
        var rows = IsSurvival ? "interval of time, the outcome" : "outcome";
        var counts = Tally.OfCounts(Counts, TableRound, Tables * TableCells,
            $"1 at the {rows} and the range of the score", CountCells);
        yield return counts.Serving(OutcomeSum.Curve);
        if (IsSurvival)
            yield break;

        if (task is RegressionTask)
        {
            yield return Tally.OfSums(Predicted, TableRound, cells: 2 * MaxBins,
                "the prediction and the outcome, scaled, at the range of the score", SumPredictionsAndOutcomes)
                .ServingCurves(OutcomeSum.Curve);
        }
        else
        {
            yield return Tally.OfSums(Predicted, TableRound, cells: Tables * MaxBins,
                "the predicted probability, at the range of the score", SumProbabilities);
        }
    }

    /// <summary>Gets the outcome that an output predicts.</summary>
    protected int ClassOf(int output) => task is MulticlassTask ? output : 1;

    protected RankScale GetRankScale(TallyTotals totals, int output, int bins)
    {
        var histogram = totals[Ranks].AsSpan(output * RankScale.Ranges, RankScale.Ranges);
        return new RankScale(GetFineScale(totals, output), histogram, bins);
    }

    private BinScale GetFineScale(TallyTotals totals, int output) =>
        GetNormalScale(totals, output).WidenIfClipped(ScoreUnit) with { Bins = RankScale.Ranges };

    public BinScale GetTimeScale(TallyTotals totals) => BinScale.Read(totals[Times].AsSpan(), CountPatients(totals), 1, TimeIntervals);

    private int CountBins(TallyTotals totals) => CountPatients(totals) >= MinForAllBins ? MaxBins : MinBins;

    /// <summary>Follow-up times are skewed, and their roots are closer to normal.</summary>
    public double TransformTime(float time) => Math.Sqrt(Math.Max(0, time) / declared.Typical!.Value);

    /// <summary>Inverts <see cref="TransformTime"/>.</summary>
    public double RestoreTime(double root) => Math.Pow(Math.Max(0, root), 2) * declared.Typical!.Value;

    protected IEnumerable<double> TransformScores(ScoredPatients patients, int output) =>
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

    private double[] CountCells(TalliedPatients patients, TallyTotals earlier)
    {
        var counts = new double[Tables * TableCells];
        var bins = CountBins(earlier);
        for (var output = 0; output < Tables; output++)
        {
            foreach (var patient in Place(patients.Scored, earlier, output))
                counts[(output * TableCells) + PairTable.IndexOf(patient, bins)]++;
        }

        return counts;
    }

    private double[] SumProbabilities(TalliedPatients patients, TallyTotals earlier)
    {
        var sums = new double[Tables * MaxBins];
        for (var output = 0; output < Tables; output++)
        {
            var probabilities = patients.Scored.GetScores(output);
            foreach (var (row, patient) in Place(patients.Scored, earlier, output).Index())
                sums[(output * MaxBins) + (int)patient.Score] += probabilities[row];
        }

        return sums;
    }

    private double[] SumPredictionsAndOutcomes(TalliedPatients patients, TallyTotals earlier)
    {
        var predictions = new double[MaxBins];
        var outcomes = new double[MaxBins];
        foreach (var (row, patient) in Place(patients.Scored, earlier, output: 0).Index())
        {
            var bin = (int)patient.Score;
            predictions[bin] += Scale(patients.Scored.Scores[row]);
            outcomes[bin] += Scale(patients.Scored.Outcome[row]);
        }

        return [.. predictions, .. outcomes];
    }
}
