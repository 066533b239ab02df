namespace Lamella.Pathology;

/// <summary>What a library calls the tensors of a vision transformer. The defaults are those of timm.</summary>
internal sealed record VitNames
{
    private static readonly VitNames Dinov2 = new()
    {
        Class = "embeddings.cls_token",
        Registers = "embeddings.register_tokens",
        Positions = "embeddings.position_embeddings",
        Patches = "embeddings.patch_embeddings.projection",
        Blocks = "encoder.layer.",
        Norm = "layernorm",
        Attention = ["attention.attention.query", "attention.attention.key", "attention.attention.value"],
        Projection = "attention.output.dense",
        Scales = ["layer_scale1.lambda1", "layer_scale2.lambda1"],
    };

    private static readonly VitNames Vit = Dinov2 with { Norms = ["layernorm_before", "layernorm_after"] };

    private static readonly VitNames[] All =
    [
        new(), new() { Hidden = "mlp.w12", Output = "mlp.w3" }, Dinov2,
        Dinov2 with { Hidden = "mlp.weights_in", Output = "mlp.weights_out" },
        Vit with { Hidden = "intermediate.dense", Output = "output.dense" },
        Vit with
        {
            Blocks = "layers.",
            Attention = ["attention.q_proj", "attention.k_proj", "attention.v_proj"],
            Projection = "attention.o_proj",
        },
    ];

    public string Class { get; private init; } = "cls_token";

    public string Registers { get; private init; } = "reg_token";

    public string Positions { get; private init; } = "pos_embed";

    public string Patches { get; private init; } = "patch_embed.proj";

    /// <summary>Gets what stands before a block's number. The names below <see cref="Norm"/> follow the number.</summary>
    public string Blocks { get; private init; } = "blocks.";

    public string Norm { get; private init; } = "norm";

    public string[] Norms { get; private init; } = ["norm1", "norm2"];

    /// <summary>Gets the layers of query, key and value, or the one that has all three.</summary>
    public string[] Attention { get; private init; } = ["attn.qkv"];

    public string Projection { get; private init; } = "attn.proj";

    public string[] Scales { get; private init; } = ["ls1.gamma", "ls2.gamma"];

    public string Hidden { get; private init; } = "mlp.fc1";

    public string Output { get; private init; } = "mlp.fc2";

    /// <summary>Finds the names that fit best; null if the tensors are of no vision transformer.</summary>
    public static VitNames? Find(PublishedTensors tensors)
    {
        if (All.FirstOrDefault(names => tensors.TryAnchor(names.Class) || tensors.TryAnchor(names.Patches + ".weight")) is not { } library)
            return null;

        var best = All.Where(names => names.Class == library.Class).MaxBy(names => names.CountLayers(tensors))!;

        // The code of DINOv2's makers has timm's names, but for these and the gated layers.
        const string OfMakers = "register_tokens";
        return tensors.Has(OfMakers) ? best with { Registers = OfMakers } : best;
    }

    private int CountLayers(PublishedTensors tensors) =>
        Attention.Concat(Norms).Append(Hidden).Append(Output).Count(layer => tensors.Has($"{Blocks}0.{layer}.weight"));
}
