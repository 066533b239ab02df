namespace Lamella.Federation;

/// <summary>Tallies the survival of groups by predicted risk: a life table, and a Cox regression that compares the groups.</summary>
internal sealed class RiskGroups
{
    public const int Usual = 3;

    private const string Name = "life-table", Missed = $"{Name}-missed";
    private const int UsualTimes = 5;

    /// <summary>The quantiles of the normal distribution that give two, three and four equal groups.</summary>
    private static readonly double[][] Borders = [[0], [-0.4307, 0.4307], [-0.6745, 0, 0.6745]];

    private readonly FoldScale score;

    public RiskGroups(StudyProtocol model, FoldScale score)
    {
        this.score = score;
        (Count, Times) = (model.Analyses!.RiskGroups ?? Usual, model.Analyses.Times ?? GetUsualTimes(TallyPlan.ScaleOf(model)));
        Fit = new("risk-groups", model, [.. Enumerable.Range(1, Count - 1).Select(group => new FitTerm(null, group))],
            (p, totals) => Divide(p, totals).Select(group => ClinicalTerms.Compare(group, Count)));
    }

    public int Count { get; }

    public ImmutableArray<double> Times { get; }

    /// <summary>Gets the regression that compares each group with that of the lowest risk.</summary>
    public StratifiedFit Fit { get; }

    /// <summary>Gets equal, round steps through the usual follow-up.</summary>
    public static ImmutableArray<double> GetUsualTimes(Variable time)
    {
        var rough = (time.Typical!.Value + time.Spread!.Value) / UsualTimes;
        var power = Math.Pow(10, Math.Floor(Math.Log10(rough)));
        bool IsIn(string unit) => (time.Unit.Length > 0 ? time.Unit : time.Name).Contains(unit, StringComparison.OrdinalIgnoreCase);
        double[] round = IsIn("day") && rough > 20 ? [30, 90, 180, 365, 730, 1825]
            : IsIn("month") && rough > 1 ? [1, 3, 6, 12, 24, 60] : [power, 2 * power, 5 * power, 10 * power];
        var step = round.MinBy(candidate => Math.Abs(Math.Log(candidate / rough)));
        return [.. Enumerable.Range(1, UsualTimes).Select(i => Math.Round(i * step, 9))];
    }

    public IEnumerable<Tally> Declare() =>
    [
        new(Name, FoldScale.Rounds, Count * 2 * (Times.Length + 1), Tally.CountNoise,
            "1 at the risk group, the interval of time and the outcome", Sum),
        new(Missed, FoldScale.Rounds, Count * Times.Length, Tally.CountNoise,
            "if censored, how much more or less than half of that interval the patient missed", SumMissed),
        .. Fit.Declare(),
    ];

    /// <summary>Reads the survival of a group, from 0 for the lowest risk.</summary>
    public List<SurvivalPoint> ReadSurvival(TallyTotals totals, int group, double overlap) =>
        LifeTable.Read(Times, ReadCounts(totals, group), totals[Missed].Slice(group * Times.Length, Times.Length), totals.CountNoise,
            overlap);

    /// <summary>Reads the patients and events of a group, with noise.</summary>
    public (double Patients, double Events) CountGroup(TallyTotals totals, int group) => ReadCounts(totals, group) is var counts
        ? (counts.Sum(count => count.Censored + count.Events), counts.Sum(count => count.Events)) : default;

    /// <summary>
    /// The fit has counted the same patients in fewer cells, so the table is shifted to its sums unless it lacks a hospital.
    /// </summary>
    private ImmutableArray<(double Censored, double Events)> ReadCounts(TallyTotals totals, int group)
    {
        var (pairs, (patients, events)) = (totals[Name].Chunk(2).ToList(), Fit.Count(totals));
        var (censoredShift, eventShift) = ((patients - events - pairs.Sum(p => p[0])) / pairs.Count,
            (events - pairs.Sum(p => p[1])) / pairs.Count);
        var share = totals.Parts.Any(Fit.IsSmall) ? 0 : 1;
        return [.. pairs.Skip(group * (Times.Length + 1)).Take(Times.Length + 1)
            .Select(p => (p[0] + (share * censoredShift), p[1] + (share * eventShift)))];
    }

    private int IntervalOf(float time) => Times.Count(end => time > (float)end);

    private IEnumerable<int> Divide(TalliedPatients patients, TallyTotals totals) =>
        score.Standardise(patients, totals).Select(value => Borders[Count - 2].Count(border => value >= border));

    private double[] Sum(TalliedPatients patients, TallyTotals totals)
    {
        var cells = new double[Count * 2 * (Times.Length + 1)];
        foreach (var (group, time, outcome) in Divide(patients, totals).Zip(patients.Scored.Time, patients.Scored.Outcome))
            cells[(2 * ((group * (Times.Length + 1)) + IntervalOf(time))) + (int)outcome]++;
        return cells;
    }

    private double[] SumMissed(TalliedPatients patients, TallyTotals totals)
    {
        var cells = new double[Count * Times.Length];
        foreach (var (group, time, outcome) in Divide(patients, totals).Zip(patients.Scored.Time, patients.Scored.Outcome))
        {
            if (outcome == 0 && IntervalOf(time) is var i && i < Times.Length)
                cells[(group * Times.Length) + i] += Math.Clamp((Times[i] - time) / (Times[i] - Times.ElementAtOrDefault(i - 1)), 0,
                    1) - 0.5;
        }

        return cells;
    }
}
