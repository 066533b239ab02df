using System.Text.Json.Nodes;
using System.Text.RegularExpressions;

namespace Lamella.Pathology;

/// <summary>Reads the settings of a model from the <c>config.json</c> of timm or transformers. What is unknown is refused.</summary>
internal static partial class ModelConfig
{
    private const int MaxBytes = 16 << 20, PillowBicubic = 3;

    /// <summary>The arguments of timm's models that are read, that show in the tensors, or that only matter in training.</summary>
    private static readonly string[] Arguments =
    [
        "num_heads", "depth", "qkv_bias", "global_pool", "embed_dim", "img_size", "patch_size", "in_chans", "mlp_ratio", "init_values",
        "reg_tokens", "no_embed_class", "num_classes", "dynamic_img_size", "fc_norm", "drop_rate", "drop_path_rate", "layers",
    ];

    /// <exception cref="LamellaException">The file is missing or invalid, or describes another architecture.</exception>
    public static ModelSettings Read(PublishedFiles files, PublishedTensors tensors)
    {
        if (files.Config is not { } path)
            throw new LamellaException(ErrorCodes.UsageWrong, $"'{files.Weights[0]}' does not say which model it is.",
                $"Put its {PublishedFiles.ConfigName} beside it, or name it with --like: {KnownEncoder.Names}.");
        try
        {
            var config = Parse(path);
            return config["model_type"] is null ? OfTimm(config, tensors) : OfTransformers(config, files.Preprocessor);
        }
        catch (Exception fault) when (IsInvalid(fault))
        {
            throw new LamellaException(ErrorCodes.EncoderRefused, $"Lamella cannot build the model of '{path}': "
                + $"{PrintableText.Of(fault.Message).TrimEnd('.')}.", $"If it is one of these, name it with --like: {KnownEncoder.Names}. "
                + "Otherwise export an ONNX file (docs/guides/researcher/encoders.md#other-models).", fault);
        }
    }

    /// <summary>
    /// Lists what the files beside the weights state differently from a known model. What they do not state is not compared.
    /// </summary>
    /// <exception cref="LamellaException">They describe another architecture.</exception>
    public static List<string> Compare(PublishedFiles files, KnownEncoder like, ModelSettings known, PublishedTensors tensors)
    {
        string Differs(string what, object stated, object used) =>
            $"its configuration states {what} {stated}, and {like.Name} runs with {used}";
        static string Figures(PixelScale scale) => $"{string.Join(' ', scale.Mean)} and {string.Join(' ', scale.Deviation)}";
        try
        {
            var (config, prepared) = (files.Config is null ? [] : Parse(files.Config), files.Preprocessor is null ? []
                : Parse(files.Preprocessor));
            if ((int?)(config["num_attention_heads"] ?? config["model_args"]?["num_heads"]) is { } heads && known.Heads is { } own
                && heads != own)
                throw tensors.Refused($"its configuration states {heads} attention heads, and {like.Name} has {own}");

            // The names are those of transformers, of timm, and of Phaet and Mascaret.
            var mean = prepared["image_mean"] ?? config["pretrained_cfg"]?["mean"] ?? config["pixel_mean"];
            var deviation = prepared["image_std"] ?? config["pretrained_cfg"]?["std"] ?? config["pixel_std"];
            return [.. new[]
            {
                (float?)config["layer_norm_eps"] is { } epsilon && epsilon != known.Epsilon ? Differs("the epsilon", epsilon, known.Epsilon)
                    : null,
                (string?)config["hidden_act"] is { } activation and not ("gelu" or "relu") && known.Vit is { IsGated: false }
                    ? Differs("the activation", PrintableText.Of(activation), "gelu") : null,
                mean is not null && ScaleOf(mean, deviation) is var scale && !scale.Matches(known.Scale)
                    ? Differs("a mean and deviation of", Figures(scale), Figures(known.Scale)) : null,
                SideOf(prepared) is { } side && side != like.InputSide ? Differs("an input of", $"{side} px", $"{like.InputSide} px")
                    : null,
            }.OfType<string>()];
        }
        catch (Exception fault) when (IsInvalid(fault))
        {
            return [$"its configuration is invalid, and was not compared with {like.Name}"];
        }
    }

    private static bool IsInvalid(Exception fault) =>
        fault is JsonException or InvalidOperationException or FormatException or ArgumentException;

