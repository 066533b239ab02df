namespace Lamella.Bench;

/// <summary>All benchmarks, in the order they run in.</summary>
internal static class Benchmarks
{
    public static IReadOnlyList<IBenchmark> All { get; } =
    [
        new MachineBenchmark(), new LedgerBenchmark(), new DeepMilBenchmark(), new CoxStepBenchmark(), new EncodingBenchmark(),
        new SlidesBenchmark(), new WorkersBenchmark(), new SlideQueueBenchmark(), new SlurmBenchmark(), new VitBenchmark(),
        new PrecisionBenchmark(), new MixedArithmeticBenchmark(), new ReadingBenchmark(), new OvernightBenchmark(), new GpuBenchmark(),
        new ArchiveBenchmark(), new ArtefactsBenchmark(),
        new TcgaStudyBenchmark(),
        new UnitsBenchmark(200), new AnswersBenchmark(), new LargeTableBenchmark(),
        new CopiesBenchmark(), new AdjustmentBenchmark(), new TenthStudyBenchmark(), new ShuffledBenchmark(),
        new InventoryBenchmark(), new TinyHospitalsBenchmark(), new ScaleLeakBenchmark(), new PassportLeakBenchmark(),
        new TallyBenchmark(), new TiedTimesBenchmark(100), new AnalysesBenchmark(), new ClaimsBenchmark(),
        new ExactBenchmark(800), new HeldOutBenchmark(400), new RescalingBenchmark(),
        new DisclosureBenchmark(consortia: 200, pilots: 20), new MapsBenchmark(),
        new TissueBenchmark(),
        new GuaranteeBenchmark(),
        new CoverageBenchmark(),
        new PrivateNetworkBenchmark(),
        new PrivateReportBenchmark(),
        new PrivateAttackBenchmark(),
            .. Rounds(new RealSizeOptions()),
        new SlowLineBenchmark(), new HundredSitesBenchmark(), new HostileFramesBenchmark(), new StrangersBenchmark(),
        new PageBenchmark(), new ConsolesBenchmark(), new RealSizeBenchmark(new RealSizeOptions()),
    ];

    /// <summary>Creates the benchmarks of rounds over the network.</summary>
    public static IBenchmark[] Rounds(RealSizeOptions options) =>
    [
        new EmptyRoundsBenchmark(4, rounds: 600, maxOfOther: 0.3, options),
        new EmptyRoundsBenchmark(40, rounds: 30, maxOfOther: 0.5, options),
        new LargeRoundsBenchmark(4, rounds: 5, options), new LargeRoundsBenchmark(32, rounds: 2, options),
        new MaskedDeepMilBenchmark(), new MaskedLargeBenchmark(), new MaskedSitesBenchmark(),
        new DeployedBenchmark(isNetworkOnly: true, options.Other), new DeployedBenchmark(isNetworkOnly: false, options.Other),
        new DemoBenchmark(options.Other),
    ];
}
