namespace Lamella.Bench;

/// <summary>Runs <c>slides extract</c> with DINOv2-S in fast8: directly with the budget "overnight", and after a first look.</summary>
internal sealed class OvernightBenchmark : IBenchmark
{
    private const int SlideCount = 4;
    private const string Model = "dinov2-small";

    public string Name => "overnight";

    public string Summary => "slides of a real size to bags with DINOv2-S in fast8, against PyTorch, a first look and the estimates";

    public IReadOnlyList<BenchmarkRow> Run(string scratch)
    {
        if (RealData.Find(Model) is not { } weights || RealData.Find("camelyon16_patches") is not { } tiles)
            return [BenchmarkRow.Plain($"overnight/needs {Model} and camelyon16_patches in LAMELLA_DATA", null, "")];

        var slides = new BigSlides(scratch, tiles, SlideCount);
        slides.Prepare("encoder", "add", weights, "--license", "Apache-2.0");
        foreach (var budget in new[] { "quick", "overnight" })
            slides.Prepare("encoder", "contract", Model, "--precision", "fast8", "--budget", budget, "--out", $"{budget}.json");

        List<ExtractionCost> direct = [];
        List<ExtractionCost> firstLooks = [];
        List<ExtractionCost> sequels = [];
        List<double> peerRates = [];
        for (var turn = 0; turn < BigSlides.Turns; turn++)
        {
            direct.Add(slides.Extract($"direct-{turn}", "--contract", "overnight.json"));
            peerRates.Add(slides.AskPeer("encode", $"direct-{turn}", slide: turn));
            firstLooks.Add(slides.Extract($"first-{turn}", "--contract", "quick.json"));
            sequels.Add(slides.Extract($"sequel-{turn}", "--contract", "overnight.json", "--reuse", $"first-{turn}"));
        }

        var best = direct.MinBy(run => run.Seconds)!;
        var firstLook = firstLooks.Min(run => run.Seconds);
        var bothSteps = firstLook + sequels.Min(run => run.Seconds);
        var rate = best.Tiles / best.Seconds;
        return
        [
            BenchmarkRow.Plain($"overnight/processor: {ProcessorName.Read()}", Environment.ProcessorCount, "cores"),
            BenchmarkRow.OfLimit("overnight/tiles a second", new(rate, peerRates.Max()), "tiles/s", 1.4),
            BenchmarkRow.Plain("overnight/tiles a second in PyTorch", peerRates.Max(), "tiles/s"),
            BenchmarkRow.Plain("overnight/time", best.Seconds, "s"),
            BenchmarkRow.AtMost("overnight/first look", firstLook / best.Seconds, "", 0.2),
            BenchmarkRow.AtMost("overnight/both steps", bothSteps / best.Seconds, "", 1.15),
            BenchmarkRow.AtMost("overnight/memory", direct.Max(run => run.Mebibytes), "MiB", 1024),
            .. JudgeEstimates(best),
        ];
    }

    private static BenchmarkRow[] JudgeEstimates(ExtractionCost run)
    {
        var time = TimeSpan.Parse((string)run.Result["summary"]!["elapsed"]!, CultureInfo.InvariantCulture);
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
