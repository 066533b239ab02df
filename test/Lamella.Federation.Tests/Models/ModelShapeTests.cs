namespace Lamella.Federation.Tests;

public sealed class ModelShapeTests
{
    private static readonly BinaryTask Binary = new("response", "yes");

    private static readonly InputSpec Table = new() { Clinical = ["age"] };

    [Theory]
    [InlineData("meanpool", 2049)]
    [InlineData("weldon", 2049)]
    [InlineData("chowder", 273410)]
    [InlineData("deepmil", 320258)]
    public void Published_sizes(string head, int count) =>
        Assert.Equal(count, Shape(HeadPresets.Create(head), Tiles(2048)).Manifest.TotalCount);

    [Fact]
    public void Every_preset_fits_its_kind_of_input()
    {
        foreach (var head in HeadPresets.Names)
        {
            var inputs = head is "linear" or "logistic" or "cox" or "mlp" ? Table : Tiles(768);
            Assert.Empty(
                ModelShape.Check(HeadPresets.Create(head), inputs, new MulticlassTask("o", ["a", "b", "c"]), inputs.Bags is null ? 5 : 0));
        }
    }

    [Fact]
    public void Names_and_laws_of_deepmil()
    {
        var manifest = Shape(HeadPresets.Create("deepmil"), Tiles(64)).Manifest;
        Assert.Equal(
            ["embed.weight", "embed.bias", "attention.v.weight", "attention.v.bias", "attention.u.weight", "attention.u.bias",
                "attention.w.weight", "attention.w.bias",
                "classifier1.weight", "classifier1.bias", "classifier2.weight", "classifier2.bias", "head.weight", "head.bias"],
            manifest.Parameters.Select(p => p.Name));
        Assert.All(manifest.Parameters.Take(2), p => Assert.Equal((InitLaw.Uniform, 1 / 8.0), (p.Law, p.Scale)));
    }

    [Fact]
    public void Early_fusion_widens_the_first_layer_after_pooling()
    {
        var inputs = Tiles(64) with { Clinical = ["age"], Fusion = Fusion.Early };
        var shape = Shape(HeadPresets.Create("deepmil"), inputs, covariates: 7);
        Assert.Equal([128, 128 + 7], shape.Manifest.Parameters.Single(p => p.Name == "classifier1.weight").Shape);
        Assert.Equal("classifier1", Assert.Single(shape.Blocks, b => b.TakesCovariates).Name);
    }

    [Fact]
    public void Early_fusion_has_no_place_in_weldon()
    {
        var inputs = Tiles(64) with { Clinical = ["age"], Fusion = Fusion.Early };
        Assert.Contains("late fusion", Assert.Single(ModelShape.Check(HeadPresets.Create("weldon"), inputs, Binary, 3)));
    }

    [Fact]
    public void Late_fusion_adds_a_weight_per_covariate()
    {
        var inputs = Tiles(64) with { Clinical = ["age"], Fusion = Fusion.Late };
        var parameter = Shape(HeadPresets.Create("weldon"), inputs, covariates: 3).Manifest.Parameters.Single(
            p => p.Name == ModelShape.LateFusionWeight);
        Assert.Equal([1, 3], parameter.Shape);
    }

    [Fact]
    public void Slide_embeddings_start_as_vectors_unless_the_head_pools()
    {
        var slides = new InputSpec { Bags = new BagInput { Dimension = 32, Kind = BagKind.Slide } };
        Assert.Equal(Stage.Vector, Shape(HeadPresets.Create("mlp"), slides).Input.Stage);
        Assert.Equal(Stage.Matrix, Shape(HeadPresets.Create("deepmil"), slides).Input.Stage);
    }

    public static IEnumerable<ITheoryDataRow> Faulty => new TheoryData<Block[]>
    {
        { [new LinearBlock(8)] },
        { [new PoolBlock(PoolKind.Mean), new PoolBlock(PoolKind.Mean)] },
        { [new LinearBlock(9000)] },
        { [new GatedAttentionBlock(0)] },
        { [new TopBottomBlock(0, 1)] },
        { [new PoolBlock(PoolKind.Flatten)] },
        { [new SelfAttentionBlock(3)] },
        { [new TakeClassTokenBlock()] },
        { [new ClassTokenBlock(), new ClassTokenBlock()] },
        { [new NystromAttentionBlock(2, 0)] },
        { [new DropoutBlock(1)] },
        { [new LinearBlock(8) { Name = "a" }, new GatedAttentionBlock(8) { Name = "a" }] },
        { [new GatedAttentionBlock(8) { Name = "a b" }] },
    };

    [Theory]
    [MemberData(nameof(Faulty))]
    internal void Faults_say_what_is_wrong(Block[] blocks)
    {
        var model = new ModelSpec { Head = "composed", Blocks = [.. blocks] };
        Assert.NotEmpty(ModelShape.Check(model, Tiles(16), Binary, 0));
        Assert.ThrowsCode(ErrorCodes.ProtocolInvalid, () => Shape(model, Tiles(16)));
    }

    [Fact]
    public void Inputs_are_checked_too()
    {
        var linear = HeadPresets.Create("linear");
        Assert.Single(ModelShape.Check(linear, Table, Binary, 0));
        Assert.Single(ModelShape.Check(linear, Tiles(8), Binary, 2));
        Assert.Single(ModelShape.Check(linear, Tiles(0), Binary, 0));
    }

    [Fact]
    public void Limits_on_parameters_and_memory_hold()
    {
        var deepmil = HeadPresets.Create("deepmil");
        Assert.ThrowsCode(ErrorCodes.ModelTooLarge, () => Shape(deepmil with { MaxParameters = 1000 }, Tiles(64)));
        Assert.ThrowsCode(ErrorCodes.ModelTooLarge, () => Shape(deepmil with { MaxBagMegabytes = 10 }, Tiles(64)));
        Assert.Empty(ModelShape.Check(deepmil with { MaxBagMegabytes = 10 },
            Tiles(64) with { Bags = new BagInput { Dimension = 64, MaxTiles = 1000 } }, Binary, 0));
    }

    [Fact]
    public void Presets_refuse_foreign_names_and_options()
    {
        Assert.Contains("deepmil", Assert.Throws<LamellaException>(() => HeadPresets.Create("resnet")).Remedy);
        Assert.Contains("Landmarks",
            Assert.Throws<LamellaException>(() => HeadPresets.Create("deepmil", new HeadOptions { Landmarks = 3 })).Fault);
        Assert.Equal(3, HeadPresets.Create("mlp", new HeadOptions { Hidden = [5], Dropout = 0.5 }).Blocks.Length);
    }

    [Fact]
    public void Initial_weights_are_a_function_of_manifest_and_seed()
    {
        var manifest = Shape(HeadPresets.Create("deepmil"), Tiles(64)).Manifest;
        Assert.Equal(manifest.InitialWeights(5), Shape(HeadPresets.Create("deepmil"), Tiles(64)).Manifest.InitialWeights(5));
        Assert.NotEqual(manifest.InitialWeights(5), manifest.InitialWeights(6));
    }

    private static InputSpec Tiles(int dimension) => new() { Bags = new BagInput { Dimension = dimension } };

    private static ModelShape Shape(ModelSpec model, InputSpec inputs, int covariates = 0) =>
        ModelShape.Create(model, inputs, Binary, covariates);
}
