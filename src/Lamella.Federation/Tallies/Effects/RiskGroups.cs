namespace Lamella.Federation;

/// <summary>Tallies the survival of groups by predicted risk: a life table, and a Cox regression that compares the groups.</summary>
internal sealed class RiskGroups
{
    public const int Usual = 3;

    private const string CountsName = "life-table";
    private const string MissedName = "life-table-missed";
    private const string PredictedName = "life-table-predicted";
    private const string SizesName = "risk-group-sizes";
    private const int UsualTimes = 5;

    /// <summary>A held-out group has no exact curves, so its noisy ones go on while so many are at risk.</summary>
    public const int MinHeldOutAtRisk = 10;

    /// <summary>Fixed cut-offs can leave a few held-out patients in a group. The sums of fewer would describe their outcomes.</summary>
    public const int MinHeldOutGroup = 10;

    /// <summary>On one computer, so many suffice for a curve and a ratio.</summary>
    private const int MinLocalGroup = 5;

    private readonly StudyProtocol model;

    /// <summary>The first round in which the cut-offs are known.</summary>
    private readonly int cutsRound;

    public RiskGroups(StudyProtocol model, FoldScale score)
    {
        this.model = model;
        Count = model.Analyses!.RiskGroups ?? Usual;
        Times = model.Analyses.Times ?? GetUsualTimes(TallyPlan.ScaleOf(model));
        Cuts = new RiskCuts(model, score, Count);
        cutsRound = model.Plan.Recipe.PermitsExactTotals ? RangeTally.Round + 1 : FoldScale.Rounds;
        var terms = Enumerable.Range(1, Count - 1).Select(group => new FitTerm(Variable: null, group));
        Fit = new StratifiedFit("risk-groups", model, [.. terms], ListDesignRows)
        {
            // Held-out patients are first counted in their groups without outcomes.
            FirstRound = Cuts.AreKept ? cutsRound + 1 : cutsRound,
        };
    }

    public int Count { get; }

    public ImmutableArray<double> Times { get; }

    public RiskCuts Cuts { get; }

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
        Tally[] table = [counts, missed];
        var noisy = table.Select(tally => tally.ServingCurves(OutcomeSum.Count) with { Use = TallyUse.NoisyOutcomes });
        return [.. noisy, .. Fit.Declare()];
    }

    /// <summary>Lists what only held-out patients need: the sizes of their groups, and their predicted survival.</summary>
    public IEnumerable<Tally> DeclareHeldOut()
    {
        if (Cuts.AreKept)
            yield return Tally.OfCounts(SizesName, cutsRound, Count, "1 at the risk group, without the outcome", CountSizes);

        // A model that was trained by a partial likelihood only ranks patients.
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

    /// <summary>
    /// Lists the groups that have totals, which are numbered by their place in this list. The model's cut-offs can leave a group of
    /// held-out patients empty or too small.
    /// </summary>
    public List<int> ListFilled(TallyTotals totals)
    {
        var all = Enumerable.Range(0, Count).ToList();
        if (!Cuts.AreKeptIn(totals))
            return all;

        var sizes = totals.Patients is { } patients ? CountSizes(patients, totals) : [.. totals[SizesName]];
        var needed = Math.Min(totals.Patients is null ? MinHeldOutGroup : MinLocalGroup, sizes.Max());
        return all.FindAll(group => sizes[group] >= needed);
    }

    /// <summary>Gets each patient's place in <see cref="ListFilled"/>. A group that is too small joins the nearest.</summary>
    public IEnumerable<int> AssignGroups(TalliedPatients patients, TallyTotals earlier)
    {
        var filled = ListFilled(earlier);
        return Cuts.Divide(patients, earlier).Select(group => filled.IndexOf(filled.MinBy(other => Math.Abs(other - group))));
    }

    /// <summary>Counts the patients between the cut-offs, before any group joins another.</summary>
    public double[] CountSizes(TalliedPatients patients, TallyTotals earlier) => Tally.Count(Cuts.Divide(patients, earlier), Count);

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
        var filled = totals[CountsName].Chunk(2).Take(ListFilled(totals).Count * Intervals);
        var table = filled.Select(pair => (Censored: pair[0], Events: pair[1])).ToList();
        var ofGroup = table.Skip(group * Intervals).Take(Intervals);
        if (totals.Contains(PredictedName))
        {
            // The predictions have counted the group with far less noise, and its cells are shifted equally to that number.
            var shift = (totals[PredictedName][group * Intervals] - ofGroup.Sum(cell => cell.Censored + cell.Events)) / (2 * Intervals);
            return [.. ofGroup.Select(cell => (cell.Censored + shift, cell.Events + shift))];
        }

        if (Fit.IsSmall(totals))
            return [.. ofGroup];

        // The fit has counted the same patients in two cells, and so with less noise. All cells are shifted equally to its sums.
        var fit = Fit.Count(totals);
        var censoredShift = (fit.Patients - fit.Events - table.Sum(cell => cell.Censored)) / table.Count;
        var eventShift = (fit.Events - table.Sum(cell => cell.Events)) / table.Count;
        return [.. ofGroup.Select(cell => (cell.Censored + censoredShift, cell.Events + eventShift))];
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
