using Lamella.Worker;

namespace Lamella.Pathology.Tests;

/// <summary>The graph for GPUs, run on the processor. The reference is the encoder's stored graph in float32.</summary>
public sealed class GpuGraphTests : FolderTests
{
    private EncoderRegistry Registry => new(PathOf("encoders"));

    [Theory]
    [InlineData("class token")]
    [InlineData("gated, with registers, a normalised mean and its own scaling")]
    [InlineData("mean of normalised tokens")]
    [InlineData("three layers for the attention")]
    [InlineData("Kaiko-S")]
    [InlineData("H0-mini")]
    [InlineData("Virchow2")]
    public void In_float32_it_gives_the_features_of_each_architecture(string kind)
    {
        var like = kind.Contains(' ') ? null : KnownEncoder.Find(kind);
        var files = PublishedFiles.Find(Create(kind).Save(PathOf("model")));
        var written = PublishedEncoder.Write(files, new(null, like), Folder);
        var stored = new StoredVit(written.Model, PathOf("model.onnx"));
        var side = stored.Patches.Side;
        var options = new OnnxEncoderOptions { TileSize = side, MicronsPerPixel = 0.5, Scaling = written.Scaling, Batch = 3 };
        var tiles = CreateTiles(side, count: 2);
        using var exact = new GraphEncoder(written.Model, PathOf("model.onnx"), options);
        using var forGpus = new GpuEncoder(stored, options);

        var expected = Encode(exact, tiles);
        var found = Encode(forGpus, tiles);

        Assert.Equal(exact.Dimension, forGpus.Dimension);
        Assert.All(found.Zip(expected, ReferenceCheck.Distance), distance => Assert.InRange(distance, 0, 1e-4));
        Assert.True(ReferenceCheck.Distance(expected[0], expected[1]) > 0.01);
    }

    /// <summary>A processor runs others too. In ONNX Runtime 1.32, the kernels of these ask for no cuDNN.</summary>
    [Theory]
    [InlineData(false)]
    [InlineData(true)]
    public void It_has_only_operators_that_run_without_cuDNN(bool isGated)
    {
        string[] allowed =
        [
            "Add", "Attention", "BiasGelu", "Cast", "Concat", "Identity", "LayerNormalization", "MatMul", "Mul", "Reshape", "Sigmoid",
            "SkipLayerNormalization", "Slice", "Sub", "Transpose",
        ];
        var files = PublishedFiles.Find(PublishedModel.Timm(isGated).Save(PathOf("model")));
        var written = PublishedEncoder.Write(files, new(null, null), Folder);
        using var weights = File.Create(PathOf("half.bin"));
        var graph = new GpuGraph<Half>(new EncoderGraph(weights), new StoredVit(written.Model, PathOf("model.onnx")), batch: 2);

        var model = graph.Write(PixelScale.Of(written.Scaling));

        Assert.All(new StoredGraph(model, Folder).Nodes, node => Assert.Contains(node.Operation, allowed));
    }

    [Fact]
    public void A_tile_that_overflows_in_half_precision_is_repeated_in_float32_and_changes_no_other()
    {
        var added = AddSensitiveModel();
        var options = new OnnxEncoderOptions { TileSize = 32, MicronsPerPixel = 0.5, Scaling = added.Scaling, Batch = 3 };
        var stored = new StoredVit(File.ReadAllBytes(added.File), added.File);
        using var half = new GpuEncoder(stored, options with { Arithmetic = Arithmetic.Float16 });
        using var exact = new GpuEncoder(stored, options);
        var grey = Array.ConvertAll(ReferenceTile.Pixels(32), value => (byte)(127 + (value % 3)));
        var stained = ReferenceTile.Pixels(32);

        var alone = Encode(half, [grey, grey, grey]);
        Assert.False(half.HasOverflowed);
        var together = Encode(half, [grey, stained, grey]);

        Assert.True(half.HasOverflowed);
        Assert.Equal([alone[0], alone[2]], [together[0], together[2]]);
        Assert.InRange(ReferenceCheck.Distance(together[1], Encode(exact, [stained])[0]), 0, 1e-5);
        Assert.InRange(ReferenceCheck.Distance(together[0], Encode(exact, [grey])[0]), 1e-5, 0.01);
    }

    [Fact]
    public void The_made_up_tile_decides_whether_half_precision_is_used()
    {
        var ordinary = Registry.Add(PublishedModel.Timm().Save(PathOf("ordinary")), "MIT").Encoder;

        using var chosen = Choose(ordinary);

        Assert.Equal(Arithmetic.Float16, chosen!.Arithmetic);

        // A processor has no products in bfloat16, which would be the next choice.
        Assert.Null(Choose(AddSensitiveModel()));
    }

    private static PublishedModel Create(string kind)
    {
        var model = kind switch
        {
            "class token" or "mean of normalised tokens" => PublishedModel.Timm(),
            "three layers for the attention" => PublishedModel.Dinov2(isGated: true),
            "Kaiko-S" => PublishedModel.TimmBlock(384, patch: 16, registers: 0, isGated: false),
            "H0-mini" => PublishedModel.TimmBlock(768, patch: 14, registers: 4, isGated: true),
            "Virchow2" => PublishedModel.TimmBlock(1280, patch: 14, registers: 4, isGated: true),
            _ => PublishedModel.Timm(isGated: true),
        };
        if (kind == "mean of normalised tokens")
            model.Config = model.Config![..^1] + """, "global_pool": "avg"}""";
        return model;
    }

    private static List<byte[]> CreateTiles(int side, int count) =>
        [.. Enumerable.Range(0, count).Select(shift => Array.ConvertAll(ReferenceTile.Pixels(side), value => (byte)(value >> shift)))];

    private static List<float[]> Encode(IModelEncoder encoder, List<byte[]> tiles)
    {
        var features = new float[tiles.Count * encoder.Dimension];
        encoder.Encode(tiles.SelectMany(tile => tile).ToArray(), features);
        return [.. features.Chunk(encoder.Dimension)];
    }

    /// <summary>It scales pixels so strongly that only those near the middle grey stay within 65,504, the range of float16.</summary>
    private RegisteredEncoder AddSensitiveModel()
    {
        var model = PublishedModel.Timm();
        model.Config = model.Config![..^1] + """, "pretrained_cfg": {"mean": [0.502, 0.502, 0.502], "std": [3e-6, 3e-6, 3e-6]}}""";
        return Registry.Add(model.Save(PathOf("sensitive")), "MIT").Encoder;
    }

    private OnnxEncoder? Choose(RegisteredEncoder added)
    {
        var usual = new ExtractionContract { Encoder = added.Sha256, Scaling = added.Scaling, TileSize = 32 };
        var contract = ContractEncoder.AddReference(usual with { Precision = EncoderPrecision.Fast8 }, Registry.Folder);
        var options = new OnnxEncoderOptions { TileSize = 32, MicronsPerPixel = 0.5, Scaling = added.Scaling, Batch = 1 };
        return ContractEncoder.TryHalfPrecisions(contract, added, options);
    }
}
