namespace Lamella.Pathology.Tests;

public sealed class Fast8Tests : FolderTests
{
    private EncoderRegistry Registry => new(PathOf("encoders"));

    [Theory]
    [InlineData(64, 32)]
    [InlineData(24, 8)]
    [InlineData(7, 1)]
    public void Spreading_keeps_a_layers_result(int channels, int group)
    {
        var spread = new ChannelSpread(channels);
        float[] inputs = [.. Enumerable.Range(0, channels).Select(i => i * i % 13)];
        float[] weights = [.. Enumerable.Range(0, channels).Select(i => (i % 5) - 2)];
        var expected = inputs.Zip(weights, (x, w) => x * w).Sum();

        var matrix = spread.CreateMatrix();
        spread.AdaptWeights(weights);

        var spreadInputs = inputs.Chunk(group).SelectMany(part =>
            Enumerable.Range(0, group).Select(column => part.Select((x, row) => x * matrix[(row * group) + column]).Sum()));
        Assert.Equal(expected, spreadInputs.Zip(weights, (x, w) => x * w).Sum());
        Assert.All(matrix, entry => Assert.Equal(1, Math.Abs(entry)));
    }

    [Fact]
    public void A_far_larger_token_does_not_blur_the_others()
    {
        // The three colours of a tile are the tokens, and the first is 10,000 times as large.
        var exact = ApplyLayer(EncoderPrecision.Float32);
        var fast = ApplyLayer(EncoderPrecision.Fast8);

        Assert.All(fast.Chunk(16).Zip(exact.Chunk(16), ReferenceCheck.Distance), distance => Assert.InRange(distance, 1e-5, 0.05));
    }

    [Fact]
    public void The_centred_cosine_by_hand()
    {
        // Around the mean (100, 100), the first tile has turned by a right angle, and the second has kept its direction.
        Assert.Equal(0.5, CentredCosine.Mean([[100, 101], [98, 100]], [[101, 100], [99, 100]])!.Value, 1e-6);
        Assert.Null(CentredCosine.Mean([[1, 2], [2, 1]], [[1, 1], [1, 1]]));
    }

    [Fact]
    public void An_encoder_of_an_earlier_release_gains_it_when_its_weights_are_added_again()
    {
        var source = PublishedModel.Timm(isGated: true).Save(PathOf("model"));
        var old = Registry.Add(source, "MIT", "old", folder => EncoderImport.Run(source, folder, null, null) with { Fast8 = null }).Encoder;
        var fault = Assert.Throws<LamellaException>(() => Registry.FindVariant("old", EncoderPrecision.Fast8));
        Assert.EndsWith("encoder add WEIGHTS --precision fast8 --license MIT --input-size 32", fault.Remedy);
        Assert.Equal(EncoderPrecision.Float32, old.FastestPrecision);

        var again = Registry.Add(source, "MIT", null, folder => EncoderImport.Run(source, folder, new(null, null) { InputSide = 32 }));

        Assert.Equal(EncoderPrecision.Fast8, Assert.Single(again.Gained));
        Assert.Equal(old.ToJson(), (Registry.Find("old") with { Fast8 = null }).ToJson());
        Assert.InRange(Registry.FindVariant("old", EncoderPrecision.Fast8).Variant.Cosine, 0.999, 0.999999);
        Assert.Equal("2d84f879f59b8661", FileDigest.Sha256(Registry.FindVariant("old", EncoderPrecision.Fast8).File)[..16]);
    }

    [Fact]
    public void Only_the_chosen_precision_is_built_and_its_progress_is_reported()
    {
        var source = PublishedModel.Timm().Save(PathOf("model"));
        var steps = new List<JobProgress>();

        Assert.Equal(["weights.bin"], Add(EncoderPrecision.Float32));
        Assert.Equal(["fast8.bin", "weights.bin"], Add(EncoderPrecision.Fast8));
        Assert.Equal(["fast8.bin", "int8.bin", "weights.bin"], Add(EncoderPrecision.Int8));
        Assert.True(Assert.Single(Registry.List()) is { Int8: not null, Fast8: not null });
        Assert.Equal(steps.OrderBy(step => step.Done), steps);
        Assert.InRange(steps[^1].Done, 0.9 * steps[0].Steps, steps[0].Steps);

        IEnumerable<string?> Add(EncoderPrecision precision)
        {
            steps.Clear();
            var choices = new EncoderChoices(null, null) { Precision = precision };
            Registry.Add(source, "MIT", null, folder => EncoderImport.Build(source, folder, choices, steps.Add));
            return Directory.GetFiles(Registry.Folder, "*.bin", SearchOption.AllDirectories).Select(Path.GetFileName).Order();
        }
    }

    private float[] ApplyLayer(EncoderPrecision precision)
    {
        byte[] model;
        using (var weights = File.Create(PathOf($"{precision}.bin")))
        {
            var graph = new EncoderGraph(weights, precision);
            var tokens = graph.Graph.AddInput("tiles", null, 3, 8, 8).Reshape(0, 3, 64) * graph.Add([1e4f, 1, 1], 3, 1);
            float[] weight = [.. Enumerable.Range(0, 16 * 64).Select(i => MathF.Sin(i * i))];
            var result = graph.LinearAfterActivation(tokens, weight, new float[16]);
            model = graph.ToModel(result.Reshape(-1, 48), 48, TileFilter.Bilinear);
        }

        using var encoder = new OnnxEncoder(model, PathOf("model.onnx"), new() { TileSize = 8, MicronsPerPixel = 0.5, Threads = 1 });
        return ReferenceCheck.Features(encoder);
    }
}
