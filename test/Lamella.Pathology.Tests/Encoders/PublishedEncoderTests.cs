namespace Lamella.Pathology.Tests;

/// <summary>Encoders from published weights. Expected features are those of timm 1.0 and transformers 5, after torchvision.</summary>
public sealed class PublishedEncoderTests : FolderTests
{
    private const int Side = 40;

    private static readonly byte[] Tile = [.. Enumerable.Range(0, Side * Side * 3).Select(i => (byte)(i * i % 251))];

    private EncoderRegistry Registry => new(PathOf("encoders"));

    [Theory]
    [InlineData("timm", 0.58882, -0.52295, -1.08436, 9.26162)]
    [InlineData("gated", 0.85170, 0.92900, -1.52922, 9.02952)]
    [InlineData("dinov2", 0.81709, -1.03033, -1.78319, 8.29523)]
    [InlineData("resnet", 9.26124, 0.00000, 1.42668, 52.90193)]
    [Trait("Tier", "long")]
    public void A_resized_tile_has_the_features_of_the_library(string kind, double first, double second, double last, double length)
    {
        var model = kind == "resnet" ? PublishedModel.ResNet() : kind == "dinov2" ? PublishedModel.Dinov2()
            : PublishedModel.Timm(isGated: kind == "gated");
        var added = Registry.Add(model.Save(PathOf("model")), "MIT").Encoder;

        var features = Encode(added.File, added.Scaling, Tile);

        Assert.Equal([first, second, last, length], [features[0], features[1], features[^1], Math.Sqrt(features.Sum(f => (double)f * f))],
            (one, other) => Math.Abs(one - other) < 1e-4 * Math.Max(1, Math.Abs(one)));
    }

    [Fact]
    public void Equal_weights_are_one_encoder_in_either_kind_of_file_and_behind_any_prefix()
    {
        var model = PublishedModel.Timm();
        var added = Registry.Add(model.Save(PathOf("tiny")), "MIT").Encoder;
        Assert.Equal(("tiny", 2, 32), (added.Name, added.Blocks, added.InputSide));
        Assert.True(Registry.Add(model.SaveTorch(PathOf("tiny")), "MIT").WasThere);
        Assert.True(Registry.Add(model.Save(PathOf("wrapped"), "module.backbone."), "MIT").WasThere);
    }

    [Fact]
    public void A_chosen_scaling_replaces_the_figures_of_the_configuration()
    {
        var source = PublishedModel.Dinov2().Save(PathOf("model"));
        RegisteredEncoder Import(string figures, InputScaling? scaling)
        {
            File.WriteAllText(Path.Combine(source, "preprocessor_config.json"), figures);
            return EncoderImport.Run(source, Directory.CreateDirectory(PathOf($"{figures.Length}{scaling}")).FullName, scaling, null);
        }

        const string Own = """{"image_mean": [0.4, 0.5, 0.6], "image_std": [0.5, 0.5, 0.5]}""";
        var (plain, own, chosen) = (Import("{}", null), Import(Own, null), Import(Own, InputScaling.ImageNet));
        Assert.NotEqual(plain.Sha256, own.Sha256);
        Assert.Equal((plain.Sha256, InputScaling.ImageNet), (chosen.Sha256, chosen.Scaling));
    }

    [Fact]
    public void The_graph_that_identifies_an_encoder_never_changes()
    {
        // Sines may differ between machines in their last digit, and the graph does not contain them.
        var added = Registry.Add(PublishedModel.Timm(isGated: true).Save(PathOf("model")), "MIT").Encoder;
        Assert.Equal("b199363ce4d70b2e", FileDigest.Sha256(added.File)[..16]);
    }

    [Fact]
    public void A_named_model_needs_no_configuration_and_another_name_is_refused_by_a_tensor()
    {
        var model = PublishedModel.Dinov2(width: 1024, blocks: 1, patches: 196);
        model.Config = null;
        var folder = model.Save(PathOf("model"));
        Assert.ThrowsCode(ErrorCodes.UsageWrong, () => Registry.Add(folder, "MIT"), "which model it is");
        Assert.ThrowsCode(ErrorCodes.EncoderRefused, () => Registry.Add(folder, "MIT", like: KnownEncoder.Find("gigapath")),
            "embeddings.cls_token has the shape [1, 1, 1024] instead of [1, 1, 1536]");

        var added = Registry.Add(folder, "MIT", like: KnownEncoder.Find("phikon_v2")).Encoder;
        Assert.Equal(("phikon-v2", 1024, InputScaling.ImageNet), (added.Name, added.Dimension, added.Scaling));
    }

