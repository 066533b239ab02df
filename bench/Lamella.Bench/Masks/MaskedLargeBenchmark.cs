namespace Lamella.Bench;

/// <summary>What masks add to a round that only moves a large model, and whether memory grows with the model or the sites.</summary>
internal sealed class MaskedLargeBenchmark(RealSizeOptions options) : IBenchmark
{
    private const int Sites = 4, ManySites = 40, Millions = 25, Rounds = 4, Warm = 1;

    /// <summary>The most that a peak may exceed that of the small round, in mebibytes: a sixth of one large masked file.</summary>
    private const double MaxGrowth = 32;

    public string Name => "masked-large";

    public string Summary => $"rounds without training, {Millions} million values, {Sites} sites with mutual TLS on loopback; masked "
        + "against plain, and the peak memory of masking and of summing alone";

    public IReadOnlyList<BenchmarkRow> Run(string scratch)
    {
        // Memory comes first, while the process has never held more.
        var small = MaskedRoundCost.Measure(scratch, Sites, 1);
        var (large, many) = (MaskedRoundCost.Measure(scratch, Sites, Millions), MaskedRoundCost.Measure(scratch, ManySites, 1));
        var study = MaskedRoundCost.CreateStudy(Sites, Millions, Warm + Rounds);
        return
        [
            .. MaskedComparison.Measure(scratch, study, train: null, Warm, options.Repeats).ToRows(Name, maxRatio: 3),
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
