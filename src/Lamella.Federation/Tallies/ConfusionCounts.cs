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

    /// <summary>Counts the matrix of two classes, in which a patient is called positive from a threshold.</summary>
    public static double[] CountAt(ScoredPatients patients, double threshold) =>
        Tally.Count(patients.Outcome.Zip(patients.Scores, (outcome, score) => (2 * (int)outcome) + (score >= (float)threshold ? 1 : 0)), 4);

    private static Tally Declare(int cells, PatientSum sum) =>
        Tally.OfCounts(Name, round: 1, cells, Words, sum) with { Use = TallyUse.OtherModels };

    private double[] CountAtThresholds(TalliedPatients patients, TallyTotals earlier) =>
        [.. thresholds.SelectMany(threshold => CountAt(patients.Scored, threshold))];
}
