using System.Diagnostics;

namespace Lamella.Bench;

/// <summary>Rounds with a model of 105 MB: how fast its bytes move, and how much memory that takes.</summary>
internal sealed class LargeRoundsBenchmark(int sites, int rounds, RealSizeOptions options) : IBenchmark
{
    private const int Width = 6_400;
    private const double ModelBytes = 4096.0 * Width * sizeof(float);
    private const double UpdateBytes = 4096.0 * Width * sizeof(ulong);

    public string Name => $"large-rounds-{sites}";

    public string Summary => $"rounds without training, {ModelBytes / 1e6:0} MB model, {sites} sites with mutual TLS on loopback, workers' "
        + "files included; against the same bytes through bare TLS, hashed and written once, and --other COMMAND";

    public IReadOnlyList<BenchmarkRow> Run(string scratch)
    {
        var times = RoundsComparison.Measure(Name, scratch, options,
            () => RoundTimes.MeasureAsync(Path.Combine(scratch, "rounds"), sites, Width, isLarge: true, rounds, warm: sites > 4 ? 1 : 3),
            () => BareSeconds(scratch));
        var moved = sites * (ModelBytes + UpdateBytes) / 1e6;
        var rates = new Alternated(moved / times.Ours.Median, moved / times.Limit);
        return [BenchmarkRow.OfLimit($"{Name}/rate", rates, "MB/s", leastRatio: 0.8), .. times.ToRows(maxOfOther: 0.4)];
    }

    private double BareSeconds(string scratch)
    {
        var folder = Directory.CreateDirectory(Path.Combine(scratch, "bare"));
        var seconds = new double[Math.Min(rounds, 3)];
        for (var i = 0; i < seconds.Length; i++)
        {
            var start = Stopwatch.GetTimestamp();
            // Down and up: each site gets the model and sends an update.
            BareCopy.RunAsync(folder.FullName, sites, (long)(ModelBytes + UpdateBytes)).GetAwaiter().GetResult();
            seconds[i] = Stopwatch.GetElapsedTime(start).TotalSeconds;
        }

        folder.Delete(recursive: true);
        return Alternated.Median(seconds);
    }
}
