using System.Collections.Concurrent;
using System.Text.RegularExpressions;

namespace Lamella.Bench;

/// <summary>
/// Measures how a round of the network that <c>study new</c> drafts grows with the slide. By default, the slides have 1,000 and 10,000
/// tiles, and the large ones are more than twice the cache.
/// </summary>
internal static partial class RoundGrowth
{
    private const int Dimension = 1536, TileFactor = 10, Rounds = 4;

    private const double MaxGrowth = 1.5, MaxMebibytes = 1536;

    /// <summary>The fewest hospitals that a draft gives masks, with enough patients for a whole batch in most folds.</summary>
    private static readonly (string Name, int Patients)[] Hospitals = [("alder", 22), ("birch", 22), ("cedar", 22)];

    public static BenchmarkRow[] Measure(string name, RealSizeOptions options, string scratch)
    {
        var tiles = options.Tiles / 2;

        // The large slides come first, because the process keeps the memory in which it has cached the small ones.
        var large = Simulate(options.Seed, tiles * TileFactor, scratch);
        var peak = PeakMemory.Mebibytes();
        var small = Simulate(options.Seed, tiles, scratch);
        return
        [
            BenchmarkRow.Plain($"{name}/processor time, {tiles} tiles", small, "s"),
            BenchmarkRow.Plain($"{name}/processor time, {tiles * TileFactor} tiles", large, "s"),
            BenchmarkRow.AtMost($"{name}/growth", large / small, "times", MaxGrowth),
            BenchmarkRow.AtMost($"{name}/peak memory, from loading to report", peak, "MiB", MaxMebibytes),
        ];
    }

    /// <summary>Gets the mean processor seconds of a round at all hospitals together.</summary>
    private static double Simulate(int seed, int tiles, string scratch)
    {
        var data = Path.Combine(scratch, "rounds");
        new SyntheticConsortium((ulong)seed, tiles, Dimension).Write(data, Hospitals);
        var study = Study.Load(Draft(data), data);
        var clock = new RoundClock();
        var options = new SimulationOptions { Output = Path.Combine(data, "results"), Parallel = 2, Progress = clock };

        // The memory that writing the bags took is not the study's.
        GC.Collect(GC.MaxGeneration, GCCollectionMode.Aggressive);
        PeakMemory.TryReset();
        Lamella.Simulation.Simulation.RunAsync(study, options).GetAwaiter().GetResult();
        Directory.Delete(data, recursive: true);

        // The first round also compiles the code.
        return (clock.Ends[Rounds] - clock.Ends[1]).TotalSeconds / (Rounds - 1);
    }

    /// <summary>Drafts a study, and keeps only some federated rounds of its network.</summary>
    private static string Draft(string data)
    {
        var file = Path.Combine(data, "rounds.yaml");
        List<string> arguments = ["--outcome", "response", "--encoder", "synthetic"];
        foreach (var (hospital, _) in Hospitals)
            arguments.AddRange("--table", Path.Combine(data, hospital, "clinical.csv"), "--bags", Path.Combine(data, hospital, "bags"));
        var predictors = PastedDraft.AskForCandidates(Cli.Commands.All(), arguments);
        ProcessCost.Measure(RealSizeBenchmark.Own, ["study", "new", .. arguments, .. predictors, "--out", file]);

        var text = OtherModels().Replace(File.ReadAllText(file), "");
        text = Placeholder().Replace(text, "Rounds at real size");
        text = RoundCount().Replace(text, $"{Rounds}");
        File.WriteAllText(file, text + "baselines: {local: false, ensemble: false, pooled: false}\n");
        return file;
    }

    [GeneratedRegex(@"^  - name: (?!network).*\n(    .*\n)*", RegexOptions.Multiline)]
    private static partial Regex OtherModels();

    [GeneratedRegex("(?<=^(title|question): ).*", RegexOptions.Multiline)]
    private static partial Regex Placeholder();

    [GeneratedRegex(@"(?<=\brounds: )\d+")]
    private static partial Regex RoundCount();

    private sealed class RoundClock : ISimulationProgress
    {
        /// <summary>Gets the processor time of this process at the end of each round.</summary>
        public ConcurrentDictionary<int, TimeSpan> Ends { get; } = new();

        public void OnUnitFinished(string arm, int done, int total) => Ends.TryAdd(done, Environment.CpuUsage.TotalTime);
    }
}
