using System.Diagnostics;
using System.Runtime.Intrinsics.X86;

namespace Lamella.Bench;

/// <summary>Encodes tiles with two vision transformers in float32 and fast8, taking turns with another program.</summary>
/// <param name="peer">
/// A command that receives the model's folder and a number of tiles, encodes as many, and prints its tiles a second; null for none.
/// </param>
internal sealed class VitBenchmark(string? peer = null) : IBenchmark
{
    private const int Repeats = 5;

    public string Name => "vit";

    public string Summary => "a ViT-S/16 and a ViT-B/16 of random weights, in float32 and fast8, against --peer COMMAND";

    public IReadOnlyList<BenchmarkRow> Run(string scratch)
    {
        // 8 bits gain least with AVX-512 and without VNNI, which is bit 11 of ECX in leaf 7 of CPUID.
        var gainsLeast = Avx512F.IsSupported && (X86Base.CpuId(7, 0).Ecx & (1 << 11)) == 0;
        return
        [
            .. Measure(scratch, new RandomVit("small", 384), tiles: 64, leastRatio: gainsLeast ? 1.3 : 1.7),
            .. Measure(scratch, new RandomVit("base", 768), tiles: 24, leastRatio: gainsLeast ? 1.6 : 2),
        ];
    }

    private List<BenchmarkRow> Measure(string scratch, RandomVit vit, int tiles, double leastRatio)
    {
        var model = Path.Combine(scratch, vit.Size);
        vit.Write(model);
        var registry = new EncoderRegistry(Path.Combine(scratch, "encoders"));
        var added = registry.Add(model, "random weights").Encoder;
        using var float32 = BareEncoder.Open(registry, added, EncoderPrecision.Float32);
        using var fast8 = BareEncoder.Open(registry, added, EncoderPrecision.Fast8);
        List<double> exact = [], fast = [], other = [];
        for (var turn = 0; turn < Repeats; turn++)
        {
            exact.Add(BareEncoder.MeasureRate(float32, tiles));
            fast.Add(BareEncoder.MeasureRate(fast8, tiles));
            if (peer is not null)
                other.Add(RunPeer(peer, model, tiles));
        }

        List<BenchmarkRow> rows = [Compare("fast8 against float32", fast, exact, 1)];
        if (peer is not null)
        {
            rows.Add(Compare("float32 against the peer", exact, other, 1.1));
            rows.Add(Compare("fast8 against the peer", fast, other, leastRatio));
        }

        return rows;

        BenchmarkRow Compare(string name, List<double> ours, List<double> limit, double least) =>
            BenchmarkRow.OfLimit($"vit/{vit.Size}, {name}", new(Alternated.Median(ours), Alternated.Median(limit)), "tiles/s", least);
    }

    private static double RunPeer(string command, string model, int tiles)
    {
        using var process = Process.Start(new ProcessStartInfo(command, [model, $"{tiles}"]) { RedirectStandardOutput = true })!;
        return double.Parse(process.StandardOutput.ReadToEnd(), CultureInfo.InvariantCulture);
    }
}
