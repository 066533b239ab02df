namespace Lamella.Federation;

/// <summary>Tallies the survival of groups by predicted risk: a life table, and a Cox regression that compares the groups.</summary>
internal sealed class RiskGroups
{
    public const int Usual = 3;

    private const string CountsName = "life-table";
    private const string MissedName = "life-table-missed";
    private const string PredictedName = "life-table-predicted";
    private const int UsualTimes = 5;

    /// <summary>A held-out group has no exact curves, so its noisy ones go on while so many are at risk.</summary>
    public const int MinHeldOutAtRisk = 10;

    /// <summary>The quantiles of the normal distribution that give two, three and four equal groups.</summary>
    private static readonly double[][] Borders = [[0], [-0.4307, 0.4307], [-0.6745, 0, 0.6745]];

    private readonly StudyProtocol model;
    private readonly FoldScale score;

    public RiskGroups(StudyProtocol model, FoldScale score)
    {
        this.model = model;
        this.score = score;
        Count = model.Analyses!.RiskGroups ?? Usual;
        Times = model.Analyses.Times ?? GetUsualTimes(TallyPlan.ScaleOf(model));
        var terms = Enumerable.Range(1, Count - 1).Select(group => new FitTerm(Variable: null, group));
        Fit = new StratifiedFit("risk-groups", model, [.. terms], ListDesignRows)
        {
            FirstRound = model.Plan.Recipe.PermitsExactTotals ? RangeTally.Round + 1 : FoldScale.Rounds,
        };
    }

    public int Count { get; }

    public ImmutableArray<double> Times { get; }

    /// <summary>Gets the regression that compares each group with that of the lowest risk.</summary>
    public StratifiedFit Fit { get; }

    /// <summary>Gets the number of intervals: one up to each time, and one after the last.</summary>
    private int Intervals => Times.Length + 1;

    /// <summary>Gets equal, round steps through the usual follow-up.</summary>
    public static ImmutableArray<double> GetUsualTimes(Variable time)
    {
        var exactStep = (time.Typical!.Value + time.Spread!.Value) / UsualTimes;
        var step = ListRoundSteps(time, exactStep).MinBy(candidate => Math.Abs(Math.Log(candidate / exactStep)));
        return [.. Enumerable.Range(1, UsualTimes).Select(i => Math.Round(i * step, 9))];
    }

    /// <summary>With a constant hazard, <c>S(t) = exp(-exp(score) t / typical time)</c>.</summary>
    public static double PredictSurvival(SurvivalTask task, float score, double time) =>
        Math.Exp(-Math.Exp(score + Math.Log(time / task.TypicalTime!.Value)));

    public IEnumerable<Tally> Declare()
    {
        var counts = Tally.OfCounts(CountsName, FoldScale.Rounds, cells: Count * Intervals * 2,
            "1 at the risk group, the interval of time and the outcome", CountOutcomes);
        var missed = Tally.OfCounts(MissedName, FoldScale.Rounds, cells: Count * Times.Length,
            "if censored, how much more or less than half of that interval the patient missed", SumMissed);
        Tally[] table = [counts, missed];
        var noisy = table.Select(tally => tally.ServingCurves(OutcomeSum.Count) with { Use = TallyUse.NoisyOutcomes });
        return [.. noisy, .. Fit.Declare()];
    }

    /// <summary>Lists the predicted survival of held-out patients. A model that was trained by a partial likelihood has none.</summary>
    public IEnumerable<Tally> DeclarePredicted()
    {
        if (model.Task is not SurvivalTask { TypicalTime: not null })
            yield break;
        yield return Tally.OfSums(PredictedName, Fit.FirstRound, Count * Intervals, "the predicted survival, at the risk group",
            SumPredicted);
    }

    /// <summary>Reads a group's mean predicted survival at one of the <see cref="Times"/>; null if the totals lack it.</summary>
    public double? ReadPredicted(TallyTotals totals, int group, double time)
    {
        if (!totals.Contains(PredictedName))
            return null;
        var sums = totals[PredictedName].Slice(group * Intervals, Intervals);
        return Math.Clamp(sums[1 + Times.IndexOf(time)] / sums[0], 0, 1);
    }

    /// <summary>Reads the survival of a group, from 0 for the lowest risk.</summary>
    public List<SurvivalPoint> ReadSurvival(TallyTotals totals, int group, double varianceFactor)
    {
        var missed = totals[MissedName].Slice(group * Times.Length, Times.Length);
        var minAtRisk = totals.Hidden is null ? Tally.MinGroup : MinHeldOutAtRisk;
        return LifeTable.Read(Times, ReadCounts(totals, group), missed, totals.CountNoise, varianceFactor, minAtRisk);
    }

    /// <summary>Reads the patients and events of a group, with noise.</summary>
    public (double Patients, double Events) CountGroup(TallyTotals totals, int group)
    {
        var counts = ReadCounts(totals, group);
        return (counts.Sum(count => count.Censored + count.Events), counts.Sum(count => count.Events));
    }

    /// <summary>Gets each patient's group, from 0 for the lowest risk.</summary>
    public IEnumerable<int> AssignGroups(TalliedPatients patients, TallyTotals earlier)
    {
        if (earlier.Patients is not null)
            return DivideByRank(patients.Scored.Scores);
        if (earlier.IsExact)
            return model.Plan.Methods[0].Tally!.Exact!.Survival!.AssignGroups(patients, earlier);

        var borders = Borders[Count - 2];
        return score.Standardise(patients, earlier).Select(risk => borders.Count(border => risk >= border));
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

    private ImmutableArray<(double Censored, double Events)> ReadCounts(TallyTotals totals, int group)
    {
        var table = totals[CountsName].Chunk(2).Select(pair => (Censored: pair[0], Events: pair[1])).ToList();
        var ofGroup = table.Skip(group * Intervals).Take(Intervals);
        if (Fit.IsSmall(totals))
            return [.. ofGroup];

        // The fit has counted the same patients in two cells, and so with less noise. All cells are shifted equally to its sums.
        var fit = Fit.Count(totals);
        var censoredShift = (fit.Patients - fit.Events - table.Sum(cell => cell.Censored)) / table.Count;
        var eventShift = (fit.Events - table.Sum(cell => cell.Events)) / table.Count;
        return [.. ofGroup.Select(cell => (cell.Censored + censoredShift, cell.Events + eventShift))];
    }

    private int IntervalOf(float time) => Times.Count(end => time > (float)end);

    /// <summary>Divides scores into equal groups. Equal scores stay together, which can leave the last groups empty.</summary>
    private IEnumerable<int> DivideByRank(float[] scores)
    {
        var sorted = scores.Order().ToList();
        var starts = Enumerable.Range(1, Count - 1).Select(group => sorted[group * sorted.Count / Count]).Except([sorted[0]]).ToList();
        return scores.Select(risk => starts.Count(start => risk >= start));
    }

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

    /// <summary>Sums the survival of each group at 0, which counts its patients, and at each time.</summary>
    private double[] SumPredicted(TalliedPatients patients, TallyTotals earlier)
    {
        var task = (SurvivalTask)model.Task;
        var cells = new double[Count * Intervals];
        foreach (var (group, risk) in AssignGroups(patients, earlier).Zip(patients.Scored.Scores))
        {
            foreach (var (i, time) in Times.Prepend(0).Index())
                cells[(group * Intervals) + i] += PredictSurvival(task, risk, time);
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
