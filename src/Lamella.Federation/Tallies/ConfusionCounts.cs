namespace Lamella.Federation;

/// <summary>Tallies confusion matrices, [true class, predicted class]: one of several classes, or one for each threshold.</summary>
internal sealed class ConfusionCounts(StudyProtocol model)
{
    public const string Name = "calls";
    public const string Words = "1 at the true and the predicted class";

    private readonly ImmutableArray<double> thresholds = model.Analyses!.Thresholds ?? [];
    private readonly int classes = model.Task.Outputs;

    public IEnumerable<Tally> Declare()
    {
        if (model.Task is MulticlassTask)
            yield return Declare(classes * classes, (patients, _) => CountMatrix(patients.Scored, classes));
        else if (!thresholds.IsEmpty)
            yield return Declare(4 * thresholds.Length, CountAtThresholds);
    }

    public static double[] CountMatrix(ScoredPatients patients, int classes)
    {
        if (patients.Count == 0)
            return new double[classes * classes];
        return [.. Classification.Confusion(patients).Cast<int>().Select(count => (double)count)];
    }

    private static Tally Declare(int cells, PatientSum sum) =>
        Tally.OfCounts(Name, round: 1, cells, Words, sum).ServingCurves(OutcomeSum.Count) with { Use = TallyUse.NoisyOutcomes };

    private double[] CountAtThresholds(TalliedPatients patients, TallyTotals earlier)
    {
        var counts = new double[4 * thresholds.Length];
        foreach (var (matrix, threshold) in thresholds.Index())
        {
            for (var i = 0; i < patients.Scored.Count; i++)
            {
                var trueClass = (int)patients.Scored.Outcome[i];
                var predictedClass = patients.Scored.Scores[i] >= (float)threshold ? 1 : 0;
                counts[(4 * matrix) + (2 * trueClass) + predictedClass]++;
            }
        }

        return counts;
    }
}
