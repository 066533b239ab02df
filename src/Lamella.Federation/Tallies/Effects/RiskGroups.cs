namespace Lamella.Federation;

/// <summary>Tallies the survival of groups by predicted risk: a life table, and a Cox regression that compares the groups.</summary>
internal sealed class RiskGroups
{
    public const int Usual = 3;

    private const string CountsName = "life-table", MissedName = "life-table-missed";
    private const string SizesName = "risk-group-sizes";
    private const int UsualTimes = 5;

    /// <summary>The first round in which the cut-offs are known.</summary>
    private const int CutsRound = RangeTally.Round + 1;

    /// <summary>Fixed cut-offs can leave a few held-out patients in a group. The sums of fewer would describe their outcomes.</summary>
    public const int MinHeldOutGroup = 10;

    private readonly StudyProtocol model;

    public RiskGroups(StudyProtocol model)
    {
        this.model = model;
        Count = model.Analyses!.RiskGroups ?? Usual;
        Times = model.Analyses.Times ?? GetUsualTimes(TallyPlan.ScaleOf(model));
        var terms = Enumerable.Range(1, Count - 1).Select(group => new FitTerm(Variable: null, group));
        Fit = new StratifiedFit("risk-groups", model, [.. terms], ListDesignRows)
        {
            // Held-out patients are first counted in their groups without outcomes.
            FirstRound = CutsRound + 1,
        };
    }

    public int Count { get; }

    public ImmutableArray<double> Times { get; }

    /// <summary>Gets the regression that compares each group with that of the lowest risk.</summary>
    public StratifiedFit Fit { get; }

    /// <summary>Gets the number of intervals: one up to each time, and one after the last.</summary>
    private int Intervals => Times.Length + 1;

    /// <summary>Gets equal, round steps through the usual follow-up.</summary>
    public static ImmutableArray<double> GetUsualTimes(Variable time, int count = UsualTimes)
    {
        var exactStep = (time.Typical!.Value + time.Spread!.Value) / count;
        var step = ListRoundSteps(time, exactStep).MinBy(candidate => Math.Abs(Math.Log(candidate / exactStep)));
        return [.. Enumerable.Range(1, count).Select(i => Math.Round(i * step, 9))];
    }

    /// <summary>With a constant hazard, <c>S(t) = exp(-exp(score) t / typical time)</c>.</summary>
    public static double PredictSurvival(SurvivalTask task, float score, double time) =>
        Math.Exp(-Math.Exp(score + Math.Log(time / task.TypicalTime!.Value)));

    public IEnumerable<Tally> Declare()
    {
        var counts = Tally.OfCounts(CountsName, Fit.FirstRound, cells: Count * Intervals * 2,
            "1 at the risk group, the interval of time and the outcome", CountOutcomes);
        var missed = Tally.OfCounts(MissedName, Fit.FirstRound, cells: Count * Times.Length,
            "if censored, how much more or less than half of that interval the patient missed", SumMissed);
        return [counts with { Use = TallyUse.OtherModels }, missed with { Use = TallyUse.OtherModels }, .. Fit.Declare()];
    }

    /// <summary>Declares what only held-out patients need: their numbers between the model's cut-offs.</summary>
    public Tally DeclareSizes() => Tally.OfCounts(SizesName, CutsRound, Count, "1 at the risk group, without the outcome",
        (patients, earlier) => RiskDivision.CountSizes(FindFixedCuts(earlier) ?? [], patients.Scored.Scores, Count));

    /// <summary>Gets the cut-offs that divide held-out patients; null if they are cut again.</summary>
    /// <param name="ofTraining">Those of the patients who trained; null without any.</param>
    public ImmutableArray<double>? FixCuts(ImmutableArray<double>? ofTraining, Rescaling? rescaling)
    {
        if (model.Analyses!.IsOfSecondVersion)
            return null;
        if (model.IsEvaluation)
            return model.Analyses.RiskCuts;
        return ofTraining is { } cuts && rescaling is not null ? rescaling.ApplyToCuts(cuts) : ofTraining;
    }

