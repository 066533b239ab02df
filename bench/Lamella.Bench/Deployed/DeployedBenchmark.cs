namespace Lamella.Bench;

/// <summary>
/// Measures a study between a coordinator and the four largest hospitals of TCGA's breast cancers. Another Lamella runs its own draft at
/// the same time, so that both meet the same load on the machine. The target refers to release 0.6.0.
/// </summary>
/// <param name="isNetworkOnly">Whether the regressions are removed from the draft.</param>
/// <param name="other">The command of another Lamella, with a full path; null for none.</param>
internal sealed class DeployedBenchmark(bool isNetworkOnly, string? other) : IBenchmark
{
    public const double MaxShareOfTime = 1.15;

    private const double Megabyte = 1e6;

    public string Name => isNetworkOnly ? "deployed-network" : "deployed-draft";

    public string Summary =>
        $"processor time and downloads of {(isNetworkOnly ? "a draft's network" : "a whole draft")} at four hospitals, beside --other";

    public IReadOnlyList<BenchmarkRow> Run(string scratch)
    {
        if (RealData.Find("tcga", "breast") is not { } source)
            return [BenchmarkRow.Plain($"{Name}/needs tcga/breast in LAMELLA_DATA", null, "")];

        var costs = MeasureAsync(source, scratch).GetAwaiter().GetResult();
        if (costs is not [var own, var theirs])
            return Describe("this build", costs[0]);
        double? maxTime = isNetworkOnly ? null : MaxShareOfTime;
        return
        [
            .. Describe("this build", own),
            .. Describe("other", theirs),
            Compare("processor time", cost => cost.Seconds, maxTime),
            Compare("processor time without reviews", cost => cost.Seconds - cost.ReviewSeconds, most: null),
            Compare("received", cost => cost.ReceivedBytes, most: null),
        ];

        BenchmarkRow Compare(string figure, Func<DeployedCost, double> read, double? most)
        {
            var name = $"{Name}/share of other: {figure}";
            var share = read(own) / read(theirs);
            return most is null ? BenchmarkRow.Plain(name, share, "times") : BenchmarkRow.AtMost(name, share, "times", most.Value);
        }
    }

    private async Task<DeployedCost[]> MeasureAsync(string source, string scratch)
    {
        var raw = new RawData(source, Path.Combine(scratch, "data"), new DemoTerminal(TextWriter.Null), CancellationToken.None);
        var data = await raw.SelectHiptPatientsAsync(OrdinaryStudies.BreastHospitals, ["IDC", "ILC"]);
        string[] programs = other is null ? [RealSizeBenchmark.Own] : [RealSizeBenchmark.Own, other];
        return await Task.WhenAll(programs.Select(RunAsync));

        async Task<DeployedCost> RunAsync(string program, int index)
        {
            var folder = Directory.CreateDirectory(Path.Combine(scratch, $"{index}")).FullName;
            using var lamella = new Installation(program, folder);
            return await new DeployedDraft(lamella, folder, data).RunAsync(isNetworkOnly);
        }
    }

    private BenchmarkRow[] Describe(string program, DeployedCost cost) =>
    [
        BenchmarkRow.Plain($"{Name}/{program}: processor time", cost.Seconds, "s"),
        BenchmarkRow.Plain($"{Name}/{program}: of which reviews", cost.ReviewSeconds, "s"),
        BenchmarkRow.Plain($"{Name}/{program}: typed commands besides", cost.TypedSeconds, "s"),
        BenchmarkRow.Plain($"{Name}/{program}: the coordinator's memory", cost.CoordinatorMebibytes, "MiB"),
        BenchmarkRow.AtMost($"{Name}/{program}: a hospital received", cost.ReceivedBytes / Megabyte, "MB", cost.StatedBytes / Megabyte),
    ];
}
