using System.Runtime.InteropServices;
using System.Runtime.Intrinsics.X86;
using TorchSharp;

namespace Lamella.Learning.Tests;

public sealed class DirectNetworkTests
{
    [Theory]
    [InlineData("attention", 192, 1, 1)]
    [InlineData("attention", 7, 0, 3)]
    [InlineData("attention", 1536, 5, 1)]
    [InlineData("attention", 192, 4, 1, true)]
    [InlineData("deepmil", 768, 1, 1)]
    [InlineData("deepmil", 33, 1, 3)]
    [InlineData("deepmil", 2, 19, 4)]
    public void Outputs_and_gradients_have_the_bytes_of_the_engine(string head, int features, int covariates, int outputs,
        bool? isLeaky = null)
    {
        TorchEngine.UseThreads(1);
        var shape = CreateShape(HeadPresets.Create(head, new HeadOptions { Leaky = isLeaky }), features, covariates, outputs);
        using var parameters = new ParameterTensors(shape.Manifest);
        var engine = new HeadNetwork(shape, parameters.Leaves);
        var direct = DirectNetwork.TryCreate(shape, parameters);
        Assert.SkipWhen(!OperatingSystem.IsLinux() || !Avx2.IsSupported, "This platform always uses the engine.");
        Assert.NotNull(direct);
        var random = new RandomStream(1, head, Purposes.Synthetic, 0);

        foreach (var tiles in new[] { 1, 2, 17, 256, 512, 601 })
        {
            Fill(parameters.Weights, deviation: 0.1);
            Compare([tiles], isJoined: false);
            Compare([tiles], isJoined: true);
            Compare([1, tiles], isJoined: true);
            Compare([tiles, .. Enumerable.Range(1, 15)], isJoined: true);
        }

        direct.Release();

        void Compare(int[] tileCounts, bool isJoined)
        {
            using var scope = torch.NewDisposeScope();
            var pass = isJoined ? new ForwardPass().Join(tileCounts) : new ForwardPass();
            var bags = Draw(tileCounts.Sum(), features);
            var clinical = covariates == 0 ? null : Draw(tileCounts.Length, covariates);
            var slopes = Draw(tileCounts.Length, outputs);
            var earlierGradients = parameters.Gradients.ToArray();

            var expected = engine.Forward(bags, clinical, pass);
            torch.autograd.backward(expected, slopes);
            var expectedGradients = MemoryMarshal.AsBytes(parameters.Gradients).ToArray();
            earlierGradients.CopyTo(parameters.Gradients);
            var actual = direct.Forward(bags, clinical, pass);
            direct.Backward(slopes);
            direct.ForgetWeights();

            Assert.Equal(expected.bytes, actual.bytes);
            var equalBytes = MemoryMarshal.AsBytes(parameters.Gradients).CommonPrefixLength(expectedGradients);
            Assert.True(equalBytes == expectedGradients.Length, $"Byte {equalBytes} differs for {string.Join(", ", tileCounts)} tiles.");
        }

        torch.Tensor Draw(int rows, int columns)
        {
            var matrix = Matrix.Allocate(rows, columns);
            Fill(matrix.Values, deviation: 1);
            return matrix.Stored;
        }

        void Fill(Span<float> values, double deviation)
        {
            foreach (ref var value in values)
                value = (float)(deviation * random.NextGaussian());
        }
    }

    [Fact]
    public void Heads_with_other_blocks_are_left_to_the_engine()
    {
        TorchEngine.Load();
        HeadOptions[] variants = [new() { Dropout = 0.1 }, new() { Gated = false }, new() { Attention = 20 }];
        foreach (var options in variants)
        {
            var shape = CreateShape(HeadPresets.Create("deepmil", options), features: 8, covariates: 0, outputs: 1);
            using var parameters = new ParameterTensors(shape.Manifest);

            Assert.Null(DirectNetwork.TryCreate(shape, parameters));
        }
    }

    private static ModelShape CreateShape(ModelSpec model, int features, int covariates, int outputs)
    {
        var classes = Enumerable.Range(0, outputs).Select(number => $"{number}");
        TaskSpec task = outputs == 1 ? Fixtures.Binary : new MulticlassTask("grade", [.. classes]);
        var inputs = Fixtures.Tiles(features, covariates == 0 ? Fusion.None : Fusion.Late);
        return ModelShape.Create(model, inputs, task, covariates);
    }
}
