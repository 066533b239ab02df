namespace Lamella.Pathology;

/// <summary>
/// A small made-up encoder with the operations that cost a vision transformer its time: a convolution into patches, and linear layers.
/// It tests a GPU, and times a processor, before any weights are downloaded.
/// </summary>
internal static class ProbeEncoder
{
    private const int Side = 224, Patch = 16, Tokens = Side / Patch * (Side / Patch), Width = 384, Hidden = 4 * Width, Blocks = 4;

    /// <summary>A multiplication and an addition for each weight and token.</summary>
    private const double Gflop = 2e-9 * Tokens * Width * ((3 * Patch * Patch) + (2 * Hidden * Blocks));

    /// <summary>Encodes the reference tile on a card, and compares it with the processor's features.</summary>
    /// <param name="runtime">The folder of the card's runtime.</param>
    /// <exception cref="LamellaException">The card does not work, or computes other features.</exception>
    public static void RequireCard(string runtime)
    {
        // The card's runtime must be loaded first. It also serves the processor.
        using var onCard = Open(runtime);
        using var onProcessor = Open(runtime: null);
        var distance = ReferenceCheck.Distance(ReferenceCheck.Features(onCard), ReferenceCheck.Features(onProcessor));
        if (!(distance <= ReferenceCheck.DefaultTolerance))
            throw CudaFault.Explain(runtime, $"the GPU's features differ from the processor's by {distance:G3}", inner: null);
    }

    /// <summary>Measures the billions of operations that all cores of this processor do in a second.</summary>
    public static double MeasureGflops()
    {
        const int Passes = 3;
        using var encoder = Open(runtime: null);
        var tiles = new byte[encoder.Batch * Side * Side * 3];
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

    private static OnnxEncoder Open(string? runtime) => new(Build(), "test encoder", new OnnxEncoderOptions
    {
        MicronsPerPixel = 0,
        TileSize = Side,
        Scaling = InputScaling.ImageNet,
        Batch = 8,
        CardRuntime = runtime,
    });

    private static byte[] Build()
    {
        const int FormatVersion = 8, OperatorVersion = 17;
        var graph = new OnnxGraph();
        var random = new RandomStream(1, "probe", Purposes.Synthetic, 0);
        OnnxValue Draw(int inputs, params int[] shape)
        {
            var values = Enumerable.Range(0, shape.Aggregate((count, side) => count * side)).Select(_ => random.NextDouble() - 0.5);
            return graph.AddTensor<float>(shape, [.. values.Select(value => (float)(value / Math.Sqrt(inputs)))]);
        }

        var kernel = Draw(3 * Patch * Patch, Width, 3, Patch, Patch);
        var planes = graph.Apply("Conv", [graph.AddInput("tiles", null, 3, Side, Side), kernel], ("strides", new long[] { Patch, Patch }));
        var tokens = graph.Apply("Transpose", [planes.Reshape(0, Width, Tokens)], ("perm", new long[] { 0, 2, 1 }));
        var widen = Draw(Width, Width, Hidden);
        var narrow = Draw(Hidden, Hidden, Width);
        for (var block = 0; block < Blocks; block++)
            tokens += tokens.MatMul(widen).Apply("Relu").MatMul(narrow);

        var mean = graph.Apply("ReduceMean", [tokens], ("axes", new long[] { 1 })).Reshape(-1, Width);
        graph.AddOutput("features", mean, Width, rows: null);
        using var bytes = new MemoryStream();
        graph.ToModel("probe", FormatVersion, OperatorVersion, []).WriteTo(bytes);
        return bytes.ToArray();
    }
}
