namespace Lamella.Pathology.Tests;

/// <summary>The named encoders give the features of their makers' libraries.</summary>
public sealed class NamedEncoderTests : FolderTests
{
    private const int Side = 224;

    private static readonly byte[] Tile = [.. Enumerable.Range(0, Side * Side * 3).Select(i => (byte)((long)i * i % 251))];

    /// <summary>The expected features are those of timm 1.0, with one block and the publisher's scaling.</summary>
    [Theory]
    [InlineData("H0-mini", 0.69619, 1.64888, -1.04035)]
    [InlineData("GigaPath-Flash", -0.66730, -0.67081, 0.48132)]
    [InlineData("Kaiko-S", -0.65079, -1.05366, 0.99869)]
    [InlineData("Lunit-S", -0.91195, -0.67193, 0.68880)]
    public void A_name_gives_the_features_of_timm(string name, double first, double second, double last)
    {
        var model = name == "H0-mini" ? PublishedModel.TimmBlock(768, patch: 14, registers: 4, isGated: true)
            : PublishedModel.TimmBlock(384, patch: 16, registers: 0, isGated: name == "GigaPath-Flash");
        model.Config = """{"architecture": "unknown", "pretrained_cfg": {"mean": [0.5, 0.5, 0.5], "std": [0.5, 0.5, 0.5]}}""";

        var features = Encode(model.Save(PathOf("model")), name, EncoderPrecision.Float32, [Tile])[0];

        Assert.Equal([first, second, last], [features[0], features[1], features[^1]], (one, other) => Math.Abs(one - other) < 1e-4);
    }

    /// <summary>The expected features are those of timm 1.0 and transformers 5, with one block and the publisher's scaling.</summary>
    [Theory]
    [Trait("Tier", "long")]
    [InlineData("Kaiko-B16", 0.12776, 0.35261, -0.14685)]
    [InlineData("Kaiko-B8", -0.04529, 0.24823, -0.24522)]
    [InlineData("Kaiko-L14", -1.25264, 1.52236, 0.83816)]
    [InlineData("GPFM", -1.58571, 0.57994, 1.23385)]
    [InlineData("Hibou-B", 1.54469, -0.30782, -1.64063)]
    [InlineData("Hibou-L", -1.15363, -0.54257, -0.30660)]
    [InlineData("Phaet", 0.79390, 0.44105, -0.02773)]
    [InlineData("Mascaret", 0.25540, 1.66419, -1.57138)]
    public void A_larger_model_gives_the_features_of_its_library(string name, double first, double second, double last)
    {
        var model = name switch
        {
            "Kaiko-B16" => PublishedModel.TimmBlock(768, patch: 16, registers: 0, isGated: false),
            "Kaiko-B8" => PublishedModel.TimmBlock(768, patch: 8, registers: 0, isGated: false),
            "Kaiko-L14" => PublishedModel.TimmBlock(1024, patch: 14, registers: 4, isGated: false, hasScale: true, side: 518),
            "GPFM" => PublishedModel.TimmBlock(1024, patch: 14, registers: 0, isGated: false, hasScale: true),
            "Hibou-B" => CreateHibou(768),
            "Hibou-L" => CreateHibou(1024),
            "Phaet" => PublishedModel.Dinov2(1024, blocks: 1, patches: 14 * 14),
            _ => PublishedModel.Dinov2(1536, blocks: 1, patches: 37 * 37, patch: 14, isGated: true),
        };
        model.Config = null;

        // The code of these two wraps the model in a module.
        var source = model.Save(PathOf("model"), prefix: name is "Phaet" or "Mascaret" ? "encoder." : "");
        var features = Encode(source, name, EncoderPrecision.Float32, [Tile])[0];

        Assert.Equal([first, second, last], [features[0], features[1], features[^1]], (one, other) => Math.Abs(one - other) < 1e-4);
    }

