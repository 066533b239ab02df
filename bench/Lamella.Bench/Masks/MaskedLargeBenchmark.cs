namespace Lamella.Bench;

/// <summary>Whether the memory of masking and of summing grows with the model or the sites.</summary>
internal sealed class MaskedLargeBenchmark : IBenchmark
{
    private const int Sites = 4, ManySites = 40, Millions = 25;

    /// <summary>The most that a peak may exceed that of the small round, in mebibytes: a sixth of one large masked file.</summary>
    private const double MaxGrowth = 32;

    public string Name => "masked-large";

    public string Summary => $"the peak memory of masking and of summing, for up to {Millions} million values and {ManySites} sites";

    public IReadOnlyList<BenchmarkRow> Run(string scratch)
    {
        var small = MaskedRoundCost.Measure(scratch, Sites, 1);
        var (large, many) = (MaskedRoundCost.Measure(scratch, Sites, Millions), MaskedRoundCost.Measure(scratch, ManySites, 1));
        return
        [
            .. DescribeMemory("site", small.Site, large.Site, many.Site),
            .. DescribeMemory("coordinator", small.Coordinator, large.Coordinator, many.Coordinator),
        ];
    }

    private BenchmarkRow[] DescribeMemory(string who, ProcessCost small, ProcessCost large, ProcessCost many) =>
    [
        BenchmarkRow.Plain($"{Name}/{who}-memory, 1 million, {Sites} sites", small.Mebibytes, "MiB"),
        BenchmarkRow.AtMost($"{Name}/{who}-memory, {Millions} million", large.Mebibytes, "MiB", small.Mebibytes + MaxGrowth),
        BenchmarkRow.AtMost($"{Name}/{who}-memory, {ManySites} sites", many.Mebibytes, "MiB", small.Mebibytes + MaxGrowth),
    ];
}
