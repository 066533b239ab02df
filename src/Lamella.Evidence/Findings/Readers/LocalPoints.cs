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

    public (double Observed, double Predicted) ReadShares(int output) => (ListEvents(output).Average(), scored.GetScores(output).Average());

    public IEnumerable<PlotPoint> ReadDecisionCurve() =>
        BenefitCurve.Thresholds.Select(from => new PlotPoint(from, DecisionCurve.NetBenefit(scored.Scores, scored.Outcome, from)));

    public IEnumerable<CalibrationGroup> ReadCalibration(int output) =>
        Calibration.Groups(scored.GetScores(output), ListEvents(output), Groups);

    public IEnumerable<MeanGroup> ReadMeans()
    {
        var ranked = Enumerable.Range(0, scored.Count).OrderBy(row => scored.Scores[row]).Index();
        foreach (var rows in ranked.GroupBy(row => row.Index * Groups / scored.Count, row => row.Item))
        {
            var group = scored.Take([.. rows]);
            yield return new MeanGroup(bins.Scale(group.Scores.Average()), bins.Scale(group.Outcome.Average()), group.Count);
        }
    }

    /// <summary>Fits the calibration slope of an output's class against the others; null if the patients do not determine it.</summary>
    public Estimate? ReadSlope(int output)
    {
        if (Calibration.Line(scored.GetScores(output), ListEvents(output)) is not { } line)
            return null;
        return new Estimate(line.Slope, line.SlopeError * line.SlopeError, NoiseVariance: 0);
    }

    private float[] ListEvents(int output) => [.. Enumerable.Range(0, scored.Count).Select(row => patients.HasEvent(row, output) ? 1 : 0)];
}
