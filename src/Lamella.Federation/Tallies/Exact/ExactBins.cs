namespace Lamella.Federation;

/// <summary>
/// The bins of a study that permits exact totals. Where a group's totals are exact, patients are placed by their rank in exactly counted
/// ranges, and compared with a <see cref="SmoothTable"/>. Otherwise the group gets the noisy bins.
/// </summary>
internal sealed class ExactBins : ScoreBins
{
    private const string OutcomesName = "outcomes", SeriesName = "rank-series", TimeRanksName = "time-ranks";
    private const string BeyondName = "time-beyond";

    /// <summary>A proposed range has about so many patients; a range of time has so many of each risk group.</summary>
    private const int UsualPatients = 5;

    private const int MaxScoreRanges = 40, MaxTimeRanges = 24;

    private readonly StudyProtocol model;

    public ExactBins(StudyProtocol model)
        : base(model)
    {
        this.model = model;
        ScoreRanges = [.. Enumerable.Range(0, Tables).Select(CreateScoreRanges)];
        TimeRanges = new RangeTally("time-ranges", "time", MaxTimeRanges + AnalysesSpec.MaxTimes, ProposeTimes,
            patients => patients.Time.Select(time => (double)time));
    }

    public override int TableRound => RangeTally.Round + 1;

    /// <summary>Gets the ranges of each output.</summary>
    public ImmutableArray<RangeTally> ScoreRanges { get; }

    public RangeTally TimeRanges { get; }

    public int SmallestCell => GetSmallestCell(model);

    /// <summary>Gets the protocol's thresholds on the scale of the ranges.</summary>
    public ImmutableArray<double> Thresholds => [.. (model.Analyses!.Thresholds ?? []).Select(cut => TransformScore((float)cut))];

    private int SeriesCells => SmoothTable.CountCells(IsSurvival);

    private int Classes => Math.Max(2, Tables);

    private RiskGroups RiskGroups => model.Plan.Methods[0].Tally!.Effects.RiskGroups!;

    /// <summary>Gets the fewest patients to whom an outcome is tied. It is never one, whatever the protocol says.</summary>
    public static int GetSmallestCell(StudyProtocol model) => Math.Max(2, model.Reporting.MinimumCell);

    /// <summary>Reads the patients of each class, or without and with the event.</summary>
    public static int[] ReadOutcomes(TallyTotals totals) => [.. totals[OutcomesName].Select(count => (int)count)];

    public override PairTable ReadTable(TallyTotals totals, TallyTotals scales, int output)
    {
        if (!totals.IsExact)
            return base.ReadTable(totals, scales, output);
        return CreateTable(totals).Read(ReadSeries(totals, output), CountEvents(totals, output));
    }

    /// <summary>Estimates the patients with an output's class in neighbouring ranges of its score.</summary>
    public double[] EstimateEvents(TallyTotals totals, int output, IReadOnlyList<double> sizes) =>
        CreateTable(totals).Spread(ReadSeries(totals, output), CountEvents(totals, output), sizes);

    public override IEnumerable<PairPoint> Place(ScoredPatients patients, TallyTotals totals, int output) =>
        totals.IsExact ? Rank(patients, totals, output).Select(CreateTable(totals).Place) : base.Place(patients, totals, output);

    protected override IEnumerable<Tally> DeclareScales()
    {
        // All models must get the same ranges of time, or their differences would be narrower still.
        var tallies = base.DeclareScales().Select(tally => tally with { IsAboutModel = tally.Name != Times }).ToList();
        tallies.AddRange(ScoreRanges.SelectMany(ranges => ranges.Declare()));
        if (!IsSurvival)
            return tallies;

        var histogram = Tally.OfCounts(TimeRanksName, round: 1, RankScale.Ranges, "1 at a narrow range of the time", CountTimes);
        var beyond = Tally.OfExactCounts(BeyondName, round: 1, AnalysesSpec.MaxTimes, "1 at each stated time that has passed", CountBeyond);
        var ofTime = TimeRanges.Declare().Prepend(beyond).Prepend(histogram);
        tallies.AddRange(ofTime.Select(tally => tally with { Use = TallyUse.Exact, IsAboutModel = false }));
        return tallies;
    }

