namespace Lamella.Bench;

/// <summary>Runs <c>slides extract</c> on an NVIDIA GPU with the architectures of four encoders, beside two pipelines of PyTorch.</summary>
internal sealed class GpuBenchmark : IBenchmark
{
    private const int SlideCount = 64, TileSize = 256;
    private const string Largest = "H-optimus-0";

    private static readonly string[] Encoders = ["Kaiko-S", "H0-mini", "UNI", Largest];

    public string Name => "gpu";

    public string Summary => "slides of a real size to bags on a GPU, against two pipelines of PyTorch, and the features' precision";

    public IReadOnlyList<BenchmarkRow> Run(string scratch)
    {
        if (RealData.Find("dinov2-small") is not { } weights || RealData.Find("camelyon16_patches") is not { } tiles)
            return [BenchmarkRow.Plain("gpu/needs dinov2-small and camelyon16_patches in LAMELLA_DATA", null, "")];
        if (EncoderRuntime.Find(EncoderDevice.Auto) is not { } runtime)
            return [BenchmarkRow.Plain("gpu/needs an NVIDIA GPU, and ./lamella encoder gpu", null, "")];

        var slides = new BigSlides(scratch, tiles, SlideCount);
        CopyRuntime(runtime, Path.Combine(scratch, Path.GetFileName(runtime)));
        Parallel.ForEach(Encoders, encoder =>
        {
            var folder = Path.Combine(scratch, encoder);
            BigSlides.RunPython("gpu_peer", "write", encoder, folder);
            slides.Prepare("encoder", "add", folder, "--like", encoder);
            slides.Prepare("encoder", "contract", encoder, "--out", $"{encoder}.json");
            Directory.Delete(folder, recursive: true);
        });
        return
        [
            BenchmarkRow.Plain($"gpu/{CudaDriver.NameFirstCard()} and {ProcessorName.Read()}", Environment.ProcessorCount, "cores"),
            .. Encoders.SelectMany(encoder => Race(slides, encoder, scratch)),
            .. MeasurePrecision(weights, tiles, runtime, scratch),
        ];
    }

    /// <summary>A worker follows no symbolic link out of its sandbox, so the scratch folder gets the files themselves.</summary>
    private static void CopyRuntime(string from, string to)
    {
        Directory.CreateDirectory(to);
        foreach (var file in Directory.GetFiles(from))
            File.Copy(file, Path.Combine(to, Path.GetFileName(file)));
    }

    private static BenchmarkRow[] Race(BigSlides slides, string encoder, string scratch)
    {
        var run = slides.Extract($"store-{encoder}", "--contract", $"{encoder}.json", "--device", "cuda");
        var rate = run.Tiles / run.SecondsFromFirstSlide;

        // PyTorch gets the same tiles of the same slides.
        var bags = run.Result["slides"]!.AsArray()
            .Select(slide => $"{slide!["file"]},{Path.Combine(scratch, $"store-{encoder}", "bags", $"{slide["slide"]}.h5")}");
        var list = Path.Combine(scratch, $"{encoder}.csv");
        File.WriteAllLines(list, bags);
        var peers = Array.ConvertAll(BigSlides.RunPython("gpu_peer", "time", encoder, list).Split(' '), double.Parse);
        Console.WriteLine($"{encoder}: {rate:F0} tiles a second; PyTorch {peers[0]:F0} as usual, and {peers[1]:F0} tuned");

        var ofUsual = new Alternated(rate, peers[0]);
        var ofTuned = new Alternated(rate, peers[1]);
        return
        [
            BenchmarkRow.OfLimit($"gpu/{encoder}, against the usual pipeline", ofUsual, "tiles/s", encoder == Largest ? 1 : 2),
            BenchmarkRow.OfLimit($"gpu/{encoder}, against the tuned pipeline", ofTuned, "tiles/s", encoder == Largest ? 1 : 1.25),
            BenchmarkRow.Plain($"gpu/{encoder}, start and trial", run.Seconds - run.SecondsFromFirstSlide, "s"),
            BenchmarkRow.Plain($"gpu/{encoder}, memory", run.Mebibytes, "MiB"),
        ];
    }

    /// <summary>Compares each arithmetic of the GPU with float32 on the processor, with real weights and tiles.</summary>
    private static IEnumerable<BenchmarkRow> MeasurePrecision(string weights, string folder, string runtime, string scratch)
    {
        var decoder = new TileDecoder(folder, TileSize, TileSize);
        var tiles = new List<byte[]>();
        foreach (var file in Directory.GetFiles(folder, "*.png", SearchOption.AllDirectories).Order(StringComparer.Ordinal))
        {
            var pixels = new byte[decoder.TileBytes];
            if (decoder.Decode(file, pixels))
                tiles.Add(pixels);
        }

        CudaRuntime.Load(runtime);
        var added = new EncoderRegistry(Path.Combine(scratch, "encoders")).Add(weights, "Apache-2.0").Encoder;
        var options = new OnnxEncoderOptions { MicronsPerPixel = 0, TileSize = TileSize, Scaling = added.Scaling };
        using var onProcessor = new OnnxEncoder(added.File, options);
        var exact = onProcessor.EncodeAll(tiles);
        foreach (var arithmetic in (Arithmetic[])[Arithmetic.Float16, Arithmetic.BFloat16, Arithmetic.Float32])
        {
            using var onGpu = new OnnxEncoder(added.File, options with { Arithmetic = arithmetic, CudaRuntime = runtime });
            var features = onGpu.EncodeAll(tiles);
            var name = $"gpu/DINOv2-S in {arithmetic.Word}";
            var loss = 1e6 * (1 - CentredCosine.Mean(features, exact));
            yield return arithmetic == Arithmetic.BFloat16 ? BenchmarkRow.Plain($"{name}, 1 - centred cosine", loss, "millionths")
                : BenchmarkRow.AtMost($"{name}, 1 - centred cosine", loss, "millionths", 1000);

            // In this order, each tile has another place and other neighbours.
            var reversed = onGpu.EncodeAll(Enumerable.Reverse(tiles));
            var changed = features.Zip(Enumerable.Reverse(reversed)).Count(pair => !pair.First.SequenceEqual(pair.Second));
            yield return BenchmarkRow.AtMost($"{name}, tiles that their batch changes", changed, "", 0);
        }
    }
}
