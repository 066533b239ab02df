namespace Lamella.Bench;

/// <summary>Measures the errors of a validation's figure, and the coverage of its interval, under both protections.</summary>
internal sealed class HeldOutBenchmark(int studies) : IBenchmark
{
    private const int Population = 10_000;
    private const double MinCoveredPercent = 92;

    private static readonly (int Patients, int Hospitals)[] Sizes = [(60, 1), (200, 2), (1000, 3)];

    public string Name => "held-out";

    public string Summary => "the errors and intervals of a validation's figure, with exact totals and with differential privacy";

    /// <summary>Gets the ways in which a stranger's model may be off.</summary>
    public static IReadOnlyDictionary<string, Func<double, double>> Scores { get; } = new Dictionary<string, Func<double, double>>
    {
        ["true"] = risk => risk,
        ["shifted"] = risk => risk - 4,
        ["narrow"] = risk => risk / 20,
        ["wide"] = risk => 4 * risk,
    };

    /// <returns>
    /// The figure's distance from that of the patients, and whether its interval has that of many more; null without one.
    /// </returns>
    public static (double Error, bool IsCovered)? Try(HeldOutStudy study)
    {
        double? Measure(List<HeldOutPatient> patients) =>
            PatientMetric.Measure(study.Protocol.Task, study.Describe(patients).Scored)?.Value;
        if (study.Tally().Overall is not { } shown || Measure(study.Patients) is not { } exact)
            return null;

        var truth = Measure(study.Draw(Population, hospitals: 1));
        var interval = shown.GetMetricInterval();
        return (Math.Abs(shown.Value - exact), interval.Low <= truth && truth <= interval.High);
    }

    public IReadOnlyList<BenchmarkRow> Run(string scratch)
    {
        var rows = new List<BenchmarkRow>();
        foreach (var (task, size) in HeldOutStudy.Tasks.Keys.SelectMany(_ => Sizes, (task, size) => (task, size)))
        {
            rows.AddRange(Measure(task, size, "true", epsilon: null));
            rows.AddRange(Scores.Keys.SelectMany(scores => Measure(task, size, scores, PrivacySpec.UsualEpsilon)));
        }

        return rows;
    }

    private BenchmarkRow[] Measure(string task, (int Patients, int Hospitals) size, string scores, double? epsilon)
    {
        HeldOutStudy Create(int seed) =>
            new(HeldOutStudy.Tasks[task], size.Patients, size.Hospitals, seed, epsilon) { Distort = Scores[scores] };
        var trials = TallyTrial.Repeat(studies, seed => Try(Create(seed))).OfType<(double Error, bool IsCovered)>().ToList();
        var name = $"{Name}/{task}/{size.Patients}/{(epsilon is null ? "exact" : $"private, {scores} scores")}";
        var covered = 100.0 * trials.Count(trial => trial.IsCovered) / trials.Count;
        return
        [
            BenchmarkRow.Plain($"{name}/error", trials.Select(trial => trial.Error).Order().ElementAt((int)(0.95 * trials.Count)),
                "in 95 %"),
            BenchmarkRow.Plain($"{name}/covered", covered, $"% of {trials.Count}") with { Met = covered >= MinCoveredPercent },
        ];
    }
}