    [Fact]
    public void A_checkpoint_of_training_with_chunked_blocks_gives_the_same_encoder_as_GPFMs_plain_file()
    {
        var registry = new EncoderRegistry(PathOf("encoders"));
        var model = PublishedModel.Timm();
        var plain = model.Save(PathOf("plain"));
        File.Delete(Path.Combine(plain, "model.safetensors"));
        File.Move(model.SaveTorch(plain), Path.Combine(plain, "GPFM.pth"));
        registry.Add(plain, "MIT");
        model.Rename(name => "teacher.backbone." + name.Replace("blocks.0.", "blocks.0.0.").Replace("blocks.1.", "blocks.1.1."));
        model.Tensors["teacher.dino_head.mlp.0.weight"] = model.Tensors["teacher.dino_head.last_layer.weight_v"] = [8, 64];

        Assert.True(registry.Add(model.SaveTorch(plain), "MIT").WasThere);

        model.Rename(name => name.Replace("blocks.1.1.", "blocks.1.0."));
        Assert.ThrowsCode(ErrorCodes.EncoderRefused, () => registry.Add(model.SaveTorch(plain), "MIT"), "a block that it has twice");
    }

    [Fact]
    public void The_figures_of_Hibou_stay_in_the_graph_of_a_model_whose_files_state_them()
    {
        var source = PublishedModel.Dinov2().Save(PathOf("model"));
        File.WriteAllText(Path.Combine(source, "preprocessor_config.json"),
            """{"image_mean": [0.7068, 0.5755, 0.722], "image_std": [0.195, 0.2316, 0.1816]}""");

        Assert.Equal(InputScaling.Unit, PublishedEncoder.Write(PublishedFiles.Find(source), new(null, null), Folder).Scaling);
    }

    [Theory]
    [Trait("Tier", "long")]
    [InlineData(8)]
    [InlineData(1, Explicit = true)]
    public void The_real_weights_of_DINOv2_give_the_reference_features(int stride)
    {
        var weights = SharedData.RequireFolder("dinov2-small", "model.safetensors", "reference/features.csv");
        Assert.Equal("DINOv2-S", EncoderCatalogue.Recognise(FileDigest.Sha256(Path.Combine(weights, "model.safetensors")))?.Name);
        var rows = File.ReadLines(Path.Combine(weights, "reference", "features.csv")).Skip(1).Where((_, i) => i % stride == 0)
            .Select(line => line.Split(',')).ToList();
        var reference = rows.ConvertAll(row => Array.ConvertAll(row[1..], cell => float.Parse(cell, CultureInfo.InvariantCulture)));
        var tiles = rows.ConvertAll(row => ReadTile(row[0]));

        var exact = Encode(weights, "DINOv2-S", EncoderPrecision.Float32, tiles);
        var fast = Encode(weights, "DINOv2-S", EncoderPrecision.Fast8, tiles);

        var distance = exact.Zip(reference, ReferenceCheck.Distance).Max();
        var cosine = CentredCosine.Mean(fast, exact)!.Value;
        TestContext.Current.TestOutputHelper!.WriteLine($"{tiles.Count} tiles: distance {distance:G2}, centred cosine {cosine:F4}");
        Assert.InRange(distance, 0, 1e-4);
        Assert.InRange(cosine, 0.97, 1);
    }

    [Fact]
    public void The_catalogue_has_every_architecture_and_lets_only_open_weights_travel()
    {
        Assert.Equal(KnownEncoder.All.Select(known => (known.Name, known.Settings is null)).Order(),
            EncoderCatalogue.All.Select(named => (named.Name, named.NeedsOnnx)).Order());
        Assert.Equal(["DINOv2-S", "Midnight", "ResNet-50", "ResNet-50-TRIDENT"],
            EncoderCatalogue.All.Where(named => named.CanTravel).Select(named => named.Name));
        Assert.True(EncoderCatalogue.Recommended.IsTrainedOnPathology);
    }

