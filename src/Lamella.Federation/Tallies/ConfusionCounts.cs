namespace Lamella.Federation;

/// <summary>Tallies confusion matrices, [true class, predicted class]: one of several classes, or one for each threshold.</summary>
internal sealed class ConfusionCounts(StudyProtocol model)
{
    public const string Name = "calls";

    private readonly ImmutableArray<double> thresholds = model.Analyses!.Thresholds ?? [];
    private readonly int classes = model.Task.Outputs;

    public IEnumerable<Tally> Declare()
    {
        const string Words = "1 at the true and the predicted class";
        if (model.Task is MulticlassTask)
            yield return Tally.OfCounts(Name, round: 1, cells: classes * classes, Words, CountClasses);
        else if (!thresholds.IsEmpty)
            yield return Tally.OfCounts(Name, round: 1, cells: 4 * thresholds.Length, Words, CountAtThresholds);
    }

    private double[] CountClasses(TalliedPatients patients, TallyTotals earlier)
    {
        if (patients.Scored.Count == 0)
            return new double[classes * classes];
        return [.. Classification.Confusion(patients.Scored).Cast<int>().Select(count => (double)count)];
    }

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
