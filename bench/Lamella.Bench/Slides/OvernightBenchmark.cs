using System.Runtime.Intrinsics.X86;

namespace Lamella.Bench;

/// <summary>Runs <c>slides extract</c> with DINOv2-S in fast8: directly with the budget "overnight", and after a first look.</summary>
internal sealed class OvernightBenchmark : IBenchmark
{
    private const int SlideCount = 4;
    private const string Model = "dinov2-small", LargerModel = "h0-mini";

    public string Name => "overnight";

    public string Summary => "slides of a real size to bags with DINOv2-S in fast8, against PyTorch, a first look and the estimates";

    /// <summary>The VNNI of AVX-512 is bit 11 of ECX in leaf 7 of CPUID.</summary>
    private static bool HasVnni => AvxVnni.IsSupported || (Avx512F.IsSupported && (X86Base.CpuId(7, 0).Ecx & (1 << 11)) != 0);

    public IReadOnlyList<BenchmarkRow> Run(string scratch)
    {
        if (RealData.Find(Model) is not { } weights || RealData.Find("camelyon16_patches") is not { } tiles)
            return [BenchmarkRow.Plain($"overnight/needs {Model} and camelyon16_patches in LAMELLA_DATA", null, "")];

        var slides = new BigSlides(scratch, tiles, SlideCount);
        slides.Prepare("encoder", "add", weights, "--license", "Apache-2.0");
        foreach (var budget in new[] { "quick", "overnight" })
            slides.Prepare("encoder", "contract", Model, "--precision", "fast8", "--budget", budget, "--out", $"{budget}.json");

        var (best, peerRate) = Race(slides, Model, "overnight.json");
        var firstLook = slides.Extract("first", "--contract", "quick.json").Seconds;
        var bothSteps = firstLook + slides.Extract("sequel", "--contract", "overnight.json", "--reuse", "first").Seconds;
        return
        [
            BenchmarkRow.Plain($"overnight/processor: {ProcessorName.Read()}", Environment.ProcessorCount, "cores"),
            BenchmarkRow.OfLimit("overnight/tiles a second", new(best.Tiles / best.Seconds, peerRate), "tiles/s", HasVnni ? 1.8 : 1.4),
            BenchmarkRow.Plain("overnight/tiles a second in PyTorch", peerRate, "tiles/s"),
            BenchmarkRow.Plain("overnight/time", best.Seconds, "s"),
            BenchmarkRow.AtMost("overnight/first look", firstLook / best.Seconds, "", 0.2),
            BenchmarkRow.AtMost("overnight/both steps", bothSteps / best.Seconds, "", 1.15),
            BenchmarkRow.AtMost("overnight/memory", best.Mebibytes, "MiB", 1024),
            .. JudgeEstimates(best),
            .. MeasureLargerModel(slides, Path.Combine(scratch, LargerModel)),
        ];
    }

    /// <summary>Lets Lamella and PyTorch take turns.</summary>
    /// <returns>Lamella's fastest run with the largest memory of all, and PyTorch's most tiles a second.</returns>
    private static (ExtractionCost Best, double PeerRate) Race(BigSlides slides, string model, string contract)
    {
        List<ExtractionCost> runs = [];
        List<double> peerRates = [];
        for (var turn = 0; turn < BigSlides.Turns; turn++)
        {
            runs.Add(slides.Extract($"{model}-{turn}", "--contract", contract));
            peerRates.Add(slides.AskPeer(model, $"{model}-{turn}", slide: turn));
        }

        return (runs.MinBy(run => run.Seconds)! with { Mebibytes = runs.Max(run => run.Mebibytes) }, peerRates.Max());
    }

    /// <summary>It takes only a first look, in which the start and the trial weigh more.</summary>
    private static BenchmarkRow[] MeasureLargerModel(BigSlides slides, string folder)
    {
        new RandomVit("base", 768) { IsLikeH0Mini = true }.Write(folder);
        slides.Prepare("encoder", "add", folder, "--license", "random weights");
        slides.Prepare("encoder", "contract", LargerModel, "--precision", "fast8", "--budget", "quick", "--out", "larger.json");
        var (best, peerRate) = Race(slides, LargerModel, "larger.json");
        return
        [
            BenchmarkRow.Plain("overnight/like H0-mini, tiles a second", best.Tiles / best.Seconds, "tiles/s"),
            BenchmarkRow.Plain("overnight/like H0-mini, after the trial", best.Tiles / best.AfterTrial.TotalSeconds, "tiles/s"),
            BenchmarkRow.Plain("overnight/like H0-mini, tiles a second in PyTorch", peerRate, "tiles/s"),
            BenchmarkRow.Plain("overnight/like H0-mini, memory", best.Mebibytes, "MiB"),
        ];
    }

    private static BenchmarkRow[] JudgeEstimates(ExtractionCost run)
    {
        var time = run.AfterTrial;
        var trial = TimeSpan.Parse((string)run.Result["trial"]!["time"]!, CultureInfo.InvariantCulture);

        // A pilot's question has no weights yet, and knows only the operations of float32.
        var guessedSeconds = run.Tiles * EncoderCatalogue.Find("dinov2-s")!.Gflop / ProbeEncoder.MeasureGflops();
        return
        [
            BenchmarkRow.AtMost("overnight/error of the trial's estimate", 100 * Math.Abs((trial / time) - 1), "%", 25),
            BenchmarkRow.Plain("overnight/the pilot's guess, as a multiple of the time", guessedSeconds / time.TotalSeconds, ""),
        ];
    }
}
