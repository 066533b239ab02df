namespace Lamella.Evidence;

/// <summary>
/// Derives the points of a pooled study's public curves. Patients with similar scores are joined to ranges of at least the smallest
/// cell, and all curves count whole ranges, so that no two of them set fewer patients apart.
/// </summary>
internal sealed class RangedPoints(TalliedFigures figures) : ICurvePoints
{
    private const int Groups = 5;

    private readonly TalliedPatients patients = figures.Totals.Patients!;
    private readonly LocalPoints exact = new(figures.Totals.Patients!, figures.Plan.Bins);

    private int Count => patients.Scored.Count;

    public ImmutableArray<PlotPoint> GetRoc(int output)
    {
        var ranges = Divide(output);
        var all = Range.Join(ranges);
        var above = Enumerable.Range(0, ranges.Count + 1).Select(count => Range.Join(ranges.TakeLast(count)));
        return [.. above.Select(called => new PlotPoint(called.Others / all.Others, called.Events / all.Events))];
    }

    public (double Observed, double Predicted) ReadShares(int output) => exact.ReadShares(output);

    public IEnumerable<PlotPoint> ReadDecisionCurve()
    {
        var ranges = Divide(output: 0);
        foreach (var threshold in BenefitCurve.Thresholds)
        {
            var treated = Range.Join(ranges.Where(range => range.Scores / range.Patients >= threshold));
            yield return new PlotPoint(threshold, TalliedRates.GetNetBenefit(treated.Events, treated.Others, Count, threshold));
        }
    }

    public IEnumerable<CalibrationGroup> ReadCalibration(int output)
    {
        foreach (var group in Divide(output).GroupBy(range => range.Below * Groups / Count).Select(Range.Join))
        {
            var share = group.Events / group.Patients;
            var interval = Interval.OfShare(share, group.Patients);
            var predicted = group.Scores / group.Patients;
            yield return new CalibrationGroup(predicted, share, Math.Max(0, interval.Low), Math.Min(1, interval.High), group.Patients);
        }
    }

    public IEnumerable<MeanGroup> ReadMeans() => Count >= Groups * figures.SmallestCell ? exact.ReadMeans() : [];

    /// <inheritdoc cref="LocalPoints.ReadSlope"/>
    public Estimate? ReadSlope(int output) => exact.ReadSlope(output);

    /// <summary>Gets whether a threshold lies between two ranges, or outside all.</summary>
    public bool IsBorder(double threshold) => ChooseBorders(patients.Scored.Scores).Contains(CountBelow(patients.Scored.Scores, threshold));

    private static int CountBelow(float[] scores, double threshold) => scores.Count(score => score < threshold);

    /// <summary>Chooses how many patients lie below each border. Equal scores stay together.</summary>
    private PatientCuts ChooseBorders(float[] scores)
    {
        var borders = new PatientCuts(Count, figures.SmallestCell);
        foreach (var threshold in figures.Thresholds)
            borders.TryAdd(CountBelow(scores, threshold));
        foreach (var first in scores.Order().Index().DistinctBy(score => score.Item))
            borders.TryAdd(first.Index);
        return borders;
    }

    private List<Range> Divide(int output)
    {
        var scores = patients.Scored.GetScores(output);
        var sorted = Enumerable.Range(0, Count).OrderBy(row => scores[row]).ToArray();
        var ranges = new List<Range>();
        foreach (var (from, to) in ChooseBorders(scores).ListParts())
        {
            var rows = sorted[from..to];
            ranges.Add(new Range(from, rows.Length, rows.Count(row => patients.HasEvent(row, output)), rows.Sum(row => scores[row])));
        }

        return ranges;
    }

    /// <param name="Below">The patients with lower scores.</param>
    /// <param name="Scores">The sum of its scores.</param>
    private readonly record struct Range(int Below, int Patients, double Events, double Scores)
    {
        public double Others => Patients - Events;

        public static Range Join(IEnumerable<Range> ranges) => ranges.Aggregate(default(Range), (sum, next) =>
            new Range(sum.Below, sum.Patients + next.Patients, sum.Events + next.Events, sum.Scores + next.Scores));
    }
}
