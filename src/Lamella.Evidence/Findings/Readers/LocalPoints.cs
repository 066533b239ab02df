namespace Lamella.Evidence;

/// <summary>Derives the points of a local study's curves from each patient's prediction.</summary>
internal sealed class LocalPoints(TalliedPatients patients, ScoreBins bins) : ICurvePoints
{
    private const int Groups = 5;

    private readonly ScoredPatients scored = patients.Scored;

    public ImmutableArray<PlotPoint> GetRoc(int output)
    {
        var points = RocCurve.Of(scored.GetScores(output), ListEvents(output));
        return [.. points.Select(point => new PlotPoint(point.FalsePositiveRate, point.TruePositiveRate))];
    }

    public (double Observed, double Predicted) ReadShares() => (scored.Outcome.Average(), scored.Scores.Average());

    public IEnumerable<PlotPoint> ReadDecisionCurve()
    {
        var thresholds = Enumerable.Range(0, 100).Select(percent => percent / 100.0);
        return thresholds.Select(threshold => new PlotPoint(threshold, DecisionCurve.NetBenefit(scored.Scores, scored.Outcome, threshold)));
    }

    public IEnumerable<CalibrationGroup> ReadCalibration(int output) =>
        Calibration.Groups(scored.GetScores(output), ListEvents(output), Groups);

    public IEnumerable<PlotPoint> ReadMeans()
    {
        var ranked = Enumerable.Range(0, scored.Count).OrderBy(row => scored.Scores[row]).Index();
        foreach (var rows in ranked.GroupBy(row => row.Index * Groups / scored.Count, row => row.Item))
        {
            var group = scored.Take([.. rows]);
            yield return new PlotPoint(bins.Scale(group.Scores.Average()), bins.Scale(group.Outcome.Average()));
        }
    }

    private float[] ListEvents(int output) => [.. Enumerable.Range(0, scored.Count).Select(row => patients.HasEvent(row, output) ? 1 : 0)];
}
