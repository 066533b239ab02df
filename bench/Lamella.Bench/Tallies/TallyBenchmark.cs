namespace Lamella.Bench;

/// <summary>Measures how often one cross-validation errs in made-up studies.</summary>
internal sealed class TallyBenchmark : IBenchmark
{
    private const int Studies = 2000;

    public string Name => "tally";

    public string Summary => "the errors of verdicts from one cross-validation";

    public IReadOnlyList<BenchmarkRow> Run(string scratch) => [.. MeasureVerdicts()];

    private IEnumerable<BenchmarkRow> MeasureVerdicts()
    {
        foreach (var (hospitals, patients) in new[] { (3, 60), (6, 30), (4, 100), (6, 130) })
        {
            var (made, name) = (new MadeUpHospitals(hospitals, patients, HasGain: false), $"{Name}/{hospitals} x {patients}");
            var found = Enumerable.Range(0, Studies).AsParallel().AsOrdered().Select(made.RunTallied).ToList();
            double GetShare(Func<TalliedStudy, bool> holds) => found.Count(holds) / (double)Studies;
            yield return BenchmarkRow.AtMost($"{name}/better", GetShare(s => s.Verdict == VerdictKind.Better), "share", 0.035);
            yield return BenchmarkRow.AtMost($"{name}/worse", GetShare(s => s.Verdict == VerdictKind.Worse), "share", 0.035);
            yield return BenchmarkRow.AtMost($"{name}/bias", Math.Abs(found.Average(s => s.Error)), "AUC", 0.01);
            yield return BenchmarkRow.AtMost($"{name}/interval misses", GetShare(s => !s.IsCovered), "share", 0.06);
        }
    }
}
