using TorchSharp;

namespace Lamella.Pathology.Tests;

/// <summary>Encoders run as their makers run them, and those of release 0.2 stay what they are.</summary>
public sealed class MakersNumbersTests : FolderTests
{
    private EncoderRegistry Registry => new(PathOf("encoders"));

    [Theory]
    [InlineData(37, 16, false)]
    [InlineData(37, 16, true)]
    [InlineData(4, 7, false)]
    [InlineData(4, 7, true)]
    public void Position_embeddings_are_resized_as_PyTorch_does(int from, int to, bool smooths)
    {
        float[] table = [.. Enumerable.Range(0, from * from * 2).Select(i => MathF.Sin(i * i))];
        using var scope = torch.NewDisposeScope();

        var expected = torch.nn.functional.interpolate(torch.tensor(table).view(1, from, from, 2).permute(0, 3, 1, 2), [to, to],
            mode: torch.InterpolationMode.Bicubic, align_corners: false, antialias: smooths).permute(0, 2, 3, 1).contiguous().data<float>();

        Assert.Equal(expected, PositionTable.Resize(table, from, to, smooths), (one, other) => Math.Abs(one - other) < 1e-5);
    }

    [Fact]
    public void A_DINOv2_runs_at_its_crop_size_and_says_what_its_files_leave_open()
    {
        var source = PublishedModel.Dinov2(patches: 16).Save(PathOf("model"));
        var bare = Import(source, new(null, null));
        var chosen = Import(source, new(InputScaling.Half, null) { InputSide = 32 });
        File.WriteAllText(Path.Combine(source, "preprocessor_config.json"),
            """{"crop_size": {"height": 32, "width": 32}, "image_mean": [0.5, 0.5, 0.5], "image_std": [0.5, 0.5, 0.5]}""");
        var stated = Import(source, new(null, null));

        Assert.Contains("ImageNet's figures are assumed", Assert.Single(bare.ListWarnings()));
        Assert.Equal((64, 32, chosen.Sha256, chosen.Scaling), (bare.InputSide, stated.InputSide, stated.Sha256, stated.Scaling));
        Assert.Empty(stated.ListWarnings());
        Assert.ThrowsCode(ErrorCodes.EncoderRefused, () => Import(source, new(null, null) { InputSide = 40 }), "no multiple");
    }

    [Fact]
    [Trait("Tier", "long")]
    public void Phikon_has_one_hash_by_name_and_by_configuration_and_the_earlier_one_says_that_it_differs()
    {
        var (model, phikon) = (PublishedModel.Dinov2(width: 768, blocks: 1, patches: 196), KnownEncoder.Find("phikon"));
        foreach (var name in model.Tensors.Keys.Where(name => name.Contains("layer_scale")).ToList())
            model.Tensors.Remove(name);
        string Save(double epsilon, int heads = 12)
        {
            model.Config = $$"""{"model_type": "vit", "num_attention_heads": {{heads}}, "layer_norm_eps": {{epsilon}}}""";
            return model.Save(PathOf("model"));
        }

        var (named, described) = (Import(Save(1e-12), new(null, phikon)), Import(Save(1e-6), new(null, null)));
        var added = Add(Save(1e-6), like: "Phikon").Encoder;
        var earlier = Registry.Find(Import(Save(1e-12), new(null, null)).Sha256);

        Assert.Equal(described.Sha256, named.Sha256);
        Assert.Contains(named.ListWarnings(), warning => warning.Contains("states the epsilon 1E-12"));
        Assert.NotEqual(named.Sha256, earlier.Sha256);
        Assert.Equal((named.Sha256, named.Sha256), (added.Sha256, Registry.Find("Phikon").Sha256));
        Assert.Contains(earlier.ListWarnings(), warning => warning.Contains("makers of Phikon use 1E-06"));
        Assert.ThrowsCode(ErrorCodes.EncoderRefused, () => Import(Save(1e-6, heads: 8), new(null, phikon)), "8 attention heads");
    }

