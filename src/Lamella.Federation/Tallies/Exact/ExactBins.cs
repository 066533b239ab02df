namespace Lamella.Federation;

/// <summary>Places patients by their rank in exactly counted ranges, and tallies a <see cref="SmoothTable"/> of their outcomes.</summary>
internal sealed class ExactBins
{
    /// <summary>The round that fills the tables.</summary>
    public const int TableRound = RangeTally.Round + 1;

    private const string OutcomesName = "outcomes", SeriesName = "rank-series", TimeRanksName = "time-ranks";
    private const string BeyondName = "time-beyond";

    /// <summary>A proposed range has about so many patients; a range of time has so many of each risk group.</summary>
    private const int UsualPatients = 5;

    private const int MaxScoreRanges = 40, MaxTimeRanges = 24;

    private readonly StudyProtocol model;

    public ExactBins(StudyProtocol model, ScoreBins scores)
    {
        this.model = model;
        Scores = scores;
        Ties = TiedTimes.Of(model);
        ScoreRanges = [.. Enumerable.Range(0, Tables).Select(CreateScoreRanges)];
        TimeRanges = new RangeTally("time-ranges", "time", MaxTimeRanges + AnalysesSpec.MaxTimes, ProposeTimes,
            patients => patients.Time.Select(time => (double)time));
    }

    public ScoreBins Scores { get; }

    /// <inheritdoc cref="TiedTimes.Of"/>
    public TiedTimes? Ties { get; }

    /// <summary>Gets the ranges of each output.</summary>
    public ImmutableArray<RangeTally> ScoreRanges { get; }

    public RangeTally TimeRanges { get; }

    public int SmallestCell => GetSmallestCell(model);

    /// <summary>Gets the protocol's thresholds on the scale of the ranges.</summary>
    public ImmutableArray<double> Thresholds => [.. (model.Analyses!.Thresholds ?? []).Select(cut => Scores.TransformScore((float)cut))];

    private int SeriesCells => SmoothTable.CountCells(IsSurvival);

    private bool IsSurvival => model.Task is SurvivalTask;

    private int Tables => Scores.Tables;

    private int Classes => Math.Max(2, Tables);

    private RiskGroups RiskGroups => model.Plan.Methods[0].Tally!.Effects.RiskGroups!;

    /// <summary>Gets the fewest patients to whom an outcome is tied. It is never one, whatever the protocol says.</summary>
    public static int GetSmallestCell(StudyProtocol model) => Math.Max(2, model.Reporting.MinimumCell);

    /// <summary>Reads the patients of each class, or without and with the event.</summary>
    public static int[] ReadOutcomes(TallyTotals totals) => [.. totals[OutcomesName].Select(count => (int)count)];

    public PairTable ReadTable(TallyTotals totals, int output) =>
        CreateTable(totals).Read(ReadSeries(totals, output), CountEvents(totals, output));

    /// <summary>Estimates the patients with an output's class in neighbouring ranges of its score.</summary>
    public double[] EstimateEvents(TallyTotals totals, int output, IReadOnlyList<double> sizes) =>
        CreateTable(totals).Spread(ReadSeries(totals, output), CountEvents(totals, output), sizes);

    /// <summary>Gets where the patients lie in the table of an output.</summary>
    public IEnumerable<PairPoint> Place(ScoredPatients patients, TallyTotals totals, int output) =>
        Rank(patients, totals, output).Select(CreateTable(totals).Place);

    public IEnumerable<Tally> Declare()
    {
        var tallies = ScoreRanges.SelectMany(ranges => ranges.Declare()).ToList();
        if (IsSurvival)
            tallies.AddRange(DeclareTimes().Select(tally => tally with { IsAboutModel = false }));
        if (model.Task is RegressionTask)
            return tallies;

        var words = $"a few cosines of the {(IsSurvival ? "ranks of the score and the time" : "rank of the score")}, by outcome";
        tallies.Add(Tally.OfExactCounts(OutcomesName, round: 0, Classes, "1 at the outcome", CountOutcomes));
        tallies.Add(Tally.OfSums(SeriesName, TableRound, Tables * SeriesCells, words, SumSeries));
        return tallies;
    }

    private IEnumerable<Tally> DeclareTimes() =>
    [
        Tally.OfCounts(TimeRanksName, round: 1, RankScale.Ranges, "1 at a narrow range of the time", CountTimes),
        Tally.OfExactCounts(BeyondName, round: 1, AnalysesSpec.MaxTimes, "1 at each stated time that has passed", CountBeyond),
        .. TimeRanges.Declare(),
    ];

