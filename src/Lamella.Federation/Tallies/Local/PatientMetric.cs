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

    /// <summary>Measures the paired difference from the mean figure of other scores. A patient counts once, however many she has.</summary>
    /// <returns>Null if a figure is undefined.</returns>
    public static Estimate? Compare(TaskSpec task, ScoredPatients patients, params IReadOnlyList<float[]> rivals)
    {
        var own = ListParts(task, patients);
        var differences = new List<HospitalPart>();
        foreach (var scores in rivals)
        {
            var other = ListParts(task, new ScoredPatients(patients.Outcome, scores, patients.Outputs, patients.Time));
            if (other.Count == 0)
                return null;

            differences.AddRange(own.Zip(other, (first, second) => first.Subtract(second)));
        }

        return differences.Count == 0 ? null : Average(differences);
    }

    /// <summary>Measures the figure within hospitals, less the mean figure of any other scores that a hospital has.</summary>
    /// <returns>Null if no two patients of a hospital differ in outcome, or a score is not finite.</returns>
    public static Estimate? MeasureWithin(TaskSpec task, IEnumerable<(ScoredPatients Model, List<ScoredPatients> Rivals)> hospitals)
    {
        HospitalPart GetPart(ScoredPatients patients) => task is RegressionTask
            ? HospitalPart.OfUncentredRSquared(patients, value => value)
            : HospitalPart.Of(task, patients, value => value);

        var parts = new List<HospitalPart>();
        foreach (var (model, rivals) in hospitals)
        {
            if (!model.AllFinite || !rivals.TrueForAll(rival => rival.AllFinite))
                return null;
            parts.Add(rivals.Count == 0 ? GetPart(model) : GetPart(model).Subtract(HospitalPart.Average(rivals.ConvertAll(GetPart))));
        }

        var weight = parts.Sum(part => part.Weight);
        if (weight <= 0)
            return null;

        var value = parts.Sum(part => part.Numerator) / weight;
        var variance = parts.Sum(part => part.SumSquaredInfluences(value)) / (weight * weight);
        return new Estimate(value, variance, NoiseVariance: 0);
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
        var squares = parts[0].Influences.Select((_, row) => parts.Average(part => part.Influences[row] / part.Weight))
            .Select(influence => influence * influence).ToList();
        var value = parts.Average(part => part.Numerator / part.Weight);
        var variance = squares.Sum();

        // Satterthwaite's rule: a variance that rests on a few patients has few degrees of freedom.
        var spread = squares.Sum(square => square * square);
        return new Estimate(value, variance, NoiseVariance: 0) { Freedom = spread > 0 ? variance * variance / spread : squares.Count };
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
