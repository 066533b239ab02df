namespace Lamella.Federation;

/// <summary>A patient, or the middle of a cell, in a <see cref="PairTable"/>.</summary>
/// <param name="Time">The place among the intervals of time; 0.5 in a task with classes.</param>
/// <param name="IsEvent">Whether the patient had the event, or has the class.</param>
/// <param name="Score">The place among the bins of the score.</param>
internal readonly record struct PairPoint(double Time, bool IsEvent, double Score);

/// <summary>Counts of patients by interval of time, outcome and bin of the score, spread evenly within their cells.</summary>
/// <param name="counts">[times, outcomes, bins]; the event is the second outcome.</param>
internal sealed class PairTable(double[] counts, int times, int bins)
{
    public int Times => times;

    public int Bins => bins;

    public IEnumerable<(PairPoint Middle, double Count)> Cells =>
        counts.Select((count, i) => (new PairPoint((i / bins / 2) + 0.5, i / bins % 2 == 1, (i % bins) + 0.5), count));

    public double this[int time, bool isEvent, int bin] => counts[IndexOf(new PairPoint(time, isEvent, bin), bins)];

    public static int IndexOf(PairPoint point, int bins) => (((2 * (int)point.Time) + (point.IsEvent ? 1 : 0)) * bins) + (int)point.Score;

    public double Count(bool isEvent) => Cells.Where(cell => cell.Middle.IsEvent == isEvent).Sum(cell => cell.Count);

    /// <summary>Gets the table without a multiple of another.</summary>
    public PairTable Minus(PairTable other, double factor) =>
        new([.. counts.Zip(other.Cells, (count, cell) => count - (factor * cell.Count))], times, bins);

    /// <summary>Counts the pairs that a patient forms with those of the table, and those of them that the scores order rightly.</summary>
    public (double Right, double Pairs) Compare(PairPoint patient)
    {
        var (right, pairs) = (0.0, 0.0);
        foreach (var (other, count) in Cells)
        {
            var (first, second, higher) = (GetFirst(patient, other), GetFirst(other, patient), GetAbove(patient.Score - other.Score));
            (right, pairs) = (right + (count * ((first * higher) + (second * (1 - higher)))), pairs + (count * (first + second)));
        }

        return (right, pairs);
    }

    /// <summary>Counts the pairs within the table.</summary>
    public (double Right, double Pairs) CompareAll() => Cells.Aggregate((Right: 0.0, Pairs: 0.0), (sum, cell) =>
        Compare(cell.Middle) is var (right, pairs) ? (sum.Right + (cell.Count * right / 2), sum.Pairs + (cell.Count * pairs / 2)) : sum);

    private static double GetAbove(double distance) => Math.Clamp(distance + 0.5, 0, 1);

    /// <summary>Gets the chance that the first of a pair should have the higher score.</summary>
    private double GetFirst(PairPoint first, PairPoint second) =>
        !first.IsEvent ? 0 : times > 1 ? GetAbove(second.Time - first.Time) : second.IsEvent ? 0 : 1;
}
