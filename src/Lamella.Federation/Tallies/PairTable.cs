namespace Lamella.Federation;

/// <summary>A patient, or the middle of a cell, in a <see cref="PairTable"/>.</summary>
/// <param name="Time">The place among the intervals of time; 0.5 in a task with classes.</param>
/// <param name="IsEvent">Whether the patient had the event, or has the class.</param>
/// <param name="Score">The place among the bins of the score.</param>
internal readonly record struct PairPoint(double Time, bool IsEvent, double Score)
{
    /// <summary>Gets all patients with the same time; none unless it is a frequent one.</summary>
    public TiedPatientCounts Tied { get; init; }
}

/// <summary>Expected numbers of pairs of patients. The AUC and the C-index are <c>Concordant / Comparable</c>.</summary>
/// <param name="Concordant">The comparable pairs in which the patient with the class, or the earlier event, scores higher.</param>
/// <param name="Comparable">The pairs in which only one patient has the class, or one is known to have had the event first.</param>
internal readonly record struct PairCounts(double Concordant, double Comparable)
{
    public PairCounts Add(PairCounts other) => new(Concordant + other.Concordant, Comparable + other.Comparable);
}

/// <summary>Counts of patients by interval of time, outcome and bin of the score, spread evenly within their cells.</summary>
/// <param name="counts">[times, outcomes, bins]; the event is the second outcome.</param>
internal sealed class PairTable(double[] counts, int times, int bins)
{
    public int Times => times;

    public int Bins => bins;

    public IEnumerable<(PairPoint Middle, double Count)> Cells => counts.Select((count, cell) => (GetMiddle(cell), count));

    public bool IsSurvival => times > 1;

    public ImmutableArray<TiedPatientCounts> Ties { get; private init; } = [];

    public double this[int time, bool isEvent, int bin] => counts[IndexOf(new PairPoint(time, isEvent, bin), bins)];

    public static int IndexOf(PairPoint point, int bins)
    {
        var outcome = point.IsEvent ? 1 : 0;
        var row = (2 * (int)point.Time) + outcome;
        return (row * bins) + (int)point.Score;
    }

    public double Count(bool isEvent) => Cells.Where(cell => cell.Middle.IsEvent == isEvent).Sum(cell => cell.Count);

    /// <summary>Gets the patients with the event or class, and the mean number of patients that each of them is compared with.</summary>
    public (double With, double Without) GetClassSizes()
    {
        var events = Count(isEvent: true);
        var others = IsSurvival ? CountPairs().Comparable / events : Count(isEvent: false);
        return (events, others);
    }

    /// <summary>Gets whether either of these groups is smaller than the smallest cell.</summary>
    public bool HasSmallClass(double minimumCell)
    {
        // Cells that were fitted to an exact number add up to it within this.
        const double Rounding = 1e-6;
        var sizes = GetClassSizes();
        return Math.Min(sizes.With, sizes.Without) < Math.Max(2, minimumCell) - Rounding;
    }

    /// <summary>Gets the same table, in which some groups of patients each share a time.</summary>
    public PairTable WithTies(IEnumerable<TiedPatientCounts> ties) => new(counts, times, bins) { Ties = [.. ties] };

    /// <summary>Counts the pairs that a patient forms with those of the table.</summary>
    public PairCounts CountPairsWith(PairPoint patient)
    {
        var concordant = 0.0;
        var comparable = 0.0;
        for (var cell = 0; cell < counts.Length; cell++)
        {
            var pair = Compare(patient, GetMiddle(cell));
            concordant += counts[cell] * pair.Concordant;
            comparable += counts[cell] * pair.Comparable;
        }

        var pairs = new PairCounts(concordant, comparable);
        return patient.Tied == default ? pairs : pairs.Add(patient.Tied.CorrectPairsWith(patient.IsEvent, GetShareBelow(patient)));
    }

    /// <summary>Counts the pairs within the table.</summary>
    public PairCounts CountPairs()
    {
        var concordant = 0.0;
        var comparable = 0.0;
        foreach (var (middle, count) in Cells)
        {
            // Each pair is found twice, once from each of its patients.
            var pairs = CountPairsWith(middle);
            concordant += count * pairs.Concordant / 2;
            comparable += count * pairs.Comparable / 2;
        }

        return Ties.Aggregate(new PairCounts(concordant, comparable), (pairs, tied) => pairs.Add(tied.CorrectPairs()));
    }

    /// <summary>Gets the chances that two patients are concordant, and comparable.</summary>
    public PairCounts Compare(PairPoint patient, PairPoint other)
    {
        var shouldBeHigher = GetChanceOfEarlierEvent(patient, other);
        var shouldBeLower = GetChanceOfEarlierEvent(other, patient);
        var isHigher = GetChanceAbove(patient.Score - other.Score);
        return new PairCounts((shouldBeHigher * isHigher) + (shouldBeLower * (1 - isHigher)), shouldBeHigher + shouldBeLower);
    }

    /// <summary>Gets the chance that a value lies above one that is uniform in a cell of width 1.</summary>
    /// <param name="distance">The value minus the middle of that cell.</param>
    private static double GetChanceAbove(double distance) => Math.Clamp(distance + 0.5, 0, 1);

    /// <summary>Gets the share of the patients in the same interval of time who have a lower score.</summary>
    private double GetShareBelow(PairPoint patient)
    {
        var time = Math.Min((int)patient.Time, times - 1);
        var all = 0.0;
        var below = 0.0;
        for (var bin = 0; bin < bins; bin++)
        {
            var count = Math.Max(0, this[time, isEvent: false, bin] + this[time, isEvent: true, bin]);
            all += count;
            below += count * GetChanceAbove(patient.Score - (bin + 0.5));
        }

        return all > 0 ? below / all : 0.5;
    }

    private PairPoint GetMiddle(int cell)
    {
        var row = cell / bins;
        return new PairPoint(Time: (row / 2) + 0.5, IsEvent: row % 2 == 1, Score: (cell % bins) + 0.5);
    }

    /// <summary>Gets the chance that the first patient had the event while the second had not.</summary>
    private double GetChanceOfEarlierEvent(PairPoint first, PairPoint second)
    {
        if (!first.IsEvent)
            return 0;
        if (IsSurvival)
            return GetChanceAbove(second.Time - first.Time);
        return second.IsEvent ? 0 : 1;
    }
}
