namespace Lamella.Pathology;

/// <summary>A small vision transformer with random weights. It tests a GPU, and times a processor, before any download.</summary>
internal sealed class ProbeEncoder : IDisposable
{
    private const int Tokens = 197, Width = 384, Blocks = 4;

    /// <summary>
    /// A multiplication and an addition for each weight and token. A block has 12 squares of weights and the attention's two products. The
    /// last block needs only two squares, for keys and values, and so do the patches.
    /// </summary>
    private const double Gflop = 2e-9 * Tokens * Width * (((Blocks - 1) * ((12 * Width) + (2 * Tokens))) + (4 * Width));

    /// <summary>Half precision rounds each value by up to 0.0005.</summary>
    private const double Tolerance = 0.01;

    private readonly string folder = TemporarySpace.CreateFolder();
    private readonly PublishedEncoder written;

    private ProbeEncoder()
    {
        var source = Path.Combine(folder, "published");
        new RandomVit("small", Width) { Blocks = Blocks }.Write(source);
        written = PublishedEncoder.Write(PublishedFiles.Find(source), new EncoderChoices(null, null), folder);
    }

    /// <summary>Encodes the reference tile on a GPU in half precision, and compares it with the processor's features.</summary>
    /// <param name="runtime">The folder of the GPU's runtime.</param>
    /// <exception cref="LamellaException">The GPU does not work, or computes other features.</exception>
    public static void RequireCard(string runtime)
    {
        // The GPU's runtime must be loaded first. It also serves the processor.
        using var probe = new ProbeEncoder();
        using var onCard = probe.Open(runtime, Arithmetic.Float16);
        using var onProcessor = probe.Open(runtime: null, Arithmetic.Float32);
        var distance = ReferenceCheck.Distance(ReferenceCheck.Features(onCard), ReferenceCheck.Features(onProcessor));
        if (!(distance <= Tolerance))
            throw CudaFault.Explain(runtime, $"the GPU's features differ from the processor's by {distance:G3}", inner: null);
    }

    /// <summary>Measures the billions of operations that all cores of this processor do in a second.</summary>
    public static double MeasureGflops()
    {
        const int Passes = 3;
        using var probe = new ProbeEncoder();
        using var encoder = probe.Open(runtime: null, Arithmetic.Float32);
        var tiles = new byte[encoder.Batch * RandomVit.Side * RandomVit.Side * 3];
        var features = new float[encoder.Batch * Width];
        var fastest = TimeSpan.MaxValue;
        for (var pass = 0; pass < Passes; pass++)
        {
            var start = TimeProvider.System.GetTimestamp();
            encoder.Encode(tiles, features);
            var time = TimeProvider.System.GetElapsedTime(start);
            fastest = time < fastest ? time : fastest;
        }

        return encoder.Batch * Gflop / fastest.TotalSeconds;
    }

    public void Dispose() => Directory.Delete(folder, recursive: true);

    private OnnxEncoder Open(string? runtime, Arithmetic arithmetic) =>
        new(written.Model, Path.Combine(folder, "test encoder"), new OnnxEncoderOptions
        {
            MicronsPerPixel = 0,
            TileSize = RandomVit.Side,
            Scaling = written.Scaling,
            Batch = 8,
            CudaRuntime = runtime,
            Arithmetic = arithmetic,
        });
}
