namespace Lamella.Federation;

/// <summary>
/// Measures a task's first metric on patients who are at hand, across their folds. Its variance is the sum of their squared influences
/// (the infinitesimal jackknife). With several classes, it is the mean of their AUCs.
/// </summary>
internal static class PatientMetric
{
    /// <returns>Null if no two patients differ in outcome, or a score is not finite.</returns>
    public static Estimate? Measure(TaskSpec task, ScoredPatients patients)
    {
        var parts = ListParts(task, patients);
        return parts.Count == 0 ? null : Average(parts) with { ClassSizes = ListClassSizes(task, patients, parts[0]) };
    }

    /// <summary>Measures the paired difference from other scores of the same patients; null if it is undefined.</summary>
    public static Estimate? Compare(TaskSpec task, ScoredPatients patients, float[] otherScores)
    {
        var other = new ScoredPatients(patients.Outcome, otherScores, patients.Outputs, patients.Time);
        var differences = ListParts(task, patients).Zip(ListParts(task, other), (first, second) => first.Subtract(second)).ToList();
        return differences.Count == 0 ? null : Average(differences);
    }

    private static List<HospitalPart> ListParts(TaskSpec task, ScoredPatients patients)
    {
        if (patients.Count == 0 || !patients.AllFinite)
            return [];

        List<HospitalPart> parts = task switch
        {
            MulticlassTask => [.. Enumerable.Range(0, task.Outputs).Select(output => HospitalPart.OfAuc(patients, output, output))],
            RegressionTask => [HospitalPart.OfUncentredRSquared(patients, value => value)],
            _ => [HospitalPart.Of(task, patients, value => value)],
        };
        return parts.FindAll(part => part.Weight > 0);
    }

    private static Estimate Average(List<HospitalPart> parts)
    {
        var influences = parts[0].Influences.Select((_, row) => parts.Average(part => part.Influences[row] / part.Weight));
        var value = parts.Average(part => part.Numerator / part.Weight);
        return new Estimate(value, influences.Sum(influence => influence * influence), NoiseVariance: 0);
    }

    private static (double With, double Without)[] ListClassSizes(TaskSpec task, ScoredPatients patients, HospitalPart first)
    {
        if (task is RegressionTask)
            return [];
        if (task is MulticlassTask)
            return [.. patients.Outcome.CountBy(outcome => outcome).Select(size => (size.Value, patients.Count - size.Value))];

        var events = patients.Outcome.Count(outcome => outcome == 1);
        var pairs = first.Weight * patients.Count;
        return [(events, Math.Max(1, pairs / events))];
    }
}
