namespace Lamella.Federation;

/// <summary>
/// Tallies the mean and the deviation of a score in each fold, since every fold has a model of its own. The first round finds the size of
/// the scores, and the second measures them in that size, where noise hardly matters.
/// </summary>
internal sealed class FoldScale(string name, StudyProtocol model, Func<TalliedPatients, float[]> getScores)
{
    public const int Rounds = 2;

    /// <summary>A term of a small regression is clipped at so many deviations or spreads.</summary>
    public const double Bound = 3;

    /// <summary>The unit in which scores are summed.</summary>
    private const double Unit = 2;

    private readonly int folds = Math.Max(1, FoldFits.FoldsOf(model));
    private readonly string patientsName = $"{name}-patients";

    private ScoreBins Bins => model.Plan.Methods[0].Tally!.Bins;

    public static FoldScale OfModel(StudyProtocol model) => new("fold-score", model, patients => patients.Scored.Scores);

    /// <summary>Creates the scale of the slide score, or of that for one of several classes.</summary>
    public static FoldScale OfSlides(StudyProtocol model, int output)
    {
        var name = model.Task is MulticlassTask ? $"fold-slides-class-{output + 1}" : "fold-slides";
        return new FoldScale(name, model, patients => patients.SelectOutput(patients.OfSlides!, output));
    }

    /// <summary>Clips a term at <see cref="Bound"/>.</summary>
    public static double Clip(double term) => double.IsFinite(term) ? Math.Clamp(term, -Bound, Bound) : 0;

    public IEnumerable<Tally> Declare()
    {
        yield return Tally.OfCounts(patientsName, round: 0, cells: folds, "1 at the fold", CountPatients);
        foreach (var round in Enumerable.Range(0, Rounds))
        {
            yield return Tally.OfSums(NameOf(round), round, cells: 2 * folds, "the score and its square at the fold, clipped",
                (patients, earlier) => SumScores(patients, earlier, round));
        }
    }

    /// <summary>Gets each patient's z-score within the fold, clipped at <see cref="Bound"/>.</summary>
    public double[] Standardise(TalliedPatients patients, TallyTotals totals) =>
        Array.ConvertAll(Scale(patients, totals, Rounds), Clip);

    /// <summary>Turns a z-score into the score of the released model, which is the mean of the folds' models.</summary>
    public double Restore(double standardised, TallyTotals totals)
    {
        // The scale of a nearly empty fold is mostly noise, so each fold counts by its patients.
        var weights = totals[patientsName].Select(patients => Math.Max(1, patients)).ToList();
        var sum = 0.0;
        foreach (var (fold, weight) in weights.Index())
        {
            var value = standardised;
            for (var round = Rounds - 1; round >= 0; round--)
            {
                var scale = ReadScale(totals, round, fold);
                value = scale.Mean + (value * scale.Deviation);
            }

            sum += weight * value;
        }

        return sum / weights.Sum();
    }

    private string NameOf(int round) => $"{name}-{round + 1}";

    private double[] CountPatients(TalliedPatients patients, TallyTotals earlier)
    {
        var counts = new double[folds];
        for (var fold = 0; fold < folds; fold++)
            counts[fold] = Enumerable.Range(0, patients.Scored.Count).Count(row => patients.FoldOf(row) == fold);
        return counts;
    }

    private double[] SumScores(TalliedPatients patients, TallyTotals earlier, int round)
    {
        var scores = Scale(patients, earlier, round);
        var sums = new List<double>();
        for (var fold = 0; fold < folds; fold++)
        {
            var ofFold = scores.Where((_, row) => patients.FoldOf(row) == fold);
            sums.AddRange(BinScale.Sum(ofFold, Unit));
        }

        return [.. sums];
    }

    /// <summary>Standardises the log-risks or logits by the totals of each finished round in turn.</summary>
    private double[] Scale(TalliedPatients patients, TallyTotals totals, int finishedRounds)
    {
        var scores = Array.ConvertAll(getScores(patients), Bins.TransformScore);
        for (var round = 0; round < finishedRounds; round++)
        {
            var scales = Enumerable.Range(0, folds).Select(fold => ReadScale(totals, round, fold)).ToList();
            for (var row = 0; row < scores.Length; row++)
            {
                var scale = scales[patients.FoldOf(row)];
                scores[row] = (scores[row] - scale.Mean) / scale.Deviation;
            }
        }

        return scores;
    }

    private BinScale ReadScale(TallyTotals totals, int round, int fold)
    {
        var patients = Math.Max(1, totals[patientsName][fold]);
        var scale = BinScale.Read(totals[NameOf(round)].AsSpan(2 * fold, 2), patients, Unit, bins: 1);
        return round == 0 ? scale.WidenIfClipped(Unit) : scale;
    }
}