    [Fact]
    public void A_record_that_only_refers_to_the_publisher_shows_the_licence()
    {
        var registry = new EncoderRegistry(PathOf("encoders"));
        File.WriteAllBytes(PathOf("model.onnx"), OnnxExamples.Zeros(Side, 1536));
        registry.Add(PathOf("model.onnx"), "that of Midnight's publisher", like: KnownEncoder.Find("Midnight"));

        Assert.Equal("MIT", registry.Find("model").Licence);
    }

    [Theory]
    [InlineData("vit.lunit_dino", "lunit")]
    [InlineData("vit.kaiko_ai", "half")]
    [InlineData("mSTAR", "imagenet")]
    public void A_copy_of_a_model_whose_configuration_is_known_to_be_wrong_gets_a_warning(string folder, string scaling)
    {
        var added = new EncoderRegistry(PathOf("encoders")).Add(PublishedModel.Timm(isGated: true).Save(PathOf(folder)), "MIT");

        Assert.Contains($"--scaling {scaling}", Assert.Single(added.Encoder.ListWarnings()));
    }

    [Fact]
    public void The_names_of_DINOv2s_own_code_give_the_same_encoder_as_those_of_timm()
    {
        var ofTimm = PublishedModel.TimmBlock(1536, patch: 14, registers: 4, isGated: true).Save(PathOf("timm"));
        var content = File.ReadAllBytes(Path.Combine(ofTimm, "model.safetensors"));
        var end = sizeof(long) + (int)BitConverter.ToInt64(content);
        var names = Encoding.UTF8.GetString(content[sizeof(long)..end]).Replace("reg_token", "register_tokens");
        var header = Encoding.UTF8.GetBytes(names.Replace("mlp.fc1", "mlp.w12").Replace("mlp.fc2", "mlp.w3"));
        var ofMakers = Directory.CreateDirectory(PathOf("makers")).FullName;
        byte[] renamed = [.. BitConverter.GetBytes((long)header.Length), .. header, .. content.AsSpan(end)];
        File.WriteAllBytes(Path.Combine(ofMakers, "model.safetensors"), renamed);

        var features = Encode(ofMakers, "OpenMidnight", EncoderPrecision.Float32, [Tile]);

        Assert.Equal(Encode(ofTimm, "OpenMidnight", EncoderPrecision.Float32, [Tile]), features);
    }

    private static PublishedModel CreateHibou(int width)
    {
        var model = PublishedModel.Dinov2(width, blocks: 1, patches: 16 * 16, patch: 14, isGated: true);
        model.Tensors["embeddings.register_tokens"] = [1, 4, width];
        model.Tensors["embeddings.mask_token"] = [1, width];
        return model;
    }

    private static byte[] ReadTile(string file)
    {
        SharedData.Require(file);
        var side = TileDecoder.CommonSize(SharedData.Folder, [new TileRecord(file, null, null, null)]);
        var pixels = new byte[side * side * 3];
        new TileDecoder(SharedData.Folder, side, side).Decode(file, pixels);
        var resized = new byte[Side * Side * 3];
        new TileResizer(TileFilter.Bicubic, side, Side).Resize(pixels, resized);
        return resized;
    }

    private List<float[]> Encode(string weights, string name, EncoderPrecision precision, List<byte[]> tiles)
    {
        var written = PublishedEncoder.Write(PublishedFiles.Find(weights), new(null, KnownEncoder.Find(name)), Folder);
        var options = new OnnxEncoderOptions { TileSize = Side, MicronsPerPixel = 0.5, Scaling = written.Scaling, Batch = 1, Threads = 1 };
        using var encoder = new OnnxEncoder(written.Model, PathOf("model.onnx"),
            options with { Arithmetic = precision == EncoderPrecision.Float32 ? Arithmetic.Float32 : Arithmetic.EightBits });
        var feed = new EncoderFeed(encoder);
        return feed.EncodeAll(tiles.Select(tile => feed.Prepare(rgb => tile.CopyTo(rgb))));
    }
}