    /// <summary>Divides a group by its exact totals, unless they come with a division.</summary>
    public RiskDivision Divide(TallyTotals totals)
    {
        if (totals.Division is { } given)
            return given;
        if (FindFixedCuts(totals) is { } cuts)
            return DivideAt(cuts, totals);

        var own = model.Plan.Methods[0].Tally!.Exact!.Survival!.ReadCuts(totals);
        return RiskDivision.AtOwnCuts(own, Count, isHeldOut: totals.Development is not null);
    }

    /// <summary>Divides held-out patients who were counted between the model's cut-offs.</summary>
    public static RiskDivision DivideAt(ImmutableArray<double> cuts, TallyTotals totals) =>
        RiskDivision.AtFixedCuts(cuts, totals[SizesName], MinHeldOutGroup);

    /// <inheritdoc cref="RiskDivision.Assign"/>
    public IEnumerable<int> AssignGroups(TalliedPatients patients, TallyTotals earlier) => Divide(earlier).Assign(patients.Scored.Scores);

    /// <summary>Reads the noisy life table of a model that is not the primary one: each filled group's patients in each interval.</summary>
    public List<LifeCounts> ReadCounts(TallyTotals totals)
    {
        var pairs = totals[CountsName].Chunk(2).Select(pair => (Censored: pair[0], Events: pair[1]));
        var tables = pairs.Chunk(Intervals).Zip(totals[MissedName].Chunk(Times.Length));
        return [.. tables.Take(Divide(totals).Filled.Count).Select(table => new LifeCounts([.. table.First], [.. table.Second]))];
    }

    private ImmutableArray<double>? FindFixedCuts(TallyTotals totals)
    {
        if (totals.Development is not { } training)
            return null;
        return FixCuts(ExactVote.HasPassed(training) ? Divide(training).Cuts : null, model.Plan.Methods[0].Tally!.ReadRescaling(training));
    }

    private static double[] ListRoundSteps(Variable time, double exactStep)
    {
        var unit = time.Unit.Length > 0 ? time.Unit : time.Name;
        if (unit.Contains("day", StringComparison.OrdinalIgnoreCase) && exactStep > 20)
            return [30, 90, 180, 365, 730, 1825];
        if (unit.Contains("month", StringComparison.OrdinalIgnoreCase) && exactStep > 1)
            return [1, 3, 6, 12, 24, 60];

        var powerOfTen = Math.Pow(10, Math.Floor(Math.Log10(exactStep)));
        return [powerOfTen, 2 * powerOfTen, 5 * powerOfTen, 10 * powerOfTen];
    }

    private int IntervalOf(float time) => Times.Count(end => time > (float)end);

    private IEnumerable<double[]?> ListDesignRows(TalliedPatients patients, TallyTotals earlier) =>
        AssignGroups(patients, earlier).Select(group => ClinicalTerms.GetIndicators(group, Count));

    /// <summary>Counts the patients by [group, interval, outcome].</summary>
    private double[] CountOutcomes(TalliedPatients patients, TallyTotals earlier)
    {
        var cells = new double[Count * Intervals * 2];
        foreach (var (row, group) in AssignGroups(patients, earlier).Index())
        {
            var interval = IntervalOf(patients.Scored.Time[row]);
            var outcome = (int)patients.Scored.Outcome[row];
            cells[(2 * ((group * Intervals) + interval)) + outcome]++;
        }

        return cells;
    }

    private double[] SumMissed(TalliedPatients patients, TallyTotals earlier)
    {
        var cells = new double[Count * Times.Length];
        foreach (var (row, group) in AssignGroups(patients, earlier).Index())
        {
            var time = patients.Scored.Time[row];
            var interval = IntervalOf(time);
            var isCensored = patients.Scored.Outcome[row] == 0;
            if (!isCensored || interval == Times.Length)
                continue;

            var start = interval == 0 ? 0 : Times[interval - 1];
            var end = Times[interval];
            var missedShare = Math.Clamp((end - time) / (end - start), 0, 1);
            cells[(group * Times.Length) + interval] += missedShare - 0.5;
        }

        return cells;
    }
}
