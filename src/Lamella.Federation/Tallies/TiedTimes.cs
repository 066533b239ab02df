namespace Lamella.Federation;

/// <summary>
/// Finds the times that many patients share, such as whole years, and counts their outcomes. A <see cref="PairTable"/> needs them for
/// Harrell's rule. A fine histogram without outcomes shows these times, and a further round counts only at them.
/// </summary>
/// <param name="typical">The dictionary's typical time.</param>
internal sealed class TiedTimes(double typical)
{
    public const string HistogramName = "fine-times", OutcomesName = "tied-times";
    public const int HistogramCells = 256, OutcomeCells = 2 * MaxTimes;

    private const int MaxTimes = 32;

    /// <summary>A cell spans 3 % of its time, from a 90th of the typical time to 23 times as much. The first cell is the time 0.</summary>
    private const double CellWidth = 0.03, MinLogarithm = -4.5;

    /// <summary>A frequent time has so many patients, so many deviations of the noise, and so many times those of each neighbour.</summary>
    private const double MinPatients = 5, MinDeviations = 3.5, MinLead = 2;

    /// <summary>Gets the counter of a model; null unless it predicts survival.</summary>
    public static TiedTimes? Of(StudyProtocol model) =>
        model is { Task: SurvivalTask, Analyses.IsOfSecondVersion: false } ? new TiedTimes(TallyPlan.ScaleOf(model).Typical!.Value) : null;

    /// <summary>Reads the patients at each frequent time, by its cell of the histogram.</summary>
    public static Dictionary<int, TiedPatientCounts> Read(TallyTotals totals)
    {
        var counts = totals[OutcomesName].Chunk(2).Select(pair => new TiedPatientCounts(Math.Max(0, pair[0]), Math.Max(0, pair[1])));
        return FindFrequent(totals).Zip(counts).ToDictionary();
    }

    /// <summary>Lists the cells of the frequent times, from the fullest. Times without ties fill their neighbours too.</summary>
    public static List<int> FindFrequent(TallyTotals totals)
    {
        // Most cells are empty, so the negative counts measure the noise.
        var counts = totals[HistogramName];
        var noise = Math.Sqrt(counts.Where(count => count < 0).Select(count => count * count).DefaultIfEmpty().Average());
        var fewest = Math.Max(MinPatients, MinDeviations * noise);
        var frequent = Enumerable.Range(0, HistogramCells).Where(cell => counts[cell] >= fewest && StandsOut(cell));
        return [.. frequent.OrderByDescending(cell => counts[cell]).Take(MaxTimes)];

        bool StandsOut(int cell) =>
            counts[cell] >= MinLead * Math.Max(counts.ElementAtOrDefault(cell - 1), counts.ElementAtOrDefault(cell + 1));
    }

    /// <summary>Lists the tallies of a study without differential privacy. They are the same for all its models.</summary>
    public IEnumerable<Tally> Declare()
    {
        var histogram = Tally.OfCounts(HistogramName, round: 0, HistogramCells, "1 at a very narrow range of the time", CountTimes);
        var outcomes = Tally.OfCounts(OutcomesName, round: 1, OutcomeCells, "1 at the outcome, if many share the time", CountOutcomes);
        return [histogram with { IsAboutModel = false }, outcomes with { IsAboutModel = false }];
    }

    /// <summary>Tells each patient's point who shares her time.</summary>
    public IEnumerable<PairPoint> Mark(IEnumerable<PairPoint> points, float[] times, TallyTotals totals)
    {
        var tied = Read(totals);
        return points.Zip(times, (point, time) => point with { Tied = tied.GetValueOrDefault(CellOf(time)) });
    }

    /// <summary>Gets the cell of a time in the histogram; -1 if it lies outside.</summary>
    public int CellOf(double time)
    {
        if (time <= 0)
            return 0;
        var place = 1 + ((Math.Log(time / typical) - MinLogarithm) / CellWidth);
        return place is >= 1 and < HistogramCells ? (int)place : -1;
    }

    /// <summary>Gets a patient's cell among the outcomes at the frequent times; negative if her time is not one of them.</summary>
    public int OutcomeCellOf(List<int> frequent, double time, double outcome) => (2 * frequent.IndexOf(CellOf(time))) + (int)outcome;

    private double[] CountTimes(TalliedPatients patients, TallyTotals earlier) =>
        Tally.Count(patients.Scored.Time.Select(time => CellOf(time)).Where(cell => cell >= 0), HistogramCells);

    private double[] CountOutcomes(TalliedPatients patients, TallyTotals earlier)
    {
        var frequent = FindFrequent(earlier);
        var cells = patients.Scored.Time.Zip(patients.Scored.Outcome, (time, outcome) => OutcomeCellOf(frequent, time, outcome));
        return Tally.Count(cells.Where(cell => cell >= 0), OutcomeCells);
    }
}

/// <summary>
/// The patients who share a time. A table that spreads them over an interval counts all pairs of events, and half of the pairs of an
/// event and a censored patient. Harrell counts none of the first kind, and all of the second. These methods give the difference.
/// </summary>
internal readonly record struct TiedPatientCounts(double Censored, double Events)
{
    /// <summary>Gets what the pairs among these patients add, if their scores are alike.</summary>
    public PairCounts CorrectPairs()
    {
        var comparable = Events * (Censored - Events) / 2;
        return new PairCounts(Concordant: comparable / 2, comparable);
    }

    /// <summary>Gets what the pairs of one of them with the others add.</summary>
    /// <param name="shareBelow">The share of them who have a lower score.</param>
    public PairCounts CorrectPairsWith(bool isEvent, double shareBelow) => isEvent
        ? new PairCounts(Concordant: ((Censored * shareBelow) - Events) / 2, Comparable: (Censored / 2) - Events)
        : new PairCounts(Concordant: Events * (1 - shareBelow) / 2, Comparable: Events / 2);
}
