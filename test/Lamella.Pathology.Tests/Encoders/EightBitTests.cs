using System.Runtime.InteropServices;
using System.Text.Json.Nodes;
using Microsoft.ML.OnnxRuntime;

namespace Lamella.Pathology.Tests;

/// <summary>Encoders in 8 bits. The reference is the same encoder in float32, which ONNX Runtime computes alone.</summary>
public sealed class EightBitTests : FolderTests
{
    private static readonly int[] Widths = [128, 256, 512];

    private EncoderRegistry Registry => new(PathOf("encoders"));

    [Theory]
    [InlineData("timm")]
    [InlineData("gated")]
    [InlineData("dinov2")]
    [InlineData("uneven")]
    [InlineData("registers")]
    public void Every_vector_width_gives_the_features_of_float32(string kind)
    {
        var added = Registry.Add(Create(kind).Save(PathOf("model")), "MIT").Encoder;
        var model = File.ReadAllBytes(added.File);
        var folder = OnnxWeights.FolderOf(added.File);
        var stored = new StoredVit(model, added.File);
        var exact = Run(model, folder, added.InputSide!.Value);
        var tokens = Run(stored.Embedding, folder, added.InputSide.Value);

        var ofWidths = Widths.Select(bits =>
        {
            using var rounded = new RoundedVit(stored, threads: 1) { VectorBits = bits };
            var features = new float[stored.Dimension];
            rounded.Apply(tokens, features);
            return features;
        }).ToList();

        Assert.All(ofWidths, features => Assert.InRange(ReferenceCheck.Distance(features, exact), 1e-5, 0.04));
    }

    [Fact]
    public void A_tiles_features_do_not_depend_on_its_batch_or_its_thread()
    {
        var added = Registry.Add(Create("gated").Save(PathOf("model")), "MIT").Encoder;
        var tile = ReferenceTile.Pixels(32);
        byte[] others = [.. new byte[tile.Length], .. tile.Reverse(), .. Enumerable.Repeat(byte.MaxValue, tile.Length)];

        var alone = Encode(added, threads: 1, tile);
        var last = Encode(added, threads: 2, [.. others, .. tile])[^alone.Length..];

        Assert.Equal(alone, last);
    }

    /// <summary>Only a processor with AMX can fail this, and the process then ends.</summary>
    [Fact]
    public void A_thread_that_has_encoded_still_catches_a_null_reference()
    {
        var added = Registry.Add(Create("timm").Save(PathOf("model")), "MIT").Encoder;
        var nothing = new string[1];

        Encode(added, threads: 1, ReferenceTile.Pixels(32));

        Assert.Throws<NullReferenceException>(() => nothing[0].Length);
    }

    [Fact]
    public void The_functions_of_each_width_are_those_of_their_formulas()
    {
        CheckFunctions<Lanes128>();
        CheckFunctions<Lanes256>();
        CheckFunctions<Lanes512>();
    }

    [Theory]
    [InlineData(100, 8)]
    [InlineData(768, 16)]
    [InlineData(1536, 32)]
    public void A_layer_of_each_group_size_gives_the_plain_product(int inputs, int group)
    {
        const int Outputs = 21;
        var random = new RandomStream(1, "", "layer", (ulong)inputs);
        float[] Draw(int count) => [.. Enumerable.Range(0, count).Select(_ => (float)random.NextGaussian())];
        var weights = Draw(inputs * Outputs);
        var token = Draw(inputs);
        token[7] = 30;
        File.WriteAllBytes(PathOf("weights"), MemoryMarshal.AsBytes(weights.AsSpan()));
        var bias = Draw(Outputs);
        float Multiply(int output) => token.Select((value, input) => value * weights[(input * Outputs) + output]).Sum();
        float[] exact = [.. bias.Select((shift, output) => shift + Multiply(output))];

        using var layer = new RoundedLayer(new StoredLayer(new StoredFloats(PathOf("weights"), 0, weights.Length), bias));

        Assert.Equal(group, layer.Inputs / layer.Distance);
        float[][] ofWidths = [Apply<Lanes128>(layer, token), Apply<Lanes256>(layer, token), Apply<Lanes512>(layer, token)];
        Assert.All(ofWidths, outputs => Assert.InRange(ReferenceCheck.Distance(outputs[..Outputs], exact), 1e-5, 0.03));
    }

    [Fact]
    public void The_centred_cosine_by_hand()
    {
        // Around the mean (100, 100), the first tile has turned by a right angle, and the second has kept its direction.
        Assert.Equal(0.5, CentredCosine.Mean([[100, 101], [98, 100]], [[101, 100], [99, 100]])!.Value, 1e-6);
        Assert.Null(CentredCosine.Mean([[1, 2], [2, 1]], [[1, 1], [1, 1]]));
    }

    [Fact]
    public void An_encoder_that_was_not_tried_in_8_bits_gains_that_when_its_weights_are_added_again()
    {
        var source = Create("gated").Save(PathOf("model"));
        var choices = new EncoderChoices(null, null) { Precision = EncoderPrecision.Float32 };
        var old = Registry.Add(source, "MIT", "old", folder => EncoderImport.Run(source, folder, choices)).Encoder;
        var fault = Assert.Throws<LamellaException>(() => EncoderRegistry.RequireEightBits(old));
        Assert.EndsWith("encoder add WEIGHTS --license MIT --input-size 32", fault.Remedy);
        Assert.Equal(EncoderPrecision.Float32, old.FastestPrecision);

        var again = Registry.Add(source, "MIT", null, folder => EncoderImport.Run(source, folder, new(null, null) { InputSide = 32 }));

        Assert.True(again.GainedEightBits);
        Assert.Equal(old.ToJson(), (Registry.Find("old") with { EightBits = null }).ToJson());
        Assert.InRange(Registry.Find("old").EightBits!.Cosine, 0.999, 0.999999);
        Assert.Equal(["weights.bin"], Directory.GetFiles(Registry.Folder, "*.bin", SearchOption.AllDirectories).Select(Path.GetFileName));
    }