    [Theory]
    [InlineData(EncoderPrecision.Float32)]
    [InlineData(EncoderPrecision.Int8)]
    internal void A_contract_of_release_0_2_opens_once_the_weights_are_added(EncoderPrecision precision)
    {
        // That release did not read the crop size.
        var source = PublishedModel.Dinov2(patches: 16).Save(PathOf("model"));
        var ofRelease = new EncoderRegistry(PathOf("release"));
        var old = ofRelease.Add(source, "MIT").Encoder;
        var usual = ExtractionContract.Usual with { Encoder = old.Sha256, Scaling = old.Scaling, Precision = precision };
        var contract = Worker.ContractEncoder.AddReference(usual, ofRelease.Folder);
        StateCropSize(source);

        var added = Add(source).Encoder;

        var isEightBits = precision != EncoderPrecision.Float32;
        using var encoder = Worker.ContractEncoder.Open(contract, 1, null, Registry.Folder, isEightBits);
        Assert.Equal(old.Sha256, encoder.Contract.EncoderSha256);
        Assert.Equal((32, added.Sha256), (added.InputSide, Assert.Single(Registry.List()).Sha256));
        Assert.Equal(added.Sha256, Registry.Find("model").Sha256);
        Assert.Equal("MIT", Worker.StoreExtraction.AddEncoder(contract.ToStudy(old.Dimension), Registry).Licence);
    }

    [Fact]
    public void Adding_the_weights_again_completes_stored_records_of_both_conversions()
    {
        var source = PublishedModel.Dinov2(patches: 16).Save(PathOf("model"));
        var exact = new EncoderChoices(null, null) { Precision = EncoderPrecision.Float32 };
        var old = Registry.Add(source, "MIT", "old", folder => EncoderImport.Run(source, folder, exact)).Encoder;
        StateCropSize(source);
        Registry.Add(source, "MIT");

        Assert.True(Add(source).GainedEarlier);

        Assert.False(Add(source).GainedEarlier);
        Assert.Equal(old.Sha256, Registry.Find("old").Sha256);
        Assert.NotNull(Registry.Find(old.Sha256).EightBits);
    }

    [Fact]
    public void Weights_that_release_0_2_converted_alike_are_stored_once()
    {
        var source = PublishedModel.Dinov2(patches: 4).Save(PathOf("model"));
        StateCropSize(source);

        Assert.Null(Add(source).Encoder.Earlier);
        Assert.Single(Directory.GetDirectories(Registry.Folder));
    }

    [Fact]
    public void The_ResNet_of_TRIDENT_ends_after_its_third_stage()
    {
        var added = Import(PublishedModel.ResNet().Save(PathOf("model")), new(null, KnownEncoder.Find("resnet50-trident")));

        Assert.Equal((1024, 3), (added.Dimension, added.Blocks));
    }

    [Theory]
    [InlineData(0.42, "loses its features")]
    [InlineData(0.95, "different features")]
    public void A_store_in_8_bits_refuses_an_encoder_that_has_lost_its_features_and_excuses_no_other(double cosine, string words)
    {
        var source = PublishedModel.Timm().Save(PathOf("model"));
        var added = Registry.Add(source, "MIT", null, folder => EncoderImport.Run(source, folder, null, null) is var made
            ? made with { EightBits = made.EightBits! with { Cosine = cosine, Difference = 1 } } : made).Encoder;
        var contract = ExtractionContract.Usual with
        {
            Encoder = added.Sha256,
            Scaling = added.Scaling,
            Precision = EncoderPrecision.Int8,
            ReferenceFeatures = [.. Enumerable.Repeat(2f, added.Dimension)],
        };

        ITileEncoder Open() => Worker.ContractEncoder.Open(contract, 1, null, Registry.Folder, isEightBits: true);

        Assert.Contains(words, Assert.Throws<LamellaException>(Open).Fault);
        Assert.Contains(Registry.ListWarnings(contract), warning => warning.Contains("cosine of only"));
    }

    private static void StateCropSize(string source) =>
        File.WriteAllText(Path.Combine(source, "preprocessor_config.json"), """{"crop_size": {"height": 32, "width": 32}}""");

    /// <summary>Adds weights as the command does.</summary>
    private EncoderAddition Add(string source, string? like = null) => Registry.Add(source, "MIT", null, folder =>
        Worker.WeightsHandler.Import(new EncoderJob { Source = source, Files = [], Output = folder, Like = like }, _ => { }));

    private RegisteredEncoder Import(string source, EncoderChoices choices) =>
        EncoderImport.Run(source, Directory.CreateDirectory(PathOf($"import{Directory.GetDirectories(Folder).Length}")).FullName, choices);
}
