namespace Lamella.Bench;

/// <summary>Measures the demo with all its processes. Another Lamella runs its own at the same time, so that both meet one load.</summary>
/// <param name="other">The command of another Lamella, with a full path; null for none.</param>
internal sealed class DemoBenchmark(string? other) : IBenchmark
{
    public string Name => "demo";

    public string Summary => "processor time of the demo, beside --other";

    public IReadOnlyList<BenchmarkRow> Run(string scratch)
    {
        string[] programs = other is null ? [RealSizeBenchmark.Own] : [RealSizeBenchmark.Own, other];
        var seconds = Task.WhenAll(programs.Select(MeasureAsync)).GetAwaiter().GetResult();
        var own = BenchmarkRow.Plain("demo/this build: processor time", seconds[0], "s");
        if (other is null)
            return [own];

        return
        [
            own,
            BenchmarkRow.Plain("demo/other: processor time", seconds[1], "s"),
            BenchmarkRow.AtMost("demo/share of other: processor time", seconds[0] / seconds[1], "times", DeployedBenchmark.MaxShareOfTime),
        ];

        async Task<double> MeasureAsync(string program, int index)
        {
            using var lamella = new Installation(program, Directory.CreateDirectory(Path.Combine(scratch, $"{index}")).FullName);
            await lamella.RunAsync(["demo"]);
            return lamella.Typed.ReadSeconds();
        }
    }
}