    protected override IEnumerable<Tally> DeclareTables()
    {
        foreach (var tally in base.DeclareTables())
            yield return tally with { Use = TallyUse.WithNoise };
        if (model.Task is RegressionTask)
            yield break;

        yield return Tally.OfExactCounts(OutcomesName, round: 0, Classes, "1 at the outcome", CountOutcomes);

        var ranks = IsSurvival ? "ranks of the score and the time" : "rank of the score";
        var series = Tally.OfSums(SeriesName, TableRound, Tables * SeriesCells, $"a few cosines of the {ranks}, by outcome", SumSeries);
        yield return series with { Use = TallyUse.Exact, Kind = OutcomeSum.Curve };
    }

    private SmoothTable CreateTable(TallyTotals totals) => new(IsSurvival, CountPatients(totals), totals.Hidden);

    private ImmutableArray<double> ReadSeries(TallyTotals totals, int output) =>
        totals[SeriesName].Slice(output * SeriesCells, SeriesCells);

    private int CountEvents(TallyTotals totals, int output) => ReadOutcomes(totals)[ClassOf(output)];

    private RangeTally CreateScoreRanges(int output) => new(
        $"score-ranges-{output + 1}",
        "score",
        cells: MaxScoreRanges + AnalysesSpec.MaxThresholds,
        totals => ProposeScores(totals, output),
        patients => TransformScores(patients, output));

    private ProposedRanges ProposeScores(TallyTotals totals, int output)
    {
        var scale = GetRankScale(totals, output, bins: 1);
        var shares = ListShares(totals, groups: 1, MaxScoreRanges);
        return new ProposedRanges([.. shares.Select(scale.ValueAt)], Thresholds, scale.PlaceOf);
    }

    private ProposedRanges ProposeTimes(TallyTotals totals)
    {
        var groups = RiskGroups;
        var scale = new RankScale(GetFineTimeScale(totals), totals[TimeRanksName].AsSpan(), bins: 1);
        var ends = ListShares(totals, groups.Count, MaxTimeRanges).Select(share => FirstTable.Short(RestoreTime(scale.ValueAt(share))));
        return new ProposedRanges([.. ends.Where(end => end > 0)], groups.Times, time => scale.PlaceOf(TransformTime((float)time)))
        {
            IsClosedAbove = true,
            Cut = groups.Times.Where((_, stated) => totals[BeyondName][stated] == 0).Min(time => (double?)time),
        };
    }

    /// <summary>Lists the share of the patients below each proposed edge.</summary>
    private IEnumerable<double> ListShares(TallyTotals totals, int groups, int maxRanges)
    {
        var patientsOfRange = groups * Math.Max(UsualPatients, SmallestCell);
        var ranges = Math.Clamp((int)CountPatients(totals) / patientsOfRange, 1, maxRanges);
        return Enumerable.Range(1, ranges - 1).Select(edge => (double)edge / ranges);
    }

    private BinScale GetFineTimeScale(TallyTotals totals) => GetTimeScale(totals) with { Bins = RankScale.Ranges };

    private IEnumerable<PairPoint> Rank(ScoredPatients patients, TallyTotals totals, int output)
    {
        var times = IsSurvival ? TimeRanges.Rank(patients, totals) : null;
        foreach (var (row, score) in ScoreRanges[output].Rank(patients, totals).Index())
            yield return new PairPoint(times?[row] ?? 0.5, patients.Outcome[row] == ClassOf(output), score);
    }

    private double[] CountTimes(TalliedPatients patients, TallyTotals earlier)
    {
        var scale = GetFineTimeScale(earlier);
        return Tally.Count(patients.Scored.Time.Select(time => (int)scale.PlaceOf(TransformTime(time))), RankScale.Ranges);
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
