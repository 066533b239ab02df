using System.Diagnostics;

namespace Lamella.Bench;

/// <summary>From slides to bags on disk with a vision transformer, in both precisions, beside another program.</summary>
/// <param name="peer">
/// A command that receives the model's folder and a number of tiles, encodes as many, and prints its tiles a second; null for none.
/// </param>
internal sealed class VitBenchmark(string? peer = null) : IBenchmark
{
    /// <summary>Slides have hundreds of tiles or more; with fewer, finding the tissue would weigh too much.</summary>
    private const int Tiles = 128;

    private const int Repeats = 3;

    public string Name => "vit";

    public string Summary => "slides to feature bags with a ViT-B/16 of random weights, in float32 and int8, against --peer COMMAND";

    public IReadOnlyList<BenchmarkRow> Run(string scratch)
    {
        var (model, registry) = (Path.Combine(scratch, "vit"), new EncoderRegistry(Path.Combine(scratch, "encoders")));
        RandomVit.Write(model);
        var added = registry.Add(model, "random weights").Encoder;
        var slides = SlidesWork.Build(scratch);
        using var float32 = SlidesWork.WithOnnx(scratch, slides, added.File, Tiles, added.Scaling);
        using var int8 = SlidesWork.WithOnnx(scratch, slides, registry.FindInt8("vit").File, Tiles, added.Scaling);
        var turns = Enumerable.Range(0, Repeats)
            .Select(_ => (Exact: Alternated.Rate(float32.Extract), Other: RunPeer(), Fast: Alternated.Rate(int8.Extract))).ToList();
        var (exact, fast) = (Alternated.Median(turns.ConvertAll(t => t.Exact)), Alternated.Median(turns.ConvertAll(t => t.Fast)));
        return
        [
            Row("float32", exact, 1.1), Row("int8", fast, 2),
            BenchmarkRow.Plain("vit/1 - cosine of int8 to float32", (1 - added.Int8!.Cosine) * 1e6, "millionths"),
        ];

        BenchmarkRow Row(string name, double rate, double leastRatio) => peer is null ? BenchmarkRow.Plain($"vit/{name}", rate, "tiles/s")
            : BenchmarkRow.OfLimit($"vit/{name}", new(rate, Alternated.Median(turns.ConvertAll(t => t.Other))), "tiles/s", leastRatio);

        double RunPeer()
        {
            if (peer is null)
                return 0;
            using var process = Process.Start(new ProcessStartInfo(peer, [model, $"{Tiles}"]) { RedirectStandardOutput = true })!;
            return double.Parse(process.StandardOutput.ReadToEnd(), CultureInfo.InvariantCulture);
        }
    }
}
