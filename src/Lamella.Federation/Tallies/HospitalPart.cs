namespace Lamella.Federation;

/// <summary>
/// A task's first metric among some patients of one hospital, as a gain and a weight that add up over hospitals. The weight is the
/// number of pairs over the number of patients (van Elteren 1960), so that one patient changes either by at most 1; for a number it is
/// the variation of the outcome.
/// </summary>
/// <param name="Moves">What each patient's weight changes in the gain, at the part's own metric.</param>
/// <param name="Spread">The sum of the squares of the patients' shares in the weight.</param>
internal sealed record HospitalPart(double Gain, double Weight, double[] Moves, double Spread)
{
    /// <param name="scale">Scales a numeric outcome.</param>
    public static HospitalPart Of(TaskSpec task, ScoredPatients patients, Func<float, double> scale) => task switch
    {
        RegressionTask => OfNumbers(Array.ConvertAll(patients.Outcome, y => scale(y)), Array.ConvertAll(patients.Scores, s => scale(s))),
        SurvivalTask => OfPairs(patients.Count, CountPairs(patients), ConcordanceIndex.Of(patients.Time, patients.Outcome, patients.Scores),
            () => ConcordanceIndex.Slopes(patients.Time, patients.Outcome, patients.Scores)),
        _ => Enumerable.Range(0, task.Outputs).Select(output => OfClass(patients, output, task is BinaryTask ? 1 : output))
            .Aggregate((sum, next) => sum.Add(next, 1) with { Weight = sum.Weight + next.Weight, Spread = sum.Spread + next.Spread }),
    };

    /// <summary>Adds a multiple of another model's gain among the same patients.</summary>
    public HospitalPart Add(HospitalPart other, double factor) =>
        this with { Gain = Gain + (factor * other.Gain), Moves = [.. Moves.Zip(other.Moves, (own, added) => own + (factor * added))] };

    /// <summary>Sums the squares of what the patients change in the metric of all hospitals, times its weight.</summary>
    public double SumSquares(double metric) => Weight <= 0 ? 0 : Moves.Sum(m => m * m) + (Spread * Math.Pow((Gain / Weight) - metric, 2));

    private static HospitalPart OfClass(ScoredPatients patients, int output, int positive)
    {
        float[] scores = [.. patients.Scores.Where((_, i) => i % patients.Outputs == output)];
        var outcome = Array.ConvertAll(patients.Outcome, y => y == positive ? 1f : 0f);
        double positives = outcome.Count(y => y == 1);
        return OfPairs(outcome.Length, positives * (outcome.Length - positives), RocAuc.Of(scores, outcome), () =>
            RocAuc.Slopes(scores, outcome));
    }

    private static HospitalPart OfPairs(int patients, double pairs, double? share, Func<double[]> getSlopes) =>
        share is { } known && pairs / patients is var weight
            ? new(weight * known, weight, Array.ConvertAll(getSlopes(), slope => weight * slope), weight)
            : new(0, 0, new double[patients], 0);

    private static double CountPairs(ScoredPatients patients)
    {
        var (pairs, later) = (0.0, 0);
        foreach (var tied in patients.Time.Zip(patients.Outcome).GroupBy(p => p.First, p => p.Second).OrderByDescending(g => g.Key))
        {
            var events = tied.Count(outcome => outcome == 1);
            (pairs, later) = (pairs + ((double)events * (later + tied.Count() - events)), later + tied.Count());
        }

        return pairs;
    }

    private static HospitalPart OfNumbers(double[] outcomes, double[] scores)
    {
        var mean = outcomes.DefaultIfEmpty().Average();
        var weights = Array.ConvertAll(outcomes, y => (y - mean) * (y - mean));
        double[] gains = [.. outcomes.Select((y, i) => weights[i] - Math.Pow(y - scores[i], 2))];
        var (gain, weight) = (gains.Sum(), weights.Sum());
        return weight < 1e-9 ? new(0, 0, new double[outcomes.Length], 0)
            : new(gain, weight, [.. gains.Zip(weights, (g, w) => g - (gain / weight * w))], weights.Sum(w => w * w));
    }
}
