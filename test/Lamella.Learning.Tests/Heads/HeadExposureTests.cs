using Lamella.Site;

namespace Lamella.Learning.Tests;

/// <summary>Compares the policy's verdict on random heads with what the real layers receive.</summary>
public sealed class HeadExposureTests
{
    private const int Features = 4, Columns = 4, Tiles = 3;

    private static readonly SitePolicy Policy = new() { Coordinators = [], Studies = [], Purposes = [], Approvers = [], Accounts = [] };

    private static readonly Block[] AnyInput =
    [
        new LinearBlock(4), new LinearBlock(12), new LinearBlock(40), new LayerNormBlock(), new DropoutBlock(0.1),
        new ActivationBlock(ActivationKind.Tanh), new ActivationBlock(ActivationKind.Gelu),
        new FeedForwardBlock(2), new FeedForwardBlock(64),
    ];

    private static readonly Block[][] Poolings =
    [
        [new PoolBlock(PoolKind.Mean)],
        [new GatedAttentionBlock(100)],
        [new LinearAttentionBlock()],
        [new TopBottomBlock(1, 1), new PoolBlock(PoolKind.Flatten)],
        [new ClassTokenBlock(), new SelfAttentionBlock(2), new TakeClassTokenBlock()],
        [new NystromAttentionBlock(2, 4), new PositionConvolutionBlock(), new PoolBlock(PoolKind.Max)],
    ];

    [Fact]
    public void The_random_heads_have_every_kind_of_block()
    {
        var kinds = typeof(Block).Assembly.GetTypes().Where(type => type.IsSubclassOf(typeof(Block)));
        Assert.Empty(kinds.Except(AnyInput.Concat(Poolings.SelectMany(blocks => blocks)).Select(block => block.GetType())));
    }

    [Theory]
    [InlineData(Fusion.None)]
    [InlineData(Fusion.Early)]
    [InlineData(Fusion.Late)]
    public void The_policy_refuses_exactly_when_clinical_values_reach_a_wider_hidden_layer(Fusion fusion)
    {
        var exposed = 0;
        for (var seed = 0UL; seed < 100; seed++)
        {
            var study = DrawStudy(fusion, seed);
            var width = MeasureWidth(study, seed);

            var head = string.Join(", ", study.Model.Blocks);
            Assert.False(IsRefused(study, maxWidth: width), head);
            Assert.True(width == 0 || IsRefused(study, maxWidth: width - 1), head);
            exposed += Math.Sign(width);
        }

        Assert.Equal(fusion != Fusion.Late, exposed > 50);
    }

    [Fact]
    public void Pooling_does_not_hide_a_slide_embedding()
    {
        var inputs = new InputSpec { Bags = new BagInput { Dimension = Features, Kind = BagKind.Slide } };
        Assert.True(IsRefused(CreateStudy(inputs, [new PoolBlock(PoolKind.Mean), new LinearBlock(8)]), maxWidth: 7));
    }

    [Fact]
    public void Dropout_inside_a_block_counts()
    {
        var study = CreateStudy(new InputSpec { Clinical = ["grade"] }, [new FeedForwardBlock(8, Dropout: 0.9)]);
        var objections = PolicyLimits.OfProtocol(Policy with { MaxDropout = 0.25 }, study);
        Assert.Contains(objections, objection => objection.Reason.Contains("updates.maxDropout"));
    }

    private static bool IsRefused(StudyProtocol study, int maxWidth) =>
        PolicyLimits.OfProtocol(Policy with { MaxWidth = maxWidth }, study).Any(o => o.Reason.Contains("updates.maxWidth"));

    private static StudyProtocol DrawStudy(Fusion fusion, ulong seed)
    {
        var random = new RandomStream(seed, "heads", Purposes.Synthetic, 0);
        Block[] Draw() => [.. Enumerable.Range(0, random.NextInt(5)).Select(_ => AnyInput[random.NextInt(AnyInput.Length)])];

        var table = new InputSpec { Clinical = ["grade"], Fusion = fusion };
        if (fusion == Fusion.None)
            return CreateStudy(table, [.. Draw()]);
        var pooling = Poolings[random.NextInt(Poolings.Length)];
        return CreateStudy(table with { Bags = new BagInput { Dimension = Features } }, [.. Draw(), .. pooling, .. Draw()]);
    }

    private static StudyProtocol CreateStudy(InputSpec inputs, ImmutableArray<Block> blocks)
    {
        var study = SampleStudy.Of("heads", [new SiteId("north")]);
        var grade = new Variable { Name = "grade", Type = VariableType.Code, Codes = ["1", "2", "3", "4"], KnownAt = KnownAt.Diagnosis };
        var head = new ModelSpec { Head = "composed", Blocks = blocks };
        return study with { Dictionary = study.Dictionary.Add(grade), Inputs = inputs, Model = head };
    }

    /// <summary>Gets the most rows of a weight matrix in any hidden block whose output changes with the clinical values.</summary>
    private static int MeasureWidth(StudyProtocol study, ulong seed)
    {
        var shape = UpdateLayout.ShapeOf(study);
        var before = RunBlocks(shape, seed, clinical: [1, 0, 0, 0]);
        var after = RunBlocks(shape, seed, clinical: [0, 0, 1, 0]);
        var reached = shape.Blocks.SkipLast(1).Where((_, i) => !before[i].SequenceEqual(after[i]));
        var matrices = reached.SelectMany(block => block.Parameters).Where(parameter => parameter.Shape.Length > 1);
        return matrices.Select(matrix => matrix.Shape[0]).DefaultIfEmpty().Max();
    }

    /// <summary>Gets the output of each block, by running the network up to it.</summary>
    private static List<float[]> RunBlocks(ModelShape shape, ulong seed, float[] clinical)
    {
        using var engine = new LocalTrainer(shape, Fixtures.Binary, Fixtures.Training());
        using var parameters = new ParameterTensors(shape.Manifest);
        using var scope = TorchSharp.torch.NewDisposeScope();
        shape.Manifest.InitialWeights(seed).CopyTo(parameters.Weights);
        var row = TorchSharp.torch.tensor(clinical).reshape(1, Columns);
        var bag = TorchSharp.torch.linspace(0, 20, Tiles * Features).sin().reshape(Tiles, Features);

        var outputs = new List<float[]>();
        for (var count = 1; count < shape.Blocks.Length; count++)
        {
            // A late fusion is added behind the last block, so it is no part of these.
            var network = new HeadNetwork(shape with { Blocks = shape.Blocks[..count], Fusion = Fusion.None }, parameters.Leaves);
            var output = network.Forward(shape.UsesBags ? bag : row, row, ForwardPass.Prediction);
            outputs.Add([.. output.detach().contiguous().data<float>()]);
        }

        return outputs;
    }
}
