using static Lamella.Bench.RealSizeStudy;

namespace Lamella.Bench;

/// <summary>Measures whole <c>simulate</c> commands on bags of a real study's size, in turn with other programs.</summary>
internal sealed class RealSizeBenchmark(RealSizeOptions options) : IBenchmark
{
    private const double MaxShareOfPeer = 0.9, MaxMebibytes = 4e9 / (1 << 20);

    private static readonly RealSizeStudy[] Studies = [Network, Regression];

    /// <summary>Gets the command of this Lamella.</summary>
    public static string Own { get; } =
        $"{ShellWord.Quote(Environment.ProcessPath!)} exec {ShellWord.Quote(Path.Combine(AppContext.BaseDirectory, "Lamella.Cli.dll"))}";

    public string Name => "real-size";

    public string Summary => "an attention network and a regression on 650 patients with 768 features a tile, from loading to report; "
        + "rounds of the drafted network on small and large slides";

    public IReadOnlyList<BenchmarkRow> Run(string scratch)
    {
        var data = Write(options.Output ?? Path.Combine(scratch, "data"), options.Tiles);
        if (options.Repeats == 0)
            return [BenchmarkRow.Plain($"{Name}/bags written", SyntheticConsortium.Hospitals.Sum(h => h.Patients), "patients")];
        var rows = new List<BenchmarkRow>();
        var seconds = Array.ConvertAll(Studies, study => Compare(study, data, scratch, rows));
        rows.AddRange(RoundGrowth.Measure($"{Name}/drafted round", options, scratch));
        if (options.Times == 1)
            return rows;
        var larger = Write(Path.Combine(scratch, "larger"), options.Tiles * options.Times);
        foreach (var (study, usual) in Studies.Zip(seconds))
        {
            var (name, cost) = ($"{Name}/{study.Name}, {options.Times} times the tiles", Simulate(Own, study, larger, scratch));
            rows.AddRange(Describe(name, [cost]));
            rows.Add(BenchmarkRow.AtMost($"{name}: growth of processor time", cost.ProcessorSeconds / usual, "times", options.Times));
        }

        return rows;
    }

    private static ProcessCost Simulate(string program, RealSizeStudy study, string data, string scratch)
    {
        var results = Path.Combine(scratch, "results");
        var cost = ProcessCost.Measure(program, "simulate", study.GetFile(data), "--data", data, "--out", results);
        Directory.Delete(results, recursive: true);
        return cost;
    }

    private static double MedianSeconds(List<ProcessCost> runs) => Alternated.Median(runs.ConvertAll(run => run.ProcessorSeconds));

    private static BenchmarkRow[] Describe(string name, List<ProcessCost> runs) =>
    [
        BenchmarkRow.Plain($"{name}: processor time", MedianSeconds(runs), "s"),
        BenchmarkRow.Plain($"{name}: elapsed time", Alternated.Median(runs.ConvertAll(run => run.Seconds)), "s"),
        BenchmarkRow.AtMost($"{name}: peak memory", runs.Max(run => run.Mebibytes), "MiB", MaxMebibytes),
    ];

    /// <summary>Runs a study in turn with the other programs, adds the rows, and returns this program's processor seconds.</summary>
    private double Compare(RealSizeStudy study, string data, string scratch, List<BenchmarkRow> rows)
    {
        List<ProcessCost> own = [], peer = [], other = [];
        for (var i = 0; i < options.Repeats; i++)
        {
            own.Add(Simulate(Own, study, data, scratch));
            if (options.Peer is not null && study == Network)
                peer.Add(ProcessCost.Measure(options.Peer, data, $"{Rounds}", $"{Steps}", $"{TilesPerStep}", $"{Seed}"));
            if (options.Other is not null)
                other.Add(Simulate(options.Other, study, data, scratch));
        }

        var (name, seconds) = ($"{Name}/{study.Name}", MedianSeconds(own));
        rows.AddRange(Describe(name, own));
        if (peer.Count > 0)
        {
            rows.AddRange(Describe($"{name}, peer", peer));
            rows.Add(BenchmarkRow.AtMost($"{name}: processor time / peer's", seconds / MedianSeconds(peer), "times", MaxShareOfPeer));
        }

        if (other.Count > 0)
        {
            rows.AddRange(Describe($"{name}, other Lamella", other));
            rows.Add(BenchmarkRow.Plain($"{name}: processor time / other Lamella's", seconds / MedianSeconds(other), "times"));
        }

        return seconds;
    }

    private string Write(string folder, int tiles)
    {
        new SyntheticConsortium((ulong)options.Seed, tiles).Write(folder, SyntheticConsortium.Hospitals);
        Array.ForEach(Studies, study => study.Write(folder));
        return folder;
    }
}