    private static ModelSettings OfTimm(JsonObject config, PublishedTensors tensors)
    {
        var (name, arguments) = ((string?)config["architecture"] ?? "", config["model_args"]?.AsObject() ?? []);
        var prepared = config["pretrained_cfg"] ?? config;
        if (!TimmName().IsMatch(name))
            throw new FormatException($"its architecture is '{name}'");
        if (arguments.Select(argument => argument.Key).Except(Arguments).FirstOrDefault() is { } unknown)
            throw new FormatException($"it has the argument '{unknown}'");
        return new ModelSettings
        {
            Heads = name.StartsWith("resnet", StringComparison.Ordinal) ? null
                : (int?)arguments["num_heads"] ?? HeadsOf(tensors.SideOf(new VitNames().Class, 2)),
            Blocks = (int?)arguments["depth"] ?? 0,
            HasAttentionBias = (bool?)arguments["qkv_bias"] ?? true,
            Pooling = (string?)(arguments["global_pool"] ?? config["global_pool"]) switch
            {
                null or "" or "token" => TokenPooling.Class,
                "avg" => TokenPooling.Mean,
                var other => throw new FormatException($"it pools by '{other}'"),
            },
            Resize = (string?)prepared["interpolation"] == "bicubic" ? TileFilter.Bicubic : TileFilter.Bilinear,
            Scale = ScaleOf(prepared["mean"], prepared["std"]),
            IsScaleStated = prepared["mean"] is not null,
        };
    }

    private static ModelSettings OfTransformers(JsonObject config, string? preprocessor)
    {
        var (type, activation) = ((string?)config["model_type"], (string?)config["hidden_act"]);
        if (type is not ("vit" or "dinov2" or "dinov2_with_registers" or "resnet"))
            throw new FormatException($"its model_type is '{type}'");
        if (activation is not null && activation != (type == "resnet" ? "relu" : "gelu") && (bool?)config["use_swiglu_ffn"] is not true)
            throw new FormatException($"its hidden_act is '{activation}'");
        if ((bool?)config["downsample_in_bottleneck"] is true || (bool?)config["downsample_in_first_stage"] is true)
            throw new FormatException("it has strides in other places than ResNet-50");
        var prepared = preprocessor is null ? [] : Parse(preprocessor);
        return new ModelSettings
        {
            Heads = type == "resnet" ? null : (int?)config["num_attention_heads"] ?? 12,
            Blocks = (int?)config["num_hidden_layers"] ?? 0,
            Epsilon = (float?)config["layer_norm_eps"] ?? (type == "vit" ? 1e-12f : 1e-6f),
            HasAttentionBias = (bool?)config["qkv_bias"] ?? true,
            Side = type is "dinov2" or "dinov2_with_registers" ? SideOf(prepared) : null,
            SmoothsPositions = type != "dinov2",
            IsScaleStated = prepared["image_mean"] is not null || (bool?)prepared["do_normalize"] is false,
            Resize = (int?)prepared["resample"] == PillowBicubic ? TileFilter.Bicubic : TileFilter.Bilinear,
            Scale = (bool?)prepared["do_normalize"] is false ? PixelScale.Of(InputScaling.Unit)
                : ScaleOf(prepared["image_mean"], prepared["image_std"]),
        };
    }

    /// <summary>Gets the side to which transformers brings a tile; null if the file states none.</summary>
    private static int? SideOf(JsonObject prepared) =>
        ((bool?)prepared["do_center_crop"] is false ? prepared["size"] : prepared["crop_size"] ?? prepared["size"]) is var size
            && size is JsonObject sides
            ? (int?)(sides["height"] ?? sides["shortest_edge"]) : (int?)size;

    /// <summary>Gets timm's heads for a width.</summary>
    private static int HeadsOf(int width) => width is 1280 or 1408 ? 16 : width % 64 == 0 ? width / 64
        : throw new FormatException("it does not state num_heads");

    private static PixelScale ScaleOf(JsonNode? mean, JsonNode? deviation) => mean is null || deviation is null
        ? PixelScale.Of(InputScaling.ImageNet)
        : (mean.Deserialize<float[]>(), deviation.Deserialize<float[]>()) is ({ Length: 3 } means, [> 0, > 0, > 0] deviations)
            ? new PixelScale("", 255, means, deviations) : throw new FormatException("its mean and deviation are not of three colours");

    private static JsonObject Parse(string path) =>
        (new FileInfo(path).Length <= MaxBytes ? JsonNode.Parse(File.ReadAllText(path))?.AsObject() : null)
            ?? throw new FormatException("it is empty or too large");

    [GeneratedRegex(@"^(vit_(tiny|small|base|large|huge|giant)_patch[0-9]+(_reg4)?_([0-9]+|dinov2)|resnet(26|50|101|152))\z")]
    private static partial Regex TimmName();
}
