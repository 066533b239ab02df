namespace Lamella.Federation;

/// <summary>Tallies the test patients by outcome and bin of their score, for curves: one table for each output of the model.</summary>
internal sealed class ScoreBins(StudyProtocol model)
{
    public const string Patients = "patients", Scores = "scores", Times = "times", Counts = "bins", Predicted = "predicted",
        Calls = "calls";

    /// <summary>With fewer patients, and without masks, half as many bins keep the noise small beside the counts.</summary>
    private const int MinForAllBins = 300;

    private const int Intervals = 5;
    private readonly TaskSpec task = model.Task;
    private readonly ImmutableArray<double> thresholds = model.Analyses!.Thresholds ?? [];
    private readonly Variable declared = TallyPlan.ScaleOf(model);

    public int Tables => task.Outputs;

    private bool IsSurvival => task is SurvivalTask;

    private bool IsPrivate => model.Plan.CoversTests;

    private int MaxBins => IsSurvival ? 6 : 10;

    private int TableCells => (IsSurvival ? Intervals : 1) * 2 * MaxBins;

    /// <summary>Gets the unit in which scores are summed: logits reach further than log-risks and scaled numbers.</summary>
    private double ScoreUnit => task is BinaryTask or MulticlassTask ? 4 : 2;

    public IEnumerable<Tally> Declare()
    {
        yield return new(Patients, 0, 1, Tally.CountNoise, "1, if the patient is tested", (p, _) => [p.Scored.Count]) { IsExternal = true };
        yield return IsPrivate ? PrivateCounts.DeclareScores()
            : new(Scores, 0, 2 * Tables, Tally.SumNoise, "the score and its square, clipped", (p, _) =>
            [.. Enumerable.Range(0, Tables).SelectMany(table => BinScale.Sum(ScoresOf(p.Scored, table), ScoreUnit))]);
        if (IsSurvival)
            yield return new(Times, 0, 2, Tally.SumNoise, "the root of the follow-up time and its square, clipped", (p, _) =>
                BinScale.Sum(p.Scored.Time.Select(RootOf), 1));
        yield return new(Counts, 1, Tables * TableCells, Tally.CountNoise,
            $"1 at the {(IsSurvival ? "interval of time, the " : "")}outcome and the range of the score", (p, totals) =>
                SumByCell(p.Scored, totals, Tables * TableCells, (table, point, _) => (IndexOf(table, point, totals), 1)))
        { IsExternal = task is not RegressionTask };
        if (!IsSurvival && !IsPrivate)
            yield return DeclarePredicted();
        if (task is MulticlassTask || !thresholds.IsEmpty)
            yield return new(Calls, 1, task is MulticlassTask ? Tables * Tables : 4 * thresholds.Length, Tally.CountNoise,
                "1 at the true and the predicted class", (p, _) => CountCalls(p.Scored));
    }

    /// <summary>Gets the number of test patients; at least 1.</summary>
    public static double CountPatients(TallyTotals totals) => Math.Max(1, totals[Patients][0]);

    public static double ToLogit(float probability) => Math.Log(Math.Max(probability, 1e-9) / Math.Max(1.0 - probability, 1e-9));

    public BinScale GetScale(TallyTotals totals, int table) => IsPrivate ? PrivateCounts.ReadScale(totals, CountBins(totals))
        : BinScale.Read(totals[Scores].AsSpan(2 * table, 2), CountPatients(totals), ScoreUnit, CountBins(totals));

    /// <summary>Reads the counts of an output.</summary>
    /// <param name="scales">The totals that have fixed the bins.</param>
    public PairTable ReadTable(TallyTotals totals, TallyTotals scales, int table)
    {
        var (times, bins) = (IsSurvival ? Intervals : 1, CountBins(scales));
        return new PairTable([.. totals[Counts].AsSpan(table * TableCells, times * 2 * bins)], times, bins);
    }

