namespace Lamella.Bench;

/// <summary>Runs <c>slides extract</c> with the built-in encoder, whose time is nearly all reading.</summary>
internal sealed class ReadingBenchmark : IBenchmark
{
    private const int SlideCount = 6;
    private const double MaxOfPeer = 0.5;

    public string Name => "reading";

    public string Summary => "slides of a real size to bags with the built-in encoder, against OpenSlide and Pillow that only read";

    public IReadOnlyList<BenchmarkRow> Run(string scratch)
    {
        if (RealData.Find("camelyon16_patches") is not { } tiles)
            return [BenchmarkRow.Plain("reading/needs camelyon16_patches in LAMELLA_DATA", null, "")];

        var slides = new BigSlides(scratch, tiles, SlideCount);
        List<ExtractionCost> runs = [];
        List<double> peerSeconds = [];
        for (var turn = 0; turn < BigSlides.Turns; turn++)
        {
            var store = $"store-{turn}";
            runs.Add(slides.Extract(store));
            peerSeconds.Add(slides.AskPeer("read", store, slide: turn));
        }

        var seconds = runs.Min(run => run.ProcessorSeconds) / SlideCount;
        return
        [
            BenchmarkRow.Plain($"reading/processor: {ProcessorName.Read()}", Environment.ProcessorCount, "cores"),
            BenchmarkRow.Plain("reading/processor time a slide", seconds, "s"),
            BenchmarkRow.Plain("reading/processor time a slide in Python", peerSeconds.Min(), "s"),
            BenchmarkRow.AtMost("reading/share of Python's time", seconds / peerSeconds.Min(), "", MaxOfPeer),
            BenchmarkRow.AtMost("reading/memory", runs.Max(run => run.Mebibytes), "MiB", 1024),
            BenchmarkRow.AtMost("reading/serial share with a free encoder", 100 * SerialShare.Measure(scratch), "%", 3),
        ];
    }
}
