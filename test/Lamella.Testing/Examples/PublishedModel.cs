using System.Runtime.InteropServices;

namespace Lamella.Testing;

/// <summary>Writes small models as timm and transformers save them. A value follows from its tensor's name and its place.</summary>
internal sealed class PublishedModel
{
    /// <summary>The first name of each renamed tensor.</summary>
    private readonly Dictionary<string, string> origins = [];

    public Dictionary<string, int[]> Tensors { get; private set; } = [];

    /// <summary>Gets the text of its <c>config.json</c>; null for none.</summary>
    public string? Config { get; set; }

    /// <summary>Creates a vision transformer of timm with two blocks and LayerScale.</summary>
    /// <param name="isGated">Whether it has SwiGLU, two registers without positions, and gives the mean of the patches.</param>
    public static PublishedModel Timm(bool isGated = false)
    {
        var model = new PublishedModel
        {
            Config = """{"architecture": "vit_small_patch16_224", "model_args": {"num_heads": 2, "depth": 2}""" + (!isGated ? "}"
                : """, "global_pool": "avg", "pretrained_cfg": {"interpolation": "bicubic", """
                    + """ "mean": [0.5, 0.5, 0.5], "std": [0.25, 0.25, 0.25]}}"""),
        };
        (model.Tensors["cls_token"], model.Tensors["pos_embed"]) = ([1, 1, 64], [1, isGated ? 4 : 5, 64]);
        if (isGated)
            model.Tensors["reg_token"] = [1, 2, 64];
        model.Layer("patch_embed.proj", 64, 3, 16, 16).Layer(isGated ? "fc_norm" : "norm", 64).Layer("head", 10, 64);
        foreach (var block in new[] { "blocks.0.", "blocks.1." })
        {
            model.Layer(block + "norm1", 64).Layer(block + "attn.qkv", 192, 64).Layer(block + "attn.proj", 64, 64)
                .Layer(block + "norm2", 64).Layer(block + "mlp.fc1", isGated ? 512 : 256, 64).Layer(block + "mlp.fc2", 64, 256);
            model.Tensors[block + "ls1.gamma"] = model.Tensors[block + "ls2.gamma"] = [64];
        }

        return model;
    }

    /// <summary>Creates a vision transformer of timm for 224 px, with one block and without a configuration.</summary>
    /// <param name="isGated">Whether it has SwiGLU and LayerScale.</param>
    /// <param name="hasScale">Whether it has LayerScale even without SwiGLU.</param>
    /// <param name="side">The side in pixels that its position embeddings are stored for.</param>
    public static PublishedModel TimmBlock(int width, int patch, int registers, bool isGated, bool hasScale = false, int side = 224)
    {
        var model = new PublishedModel();
        var grid = side / patch;
        model.Tensors["cls_token"] = [1, 1, width];
        model.Tensors["pos_embed"] = [1, (grid * grid) + (registers == 0 ? 1 : 0), width];
        if (registers > 0)
            model.Tensors["reg_token"] = [1, registers, width];
        if (isGated || hasScale)
            model.Tensors["blocks.0.ls1.gamma"] = model.Tensors["blocks.0.ls2.gamma"] = [width];
        return model.Layer("patch_embed.proj", width, 3, patch, patch).Layer("norm", width).Layer("blocks.0.norm1", width)
            .Layer("blocks.0.attn.qkv", 3 * width, width).Layer("blocks.0.attn.proj", width, width).Layer("blocks.0.norm2", width)
            .Layer("blocks.0.mlp.fc1", isGated ? 512 : 256, width).Layer("blocks.0.mlp.fc2", width, 256);
    }

    /// <summary>Creates a DINOv2 of transformers.</summary>
    /// <param name="isGated">Whether it has SwiGLU.</param>
    public static PublishedModel Dinov2(int width = 64, int blocks = 2, int patches = 4, int patch = 16, bool isGated = false)
    {
        var model = new PublishedModel { Config = """{"model_type": "dinov2", "num_attention_heads": 2, "num_hidden_layers": 2}""" };
        model.Tensors["embeddings.cls_token"] = [1, 1, width];
        model.Tensors["embeddings.position_embeddings"] = [1, 1 + patches, width];
        model.Layer("embeddings.patch_embeddings.projection", width, 3, patch, patch).Layer("layernorm", width);
        foreach (var block in Enumerable.Range(0, blocks).Select(i => $"encoder.layer.{i}."))
        {
            foreach (var layer in new[] { "attention.query", "attention.key", "attention.value", "output.dense" })
                model.Layer($"{block}attention.{layer}", width, width);
            model.Layer(block + "norm1", width).Layer(block + "norm2", width);
            if (isGated)
                model.Layer(block + "mlp.weights_in", 512, width).Layer(block + "mlp.weights_out", width, 256);
            else
                model.Layer(block + "mlp.fc1", 256, width).Layer(block + "mlp.fc2", width, 256);
            model.Tensors[block + "layer_scale1.lambda1"] = model.Tensors[block + "layer_scale2.lambda1"] = [width];
        }

        return model;
    }