    /// <summary>
    /// Reads the sum of the predictions in a bin, and of a number also the sum of the outcomes, both scaled. With privacy all predict the
    /// middle of their bin.
    /// </summary>
    public (double Predicted, double Measured) ReadSums(TallyTotals totals, int table, int bin) => IsPrivate
        ? (ReadTable(totals, totals, table).Cells.Where(cell => (int)cell.Middle.Score == bin)
        .Sum(cell => cell.Count) / (1 + Math.Exp(-GetScale(totals, table).ValueAt(bin + 0.5))), 0)
        : (totals[Predicted][(table * MaxBins) + bin], task is RegressionTask ? totals[Predicted][MaxBins + bin] : 0);

    /// <summary>Gets where the patients lie in the table of an output.</summary>
    public IEnumerable<PairPoint> Place(ScoredPatients patients, TallyTotals totals, int table)
    {
        var (scale, times) = (GetScale(totals, table), IsSurvival ? GetTimeScale(totals) : default);
        return ScoresOf(patients, table).Select((score, i) => new PairPoint(IsSurvival ? times.PlaceOf(RootOf(patients.Time[i])) : 0.5,
            task is not RegressionTask && patients.Outcome[i] == (task is MulticlassTask ? table : 1), scale.PlaceOf(score)));
    }

    /// <summary>Scales a numeric outcome or its prediction as the dictionary declares, and clips it.</summary>
    public double Scale(float value) => Math.Clamp((value - declared.Typical!.Value) / declared.Spread!.Value, -5, 5);

    private static BinScale GetTimeScale(TallyTotals totals) => BinScale.Read(totals[Times].AsSpan(), CountPatients(totals), 1, Intervals);

    private int CountBins(TallyTotals totals) => model.Plan.HasTotals && CountPatients(totals) >= MinForAllBins ? MaxBins : IsSurvival ? 4
        : MaxBins / 2;

    private int IndexOf(int table, PairPoint point, TallyTotals totals) =>
        (table * TableCells) + PairTable.IndexOf(point, CountBins(totals));

    private double RootOf(float time) => Math.Sqrt(Math.Max(0, time) / declared.Typical!.Value);

    private IEnumerable<double> ScoresOf(ScoredPatients patients, int table) =>
        Enumerable.Range(0, patients.Count).Select(i => patients.Scores[(i * Tables) + table]).Select(score => task switch
        {
            SurvivalTask => score,
            RegressionTask => Scale(score),
            _ => ToLogit(score),
        });

    private Tally DeclarePredicted() => task is RegressionTask
        ? new(Predicted, 1, 2 * MaxBins, Tally.SumNoise, "the prediction and the outcome, scaled, at the range of the score", (p, totals) =>
        [
            .. SumByCell(p.Scored, totals, MaxBins, (_, point, i) => ((int)point.Score, Scale(p.Scored.Scores[i]))),
            .. SumByCell(p.Scored, totals, MaxBins, (_, point, i) => ((int)point.Score, Scale(p.Scored.Outcome[i]))),
        ])
        : new(Predicted, 1, Tables * MaxBins, Tally.SumNoise, "the predicted probability, at the range of the score", (p, totals) =>
            SumByCell(p.Scored, totals, Tables * MaxBins, (table, point, i) =>
                ((table * MaxBins) + (int)point.Score, p.Scored.Scores[(i * Tables) + table])));

    private double[] SumByCell(ScoredPatients patients, TallyTotals totals, int cells,
        Func<int, PairPoint, int, (int Cell, double Value)> add)
    {
        var sums = new double[cells];
        for (var table = 0; table < Tables; table++)
        {
            foreach (var (cell, value) in Place(patients, totals, table).Select((point, i) => add(table, point, i)))
                sums[cell] += value;
        }

        return sums;
    }

    /// <summary>Counts [true, predicted] classes; in a binary task for each threshold.</summary>
    private double[] CountCalls(ScoredPatients patients)
    {
        if (task is MulticlassTask)
            return patients.Count == 0 ? new double[Tables * Tables]
                : [.. Classification.Confusion(patients).Cast<int>().Select(n => (double)n)];
        var counts = new double[4 * thresholds.Length];
        foreach (var (place, threshold) in thresholds.Index())
        {
            for (var i = 0; i < patients.Count; i++)
                counts[(4 * place) + (2 * (int)patients.Outcome[i]) + (patients.Scores[i] >= (float)threshold ? 1 : 0)]++;
        }

        return counts;
    }
}