    [Theory]
    [InlineData("blocks.1.ls2.gamma", null, "lacks the tensor blocks.1.ls2.gamma")]
    [InlineData("blocks.1.attn.qkv.bias", null, "lacks the tensor blocks.1.attn.qkv.bias")]
    [InlineData("blocks.0.attn.q_norm.weight", 32, "blocks.0.attn.q_norm.weight is no part")]
    [InlineData("blocks.3.norm1.weight", 64, "lacks the tensor blocks.2.norm1.weight")]
    [InlineData("norm.bias", 65, "norm.bias has the shape [65] instead of [64]")]
    public void A_wrong_tensor_is_named(string name, int? length, string words)
    {
        var model = PublishedModel.Timm();
        model.Tensors.Remove(name);
        if (length is { } side)
            model.Tensors[name] = [side];
        Assert.ThrowsCode(ErrorCodes.EncoderRefused, () => Registry.Add(model.Save(PathOf("model")), "MIT"), words);
        Assert.False(Directory.Exists(Registry.Folder));
    }

    [Theory]
    [InlineData("backbone.", "head.P")]
    [InlineData("backbone.", "head.mix.0.weight")]
    [InlineData("backbone.", "adapter.fc.weight")]
    [InlineData("visual.trunk.", "visual.head.proj.weight")]
    [InlineData("", "head.shift.0.weight")]
    [InlineData("", "head.mlp.0.weight")]
    public void A_further_head_is_refused(string prefix, string tensor)
    {
        var model = PublishedModel.Timm().Rename(name => prefix + name);
        model.Tensors[tensor] = [64, 64];

        var fault = Assert.Throws<LamellaException>(() => Registry.Add(model.Save(PathOf("model")), "MIT"));

        Assert.Equal(ErrorCodes.EncoderRefused, fault.Code);
        Assert.Contains($"{tensor} is no part", fault.Fault);
        Assert.Contains("ONNX", fault.Remedy);
    }

    [Theory]
    [InlineData("vit.", "classifier.weight vit.pooler.dense.weight vit.mask_token")]
    [InlineData("teacher.backbone.", "teacher.head.mlp.0.weight teacher.head.last_layer.weight_v dino_loss.center")]
    [InlineData("model.backbone.", "model.ibot_head.mlp.2.bias model.ibot_head.last_layer.weight_g optimizer.state.0.exp_avg")]
    public void A_classifier_and_what_only_training_needs_are_left_out(string prefix, string further)
    {
        var model = PublishedModel.Timm().Rename(name => prefix + name);
        var bare = Convert(model, "bare");
        foreach (var tensor in further.Split(' '))
            model.Tensors[tensor] = [64];

        Assert.Equal(bare, Convert(model, "whole"));
    }

    [Theory]
    [InlineData("""{"architecture": "swin_tiny_patch4_window7_224"}""", "swin_tiny")]
    [InlineData("""{"architecture": "vit_small_patch16_224", "model_args": {"act_layer": "relu"}}""", "act_layer")]
    [InlineData("""{"model_type": "vit", "hidden_act": "quick_gelu"}""", "quick_gelu")]
    [InlineData("""{"model_type": "vit", "num_attention_heads": "two"}""", "config.json")]
    [InlineData("""{"model_type": "vit", "num_attention_heads": 2, "num_hidden_layers": 3}""", "lacks the tensor blocks.2.")]
    public void A_configuration_that_is_not_understood_or_does_not_fit_is_refused(string config, string words)
    {
        var model = PublishedModel.Timm();
        model.Config = config;
        Assert.ThrowsCode(ErrorCodes.EncoderRefused, () => Registry.Add(model.Save(PathOf("model")), "MIT"), words);
    }

    [Fact]
    public void A_cut_file_and_a_pointer_of_git_are_named()
    {
        var file = Path.Combine(PublishedModel.Timm().Save(PathOf("model")), "model.safetensors");
        File.WriteAllBytes(file, File.ReadAllBytes(file)[..^300]);
        Assert.ThrowsCode(ErrorCodes.SafetensorsCorrupt, () => Registry.Add(file, "MIT"), "cut off in 'blocks.1.ls2.gamma'");
        File.WriteAllText(file, "version https://example.org/spec/v1\n");
        Assert.ThrowsCode(ErrorCodes.EncoderRefused, () => Registry.Add(file, "MIT"), "Git LFS");
    }

    [Fact]
    public void An_import_that_names_a_file_outside_its_folder_registers_nothing()
    {
        var source = PublishedModel.Timm().Save(PathOf("model"));
        Assert.ThrowsCode(ErrorCodes.EncoderRefused, () => Registry.Add(source, "MIT", null,
            folder => EncoderImport.Run(source, folder, null, null) with { WeightFiles = ["../../model/model.safetensors"] }));
        Assert.Empty(Registry.List());
    }

    /// <summary>Gets the hash of the converted weights.</summary>
    private string Convert(PublishedModel model, string folder)
    {
        var source = model.Save(PathOf(folder));
        PublishedEncoder.Write(PublishedFiles.Find(source), new(null, null), source);
        return FileDigest.Sha256(Path.Combine(source, "weights.bin"));
    }

    private static float[] Encode(string file, InputScaling scaling, byte[] tiles)
    {
        using var encoder = new OnnxEncoder(file,
            new() { TileSize = Side, MicronsPerPixel = 0.5, Scaling = scaling, Batch = 2, Threads = 1 });
        var features = new float[tiles.Length / Tile.Length * encoder.Dimension];
        encoder.Encode(tiles, features);
        return features;
    }
}