    /// <summary>Creates a ResNet of timm with one block in each stage.</summary>
    public static PublishedModel ResNet()
    {
        var model = new PublishedModel { Config = """{"architecture": "resnet50"}""" }.Convolution("conv1", "bn1", 64, 3, 7);
        for (var (stage, inputs, inner) = (1, 64, 64); stage <= 4; (stage, inputs, inner) = (stage + 1, 4 * inner, 2 * inner))
        {
            var block = $"layer{stage}.0.";
            model.Convolution(block + "conv1", block + "bn1", inner, inputs, 1).Convolution(block + "conv2", block + "bn2", inner, inner, 3)
                .Convolution(block + "conv3", block + "bn3", 4 * inner, inner, 1)
                .Convolution(block + "downsample.0", block + "downsample.1", 4 * inner, inputs, 1);
        }

        return model;
    }

    /// <summary>Renames the tensors, which keep their values.</summary>
    public PublishedModel Rename(Func<string, string> rename)
    {
        foreach (var name in Tensors.Keys)
            origins[rename(name)] = origins.GetValueOrDefault(name, name);
        Tensors = Tensors.ToDictionary(tensor => rename(tensor.Key), tensor => tensor.Value);
        return this;
    }

    /// <summary>Writes <c>model.safetensors</c> and the configuration; returns the folder.</summary>
    /// <param name="prefix">What stands before each name in the file.</param>
    public string Save(string folder, string prefix = "")
    {
        Directory.CreateDirectory(folder);
        if (Config is not null)
            File.WriteAllText(Path.Combine(folder, "config.json"), Config);
        using var file = File.Create(Path.Combine(folder, "model.safetensors"));
        file.Write(SafetensorsHeader.Encode(Tensors.Select(tensor => (prefix + tensor.Key, tensor.Value.ToImmutableArray()))));
        foreach (var name in Tensors.Keys)
            file.Write(MemoryMarshal.AsBytes<float>(ValuesOf(name)));
        return folder;
    }

    /// <summary>Writes <c>pytorch_model.bin</c>; returns its path.</summary>
    public string SaveTorch(string folder)
    {
        var (pickle, offset) = (new StringBuilder("}("), 0);
        foreach (var (name, shape) in Tensors)
        {
            int[] strides = [.. shape.Select((_, side) => shape.Skip(side + 1).Aggregate(1, (a, b) => a * b))];
            pickle.Append(TorchExamples.Text(name)).Append(TorchExamples.Tensor(offset, shape, strides));
            offset += shape[0] * strides[0];
        }

        var path = Path.Combine(folder, "pytorch_model.bin");
        File.WriteAllBytes(path, TorchExamples.Archive($"{pickle}u", [.. Tensors.Keys.SelectMany(ValuesOf)]));
        return path;
    }

    private float[] ValuesOf(string name)
    {
        var (shape, phase) = (Tensors[name], origins.GetValueOrDefault(name, name).Sum(letter => letter));
        var values = new float[shape.Aggregate(1, (a, b) => a * b)];
        var isFactor = shape.Length == 1 && !name.EndsWith("bias", StringComparison.Ordinal)
            && !name.EndsWith("mean", StringComparison.Ordinal);
        var size = shape.Length is 1 or 3 ? 0.3 : 1.5 / Math.Sqrt(values.Length / shape[0]);
        for (var i = 0; i < values.Length; i++)
            values[i] = (float)((isFactor ? 1 : 0) + (size * Math.Sin(((double)i * i * 0.37) + phase)));
        return values;
    }

    private PublishedModel Layer(string name, params int[] shape)
    {
        (Tensors[name + ".weight"], Tensors[name + ".bias"]) = (shape, [shape[0]]);
        return this;
    }

    private PublishedModel Convolution(string name, string norm, int outputs, int inputs, int side)
    {
        Tensors[name + ".weight"] = [outputs, inputs, side, side];
        Tensors[norm + ".running_mean"] = Tensors[norm + ".running_var"] = [outputs];
        return Layer(norm, outputs);
    }
}
