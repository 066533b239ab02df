namespace Lamella.Bench;

/// <summary>How often the intervals of a private report contain the truth.</summary>
internal sealed class CoverageBenchmark : IBenchmark
{
    private const int Studies = 200, Population = 4000;
    private const double MaxMissedPercent = 7;

    public string Name => "guarantee-coverage";

    public string Summary => "how often a private headline's interval misses the model's figure on many new patients, in made-up studies";

    public IReadOnlyList<BenchmarkRow> Run(string scratch) => [.. MadeUpPrivateStudy.Tasks.SelectMany(Measure)];

    private static IEnumerable<(PatientGroup Group, Estimate Figure, double Truth, double Exact)> TryStudy(string task, int seed)
    {
        var random = new RandomStream((ulong)seed, task, "shape", 0);
        var study = new MadeUpPrivateStudy(task, (ulong)seed, hospitals: 2 + random.NextInt(6), PrivacySpec.UsualEpsilon,
            declared: Math.Pow(2, random.NextInt(3) - 1))
        { Strength = 0.75 * random.NextInt(5) };
        var training = study.Draw(60 + random.NextInt(600));
        var state = new PrivateFit(study.Method).Try(training, (ulong)seed);
        var truth = PrivateTrial.Test(study.Method, state, study.Draw(Population, isHeldOut: true))!.Value;
        foreach (var patients in new[] { training, study.Draw(60 + random.NextInt(300), isHeldOut: true) })
        {
            var report = study.Report(state, patients);
            yield return (report.Group, report.Overall!, truth, PrivateTrial.Test(study.Method, state, patients)!.Value);
        }
    }

    private IEnumerable<BenchmarkRow> Measure(string task)
    {
        foreach (var printed in Enumerable.Range(1, Studies).SelectMany(seed => TryStudy(task, seed)).GroupBy(result => result.Group))
        {
            var name = $"{Name}/{task}, {ScopeNames.Of(printed.Key)}";
            var missed = printed.Count(one => one.Truth < one.Figure.GetInterval().Low || one.Truth > one.Figure.GetInterval().High);
            var squaredError = printed.Average(one => Math.Pow(one.Figure.Value - one.Exact, 2) / one.Figure.NoiseVariance);
            yield return BenchmarkRow.AtMost($"{name}: missed", 100.0 * missed / printed.Count(), $"% of {printed.Count()}",
                MaxMissedPercent);
            yield return BenchmarkRow.Plain($"{name}: error", Math.Sqrt(squaredError), "times the stated noise");
        }
    }
}
