namespace Lamella.Bench;

/// <summary>Measures the false and the missed warnings about units.</summary>
internal sealed class UnitsBenchmark(int count) : IBenchmark
{
    private static readonly double[] Factors = [5, 10, 100];

    public string Name => "units";

    public string Summary => $"{count} random honest consortia: how many hospitals are doubted, and how often another unit is named";

    public IReadOnlyList<BenchmarkRow> Run(string scratch) => [.. Measure(scratch, isSkewed: false), .. Measure(scratch, isSkewed: true)];

    private IEnumerable<BenchmarkRow> Measure(string scratch, bool isSkewed)
    {
        var name = isSkewed ? "units/with skewed values" : "units";
        var trials = Enumerable.Range(1, count).Select(seed =>
        {
            var folder = Directory.CreateDirectory(Path.Combine(scratch, $"{isSkewed}{seed}")).FullName;
            return UnitTrial.Run(new DraftedStudy(Cli.Commands.All, Path.Combine(folder, "study.yaml"), folder), (ulong)seed, isSkewed,
                Factors);
        }).Aggregate((one, other) => [.. one.Zip(other, (a, b) => a + b)]);
        return
        [
            BenchmarkRow.Plain($"{name}/hospitals", trials[0].Hospitals, "hospitals"),
            BenchmarkRow.AtMost($"{name}/doubted", 100.0 * trials[0].Doubted / trials[0].Hospitals, "%", 2),
            .. trials.Zip(Factors, (t, factor) =>
                BenchmarkRow.AtMost($"{name}/factor {factor} missed", 100 - (100.0 * t.Named / t.Changed), "%", 5)),
        ];
    }
}
