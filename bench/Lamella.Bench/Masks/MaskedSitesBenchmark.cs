namespace Lamella.Bench;

/// <summary>How the cost of masks grows with the number of sites: each adds one mask for every other.</summary>
internal sealed class MaskedSitesBenchmark : IBenchmark
{
    private const int Rounds = 3, Warm = 1;

    /// <summary>The target for masking at the most sites, in processor-seconds.</summary>
    private const double MaxSeconds = 2;

    private static readonly int[] SiteCounts = [3, 4, 8, 16, 40];

    public string Name => "masked-sites";

    public string Summary => $"rounds without training, 1 million values, {string.Join(", ", SiteCounts)} sites with mutual TLS on "
        + "loopback in one process; and the processor time of masking and of summing alone";

    public IReadOnlyList<BenchmarkRow> Run(string scratch)
    {
        // Warms the code.
        MaskedRoundCost.Measure(scratch, SiteCounts[0], 1);
        return [.. SiteCounts.SelectMany(sites => Measure(scratch, sites))];
    }

    private BenchmarkRow[] Measure(string scratch, int sites)
    {
        var (name, alone) = ($"{Name}/{sites}", MaskedRoundCost.Measure(scratch, sites, 1));
        var rounds = RoundTimes.MeasureAsync(Path.Combine(scratch, "rounds"), MaskedRoundCost.CreateStudy(sites, 1, Warm + Rounds),
            train: null, Warm).GetAwaiter().GetResult();
        var masking = BenchmarkRow.Plain($"{name}/one-site-masks", alone.Site.ProcessorSeconds, "processor-s");
        return
        [
            BenchmarkRow.Plain($"{name}/masked-round", 1000 * rounds.Median, "ms"),
            sites == SiteCounts[^1] ? BenchmarkRow.AtMost(masking.Name, masking.Value, masking.Unit, MaxSeconds) : masking,
            BenchmarkRow.Plain($"{name}/coordinator-sums", alone.Coordinator.ProcessorSeconds, "processor-s"),
        ];
    }
}
