using System.Runtime.InteropServices;

namespace Lamella.Pathology;

/// <summary>Writes a ViT with random weights, as timm publishes it.</summary>
/// <param name="Size">timm's name for its width.</param>
internal sealed record RandomVit(string Size, int Width)
{
    public const int Side = 224;

    public int Blocks { get; init; } = 12;

    /// <summary>Gets whether it is built like H0-mini: patches of 14 px, four registers, LayerScale and SwiGLU.</summary>
    public bool IsLikeH0Mini { get; init; }

    public void Write(string folder)
    {
        var patch = IsLikeH0Mini ? 14 : 16;
        var patches = Side / patch * (Side / patch);
        (string, ImmutableArray<int>)[] tokens = IsLikeH0Mini
            ? [("reg_token", [1, 4, Width]), ("pos_embed", [1, patches, Width])]
            : [("pos_embed", [1, 1 + patches, Width])];
        (string Name, ImmutableArray<int> Shape)[] tensors =
        [
            ("cls_token", [1, 1, Width]), .. tokens, .. Layer("patch_embed.proj", Width, 3, patch, patch),
            .. Enumerable.Range(0, Blocks).SelectMany(i => Block($"blocks.{i}.")), .. Layer("norm", Width),
        ];
        Directory.CreateDirectory(folder);
        File.WriteAllText(Path.Combine(folder, "config.json"),
            $$$"""{"architecture": "vit_{{{Size}}}_patch{{{patch}}}_224", "model_args": {"depth": {{{Blocks}}}}}""");
        using var file = File.Create(Path.Combine(folder, "model.safetensors"));
        file.Write(SafetensorsHeader.Encode(tensors));
        var draws = new RandomStream(1, "", Purposes.Synthetic, 0);
        foreach (var (name, shape) in tensors)
        {
            var mean = shape.Length == 1 && name.EndsWith("weight", StringComparison.Ordinal) ? 1 : 0;
            var values = new float[shape.Aggregate(1, (count, side) => count * side)];
            foreach (ref var value in values.AsSpan())
                value = (float)(mean + (0.02 * draws.NextGaussian()));
            file.Write(MemoryMarshal.AsBytes<float>(values));
        }
    }

    private (string, ImmutableArray<int>)[] Block(string block) =>
    [
        .. Layer(block + "norm1", Width), .. Layer(block + "attn.qkv", 3 * Width, Width), .. Layer(block + "attn.proj", Width, Width),
        .. Layer(block + "norm2", Width), .. IsLikeH0Mini ? GatedLayers(block) : PlainLayers(block),
    ];

    private (string, ImmutableArray<int>)[] PlainLayers(string block) =>
        [.. Layer(block + "mlp.fc1", 4 * Width, Width), .. Layer(block + "mlp.fc2", Width, 4 * Width)];

    private (string, ImmutableArray<int>)[] GatedLayers(string block) =>
    [
        .. Layer(block + "mlp.fc1", 16 * Width / 3, Width), .. Layer(block + "mlp.fc2", Width, 8 * Width / 3),
        (block + "ls1.gamma", [Width]), (block + "ls2.gamma", [Width]),
    ];

    private static (string, ImmutableArray<int>)[] Layer(string name, params ImmutableArray<int> shape) =>
        [(name + ".weight", shape), (name + ".bias", [shape[0]])];
}