    /// <summary>Gets the outcome that an output predicts.</summary>
    private int ClassOf(int output) => Tables > 1 ? output : 1;

    private SmoothTable CreateTable(TallyTotals totals) => new(IsSurvival, ScoreBins.CountPatients(totals));

    private ImmutableArray<double> ReadSeries(TallyTotals totals, int output) =>
        totals[SeriesName].Slice(output * SeriesCells, SeriesCells);

    private int CountEvents(TallyTotals totals, int output) => ReadOutcomes(totals)[ClassOf(output)];

    private RangeTally CreateScoreRanges(int output) => new(
        $"score-ranges-{output + 1}",
        "score",
        cells: MaxScoreRanges + AnalysesSpec.MaxThresholds,
        totals => ProposeScores(totals, output),
        patients => Scores.TransformScores(patients, output));

    private ProposedRanges ProposeScores(TallyTotals totals, int output)
    {
        var scale = Scores.GetRankScale(totals, output, bins: 1);
        var shares = ListShares(totals, groups: 1, MaxScoreRanges);
        return new ProposedRanges([.. shares.Select(scale.ValueAt)], Thresholds, scale.PlaceOf);
    }

    private ProposedRanges ProposeTimes(TallyTotals totals)
    {
        var groups = RiskGroups;
        var scale = new RankScale(GetFineTimeScale(totals), totals[TimeRanksName].AsSpan(), bins: 1);
        var roots = ListShares(totals, groups.Count, MaxTimeRanges).Select(scale.ValueAt);
        var ends = roots.Select(root => FirstTable.Short(Scores.RestoreTime(root))).Where(end => end > 0);
        return new ProposedRanges([.. ends], groups.Times, time => scale.PlaceOf(Scores.TransformTime((float)time)))
        {
            IsClosedAbove = true,
            Cut = groups.Times.Where((_, stated) => totals[BeyondName][stated] == 0).Min(time => (double?)time),
        };
    }

    /// <summary>Lists the share of the patients below each proposed edge.</summary>
    private IEnumerable<double> ListShares(TallyTotals totals, int groups, int maxRanges)
    {
        var patientsOfRange = groups * Math.Max(UsualPatients, SmallestCell);
        var ranges = Math.Clamp((int)ScoreBins.CountPatients(totals) / patientsOfRange, 1, maxRanges);
        return Enumerable.Range(1, ranges - 1).Select(edge => (double)edge / ranges);
    }

    private static BinScale GetFineTimeScale(TallyTotals totals) => ScoreBins.GetTimeScale(totals, RankScale.Ranges);

    private IEnumerable<PairPoint> Rank(ScoredPatients patients, TallyTotals totals, int output)
    {
        var times = IsSurvival ? TimeRanges.Rank(patients, totals) : null;
        foreach (var (row, score) in ScoreRanges[output].Rank(patients, totals).Index())
            yield return new PairPoint(times?[row] ?? 0.5, patients.Outcome[row] == ClassOf(output), score);
    }

    private double[] CountTimes(TalliedPatients patients, TallyTotals earlier)
    {
        var scale = GetFineTimeScale(earlier);
        return Tally.Count(patients.Scored.Time.Select(time => (int)scale.PlaceOf(Scores.TransformTime(time))), RankScale.Ranges);
    }

    private double[] CountBeyond(TalliedPatients patients, TallyTotals earlier)
    {
        var counts = new double[AnalysesSpec.MaxTimes];
        foreach (var (cell, stated) in RiskGroups.Times.Index())
            counts[cell] = patients.Scored.Time.Count(time => time > (float)stated);
        return counts;
    }

    private double[] CountOutcomes(TalliedPatients patients, TallyTotals earlier) =>
        Tally.Count(patients.Scored.Outcome.Select(outcome => (int)outcome), Classes);

    private double[] SumSeries(TalliedPatients patients, TallyTotals earlier)
    {
        var sums = new List<double>();
        for (var output = 0; output < Tables; output++)
        {
            var ranks = Rank(patients.Scored, earlier, output);
            sums.AddRange(CreateTable(earlier).Sum(Ties?.Mark(ranks, patients.Scored.Time, earlier) ?? ranks));
        }

        return [.. sums];
    }
}
