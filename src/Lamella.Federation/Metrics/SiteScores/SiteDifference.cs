namespace Lamella.Federation;

/// <summary>
/// The federated model minus a hospital's own model, in the study's first metric and on that hospital's test patients. These numbers are
/// all that a verdict over hospitals needs.
/// </summary>
/// <param name="PerSeed">
/// The difference under each seed, in the order of seeds; in a cross-validation, the mean over the folds of each complete one.
/// </param>
/// <param name="PatientVariance">
/// Variance of the mean difference that is due to the choice of patients. May be slightly below 0, since it is estimated from pairs of
/// seeds.
/// </param>
/// <param name="IsSmall">Whether fewer than <see cref="SmallGroup"/> patients of the rarer outcome were tested.</param>
internal sealed record SiteDifference(ImmutableArray<double> PerSeed, double PatientVariance, bool IsSmall)
{
    /// <summary>Is <see cref="Of"/> or <see cref="OfDifferentInputs"/>.</summary>
    internal delegate SiteDifference? Comparison(StudyProtocol protocol, IReadOnlyDictionary<ulong, PairedScores> tests, double testShare);

    /// <summary>
    /// Gets whether the training of the hospital's own model had not come to its end under a seed; null (and not written) if it had.
    /// </summary>
    public bool? OwnIsUnfinished { get; init; }

    /// <summary>
    /// Gets whether fewer than <see cref="TinyGroup"/> patients of an outcome were tested; null (and not written) if not. Such a hospital
    /// counts in the mean over hospitals, but gets no answer of its own.
    /// </summary>
    public bool? IsTiny { get; init; }

    /// <summary>With fewer seeds, their spread and the covariance between them are too uncertain for an answer.</summary>
    public const int MinSeeds = 5;

    /// <summary>With fewer patients of an outcome, the variance of a single hospital's difference is too uncertain.</summary>
    public const int TinyGroup = 5;

    /// <summary>With fewer patients of an outcome, more luck remains in the training than the variance shows.</summary>
    public const int SmallGroup = 20;

    /// <summary>
    /// Compares two models on a site's test patients; null if the metric is undefined under a seed, or an outcome has one patient.
    /// </summary>
    /// <param name="tests">The scores under each seed, with the folds of a cross-validation joined: the federated model's first.</param>
    /// <param name="testShare">Share of the site's patients that are tested at a time.</param>
    public static SiteDifference? Of(StudyProtocol protocol, IReadOnlyDictionary<ulong, PairedScores> tests, double testShare) =>
        Measure(protocol, tests, GetOverlap(testShare));

    /// <summary>
    /// Compares two models that read different inputs. In a cross-validation, each patient's outcome shapes the scores of the others, so
    /// every pair of patients counts twice. Between models on the same inputs, most of that cancels.
    /// </summary>
    internal static SiteDifference? OfDifferentInputs(
        StudyProtocol protocol, IReadOnlyDictionary<ulong, PairedScores> tests, double testShare)
    {
        // Slides show the hospital, and so its mean outcome. That must not count as something that they add.
        if (protocol.Task is RegressionTask)
            tests = tests.ToDictionary(test => test.Key, test => RemoveMeanErrors(test.Value));

        var varianceFactor = protocol.Split is CrossValidation or FoldSplit ? 2 : GetOverlap(testShare);
        return Measure(protocol, tests, varianceFactor);
    }

    /// <summary>Gets whether the numbers are possible in a study, and no more than it asks for.</summary>
    public bool Fits(StudyProtocol protocol) =>
        protocol.Reporting.Verdict is not null && !PerSeed.IsDefault
        && PerSeed.Length == protocol.Seeds.Select(protocol.Split.RepetitionOf).Distinct().Count()
        && PerSeed.All(double.IsFinite) && double.IsFinite(PatientVariance);

    /// <summary>Gets the factor by which overlapping training sets enlarge the variance (Nadeau and Bengio 2003).</summary>
    private static double GetOverlap(double testShare) => 1 + (testShare / (1 - testShare));

    private static PairedScores RemoveMeanErrors(PairedScores scores) =>
        new(scores.Patients, RemoveMeanError(scores.First), RemoveMeanError(scores.Second));

    private static ScoredPatients RemoveMeanError(ScoredPatients patients)
    {
        var errors = patients.Scores.Zip(patients.Outcome, (prediction, outcome) => (double)prediction - outcome);
        var meanError = errors.DefaultIfEmpty().Average();
        var shifted = Array.ConvertAll(patients.Scores, prediction => (float)(prediction - meanError));
        return new ScoredPatients(patients.Outcome, shifted) { Groups = patients.Groups };
    }

    private static SiteDifference? Measure(StudyProtocol protocol, IReadOnlyDictionary<ulong, PairedScores> tests, double overlap)
    {
        var differences = ImmutableArray.CreateBuilder<double>();
        var influences = new List<Dictionary<string, double>>();
        var groups = new Dictionary<string, int>();
        foreach (var (_, scores) in tests.OrderBy(t => t.Key))
        {
            if (Compare(protocol.Task, scores) is not { } compared)
                return null;
            differences.Add(compared.Difference);
            influences.Add(scores.Patients.Zip(compared.Influence).ToDictionary(p => p.First, p => p.Second));
            foreach (var (patient, group) in scores.Patients.Zip(Bootstrap.Strata(protocol.Task, scores.First)))
                groups[patient] = group;
        }

        var rarest = protocol.Task is RegressionTask ? groups.Count
            : groups.Values.CountBy(g => g).Select(g => g.Value).DefaultIfEmpty().Min();
        if (rarest < 2)
            return null;

        var isSmall = protocol.Task is not RegressionTask && rarest < SmallGroup;
        return new SiteDifference(differences.ToImmutable(), overlap * Covariance(influences), isSmall)
        {
            IsTiny = rarest < TinyGroup ? true : null,
        };
    }

    private static (double Difference, double[] Influence)? Compare(TaskSpec task, PairedScores scores)
    {
        var metric = MetricSet.For(task).Primary;
        if (metric.Compute(scores.First) - metric.Compute(scores.Second) is not { } difference)
            return null;
        int[]? strata = null;
        if (task is BinaryTask or MulticlassTask)
        {
            strata = Bootstrap.Strata(task, scores.First);
            int[] byGroup = [.. strata.Select((s, i) => s + (scores.First.Groups.ElementAtOrDefault(i) * Math.Max(2, task.Outputs)))];
            if (byGroup.CountBy(s => s).All(s => s.Value > 1))
                strata = byGroup;
        }

        return Influence.OfPrimary(task, scores.First, scores.Second, strata) is { } influence ? (difference, influence) : null;
    }

    /// <summary>
    /// Gets the mean covariance between two seeds: what they share is the patients. With a single seed, its variance. With few seeds the
    /// estimate is often near 0 by chance, so its upper bound takes its place.
    /// </summary>
    private static double Covariance(List<Dictionary<string, double>> seeds)
    {
        if (seeds.Count == 1)
            return seeds[0].Values.Sum(u => u * u);
        var sum = 0.0;
        double Product(double u, double v) => seeds.Count < MinSeeds ? ((u * u) + (v * v)) / 2 : u * v;
        for (var second = 1; second < seeds.Count; second++)
        {
            for (var first = 0; first < second; first++)
                sum += seeds[first].Sum(u => seeds[second].TryGetValue(u.Key, out var v) ? Product(u.Value, v) : 0);
        }

        return sum / (seeds.Count * (seeds.Count - 1) / 2);
    }
}