    [Theory]
    [InlineData("int8", "Int8")]
    [InlineData("int8", "Fast8")]
    [InlineData("fast8", "Int8")]
    public void A_stored_record_with_a_graph_of_its_own_serves_both_precisions(string key, string precision)
    {
        var added = Registry.Add(Create("timm").Save(PathOf("model")), "MIT").Encoder;
        var file = Path.Combine(Registry.Folder, added.Sha256 + ".json");
        var record = JsonNode.Parse(File.ReadAllText(file))!.AsObject();
        record.Remove("fast8");
        record[key] = new JsonObject { ["sha256"] = new string('a', 64), ["cosine"] = 0.9995, ["difference"] = 0.03, ["speedUp"] = 1.2 };
        File.WriteAllText(file, record.ToJsonString());
        var usual = ExtractionContract.Usual with { Encoder = added.Sha256, Scaling = added.Scaling };
        var stated = Worker.ContractEncoder.AddReference(usual, Registry.Folder);
        var contract = stated with { Precision = Enum.Parse<EncoderPrecision>(precision) };

        using var encoder = Worker.ContractEncoder.Open(contract, 1, null, Registry.Folder, isEightBits: true);

        Assert.InRange(ReferenceCheck.Distance(ReferenceCheck.Features(encoder), [.. contract.ReferenceFeatures]), 1e-5, 0.04);
    }

    [Fact]
    public void A_ResNet_cannot_run_in_8_bits()
    {
        var added = Registry.Add(PublishedModel.ResNet().Save(PathOf("model")), "MIT").Encoder;

        Assert.Equal(EncoderPrecision.Float32, added.FastestPrecision);
        Assert.ThrowsCode(ErrorCodes.EncoderRefused, () => Encode(added, threads: 1, ReferenceTile.Pixels(32)), "cannot run in 8 bits");
    }

    private static PublishedModel Create(string kind)
    {
        var model = kind switch
        {
            "dinov2" => PublishedModel.Dinov2(),
            "uneven" => PublishedModel.TimmBlock(width: 120, patch: 32, registers: 0, isGated: false),
            "registers" => PublishedModel.TimmBlock(width: 240, patch: 14, registers: 4, isGated: true),
            _ => PublishedModel.Timm(isGated: kind == "gated"),
        };

        // Heads of 40 and 80 channels fill no vector.
        model.Config ??= """{"architecture": "vit_small_patch16_224", "model_args": {"num_heads": 3, "depth": 1}, "global_pool": "avg"}""";
        return model;
    }

    private static unsafe float[] Apply<T>(RoundedLayer layer, float[] token)
        where T : struct, ILanes<T>
    {
        using var memory = new AlignedMemory();
        var bytes = memory.Allocate(layer.Inputs);
        var sums = memory.Allocate(layer.Outputs);
        var outputs = memory.Allocate(layer.Outputs);
        var step = RowRounding<T>.Round(layer, memory.Copy(token, layer.Inputs), levels: 127, bytes);
        layer.Multiply(bytes, rows: 1, sums);
        TokenSteps<T>.Add(layer, sums, step, outputs);
        return new Span<float>(outputs, layer.Outputs).ToArray();
    }

    private static void CheckFunctions<T>()
        where T : struct, ILanes<T>
    {
        foreach (var x in Enumerable.Range(-120, 241).Select(step => step / 10f).Concat([-1e6f, 1e6f]))
        {
            var gelu = TorchSharp.torch.nn.functional.gelu(TorchSharp.torch.tensor(x)).item<float>();
            Assert.Equal(gelu, LaneMath<T>.Gelu(T.Repeat(x)).Greatest(), 2e-4);
            Assert.Equal(x / (1 + Math.Exp(-x)), LaneMath<T>.Silu(T.Repeat(x)).Greatest(), 2e-4);
            Assert.Equal(Math.Pow(2, -Math.Abs(x)), LaneMath<T>.Exp2(T.Repeat(-Math.Abs(x))).Greatest(), 2e-4);
        }
    }

    private static float[] Run(byte[] model, string folder, int side)
    {
        float[] planes = [.. Enumerable.Range(0, 3 * side * side).Select(i => MathF.Sin(i * 0.7f) * MathF.Cos(i * 0.013f))];
        using var session = OnnxSession.Open(model, threads: 1, weightFolder: folder);
        using var input = OrtValue.CreateTensorValueFromMemory(planes, [1, 3, side, side]);
        using var options = new RunOptions();
        using var results = session.Run(options, session.InputNames, [input], session.OutputNames);
        return results[0].GetTensorDataAsSpan<float>().ToArray();
    }

    private static float[] Encode(RegisteredEncoder added, int threads, byte[] tiles)
    {
        var options = new OnnxEncoderOptions { TileSize = 32, MicronsPerPixel = 0.5, Scaling = added.Scaling, Batch = 4 };
        using var encoder = new OnnxEncoder(added.File, options with { Arithmetic = Arithmetic.EightBits, Threads = threads });
        var features = new float[tiles.Length / (32 * 32 * 3) * encoder.Dimension];
        encoder.Encode(tiles, features);
        return features;
    }
}
