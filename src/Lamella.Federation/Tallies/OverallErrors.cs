namespace Lamella.Federation;

/// <summary>Tallies R2 over all patients, from outcomes and errors in the outcome's declared scale.</summary>
internal sealed class OverallErrors(ScoreBins bins) : IOverallFigure
{
    private const string Errors = "errors", Squares = "error-squares";

    public IEnumerable<Tally> Declare() =>
    [
        new(Errors, 1, 3, Tally.SumNoise, "the outcome, its square and the squared error, scaled and clipped", (p, _) =>
            [Each(p.Scored).Sum(x => x.Outcome), Each(p.Scored).Sum(x => x.Outcome * x.Outcome), Each(p.Scored).Sum(x => x.Squared)])
        { IsExternal = true },
        new(Squares, 2, 1, Tally.SumNoise, "the square of what the patient changes in R\u00B2", (p, totals) =>
        {
            var (mean, _, unexplained) = Describe(totals);
            return [Each(p.Scored).Sum(x => Math.Pow(x.Squared - (unexplained * Math.Pow(x.Outcome - mean, 2)), 2))];
        })
        { IsExternal = true },
    ];

    public Estimate? Read(TallyTotals totals, TallyTotals reference, int minimumCell)
    {
        var (mean, variation, unexplained) = Describe(totals);
        var noise = (totals.SumNoise * totals.SumNoise * (1 + (unexplained * unexplained * (1 + (4 * mean * mean)))))
            + Math.Pow(totals.CountNoise * unexplained * mean * mean, 2);
        return ScoreBins.CountPatients(totals) < Math.Max(2, minimumCell) || variation < Tally.MinSignal * totals.SumNoise ? null
            : new Estimate(Math.Min(1, 1 - unexplained), totals.GetSquares(Squares) / (variation * variation),
            noise / (variation * variation));
    }

    private static (double Mean, double Variation, double Unexplained) Describe(TallyTotals totals)
    {
        var (patients, sums) = (ScoreBins.CountPatients(totals), totals[Errors]);
        var variation = Math.Max(Tally.SumNoise, sums[1] - (sums[0] * sums[0] / patients));
        return (sums[0] / patients, variation, sums[2] / variation);
    }

    private IEnumerable<(double Outcome, double Squared)> Each(ScoredPatients patients) =>
        patients.Outcome.Zip(patients.Scores, (y, score) => (bins.Scale(y), Math.Pow(bins.Scale(y) - bins.Scale(score), 2)));
}
