using System.Collections.Concurrent;

namespace Lamella.Bench;

/// <summary>Measures the errors of a validation's figure, and the coverage of its interval, under both protections.</summary>
internal sealed class HeldOutBenchmark(int studies) : IBenchmark
{
    private const int Population = 10_000;
    private const double MinCoveredPercent = 92;

    private static readonly (int Patients, int Hospitals)[] Sizes = [(60, 1), (200, 2), (1000, 3)];

    /// <summary>A seed has the same population at every size.</summary>
    private readonly ConcurrentDictionary<(string Task, string Scores, int Seed), double?> truths = new();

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
    /// <param name="truth">The figure of many more patients, if it is known already.</param>
    public static (double Error, bool IsCovered)? Try(HeldOutStudy study, double? truth = null)
    {
        if (study.Tally().Overall is not { } shown || Measure(study, study.Patients) is not { } exact)
            return null;

        truth ??= MeasureTruth(study);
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

    private static double? Measure(HeldOutStudy study, List<HeldOutPatient> patients) =>
        MetricSet.For(study.Protocol.Task).Primary.Compute(study.Describe(patients).Scored);

    private static double? MeasureTruth(HeldOutStudy study) => Measure(study, study.Draw(Population, hospitals: 1));

    private BenchmarkRow[] Measure(string task, (int Patients, int Hospitals) size, string scores, double? epsilon)
    {
        (double Error, bool IsCovered)? TrySeed(int seed)
        {
            var study =
                new HeldOutStudy(HeldOutStudy.Tasks[task], size.Patients, size.Hospitals, seed, epsilon) { Distort = Scores[scores] };
            return Try(study, truths.GetOrAdd((task, scores, seed), _ => MeasureTruth(study)));
        }

        var trials = TallyTrial.Repeat(studies, TrySeed).OfType<(double Error, bool IsCovered)>().ToList();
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
