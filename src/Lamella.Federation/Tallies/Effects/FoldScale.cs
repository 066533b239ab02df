namespace Lamella.Federation;

/// <summary>
/// Tallies the mean and the deviation of a score in each fold, since every fold has a model of its own. The first round finds the size of
/// the scores, and the second measures them in that size, where noise hardly matters.
/// </summary>
internal sealed class FoldScale(string name, StudyProtocol model, Func<TalliedPatients, float[]> select)
{
    public const int Rounds = 2;

    /// <summary>A term of a small regression is clipped at so many deviations or spreads.</summary>
    public const double Bound = 3;

    private const double Unit = 2;
    private readonly int folds = Math.Max(1, FoldFits.FoldsOf(model));

    public IEnumerable<Tally> Declare() =>
    [
        new($"{name}-patients", 0, folds, Tally.CountNoise, "1 at the fold",
            (p, _) => [.. Enumerable.Range(0, folds)
                .Select(fold => (double)Enumerable.Range(0, p.Scored.Count).Count(i => FoldOf(p, i) == fold))]),
        .. Enumerable.Range(0, Rounds).Select(round => new Tally($"{name}-{round + 1}", round, 2 * folds, Tally.SumNoise,
            "the score and its square at the fold, clipped", (p, totals) => Scale(p, totals, round) is var scores
                ? [.. Enumerable.Range(0, folds).SelectMany(fold => BinScale.Sum(scores.Where((_, i) => FoldOf(p, i) == fold), Unit))]
                : [])),
    ];

    /// <summary>Gets each patient's score in deviations from the mean of the fold.</summary>
    public IEnumerable<double> Standardise(TalliedPatients patients, TallyTotals totals) =>
        Scale(patients, totals, Rounds).Select(score => double.IsFinite(score) ? Math.Clamp(score, -Bound, Bound) : 0);

    private static int FoldOf(TalliedPatients patients, int row) => patients.Scored.Groups.ElementAtOrDefault(row);

    private double[] Scale(TalliedPatients patients, TallyTotals totals, int rounds)
    {
        double[] scores = [.. select(patients).Select(score => model.Task is SurvivalTask ? score : ScoreBins.ToLogit(score))];
        for (var round = 0; round < rounds; round++)
        {
            var scales = totals[$"{name}-{round + 1}"].Chunk(2)
                .Zip(totals[$"{name}-patients"], (sums, count) => BinScale.Read(sums, Math.Max(1, count), Unit, 1)).ToList();
            scores = [.. scores.Select((score, i) => (score - scales[FoldOf(patients, i)].Mean) / scales[FoldOf(patients, i)].Deviation)];
        }

        return scores;
    }
}
