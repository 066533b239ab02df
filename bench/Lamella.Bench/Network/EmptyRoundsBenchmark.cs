using System.Diagnostics;

namespace Lamella.Bench;

/// <summary>The cost of a round itself: a model of 1 KB and no training.</summary>
/// <param name="maxOfOther">The target for the median round, as a share of the other build's.</param>
internal sealed class EmptyRoundsBenchmark(int sites, int rounds, double maxOfOther, RealSizeOptions options) : IBenchmark
{
    private const int FewSites = 4;

    /// <summary>
    /// Flushes one after the other in a round. At the site: the worker's state, report and two folders; the update, its mask record and
    /// the outbox, each with its folder; the ledger's copy; the egress log. At the coordinator: update and
    /// model, each with its folder; the entries.
    /// </summary>
    private const int FlushesOnPath = 4 + 6 + 1 + 1 + 4 + 1;

    public string Name => sites == FewSites ? "empty-rounds" : $"empty-rounds-{sites}";

    public string Summary => $"rounds without training, 1 KB model, {sites} sites with mutual TLS on loopback, all durable; against the "
        + "flushes and signatures on the way, and --other COMMAND";

    public IReadOnlyList<BenchmarkRow> Run(string scratch)
    {
        var times = RoundsComparison.Measure(Name, scratch, options,
            () => RoundTimes.MeasureAsync(Path.Combine(scratch, "rounds"), sites, width: 16, isLarge: false, rounds, warm: rounds / 2),
            () => LimitSeconds(scratch));
        return
        [
            .. times.ToRows(maxOfOther).Select(row => sites == FewSites && row.Name == $"{Name}/median"
                ? BenchmarkRow.AtMost(row.Name, row.Value, row.Unit, most: 25) : row),
            BenchmarkRow.Plain($"{Name}/flushes-and-signatures", 1000 * times.Limit, "ms"),
            BenchmarkRow.AtMost($"{Name}/median-over-limit", times.Ours.Median / times.Limit, "times", most: 3),
        ];
    }

    /// <summary>A round has two entries for each site and six more. Each is signed once and checked by each site, on all cores.</summary>
    private double LimitSeconds(string scratch) =>
        (FlushesOnPath * FlushSeconds(scratch)) + (((2 * sites) + 6) * SignatureSeconds() * (1 + sites) / Environment.ProcessorCount);

    private static double FlushSeconds(string scratch)
    {
        const int Times = 300;
        using var file = new FileStream(Path.Combine(scratch, "flush.bin"), FileMode.Create, FileAccess.Write, FileShare.None,
            bufferSize: 0);
        var seconds = new double[Times];
        for (var i = 0; i < Times; i++)
        {
            var start = Stopwatch.GetTimestamp();
            file.Write(new byte[600]);
            file.Flush(flushToDisk: true);
            seconds[i] = Stopwatch.GetElapsedTime(start).TotalSeconds;
        }

        return Alternated.Median(seconds);
    }

    /// <summary>A signature and its check, halved.</summary>
    private static double SignatureSeconds()
    {
        const int Times = 300;
        using var key = ECDsa.Create(ECCurve.NamedCurves.nistP256);
        var hash = new byte[32];
        var start = Stopwatch.GetTimestamp();
        for (var i = 0; i < Times; i++)
        {
            if (!key.VerifyHash(hash, key.SignHash(hash)))
                throw new InvalidOperationException("A signature does not hold.");
        }

        return Stopwatch.GetElapsedTime(start).TotalSeconds / Times / 2;
    }
}
