using System.Runtime.InteropServices;

namespace Lamella.Bench;

/// <summary>Writes a ViT with patches of 16 px and random weights, as timm publishes it.</summary>
/// <param name="Size">timm's name for its width.</param>
internal sealed record RandomVit(string Size, int Width)
{
    private const int Blocks = 12, Patch = 16, Tokens = 197;

    public void Write(string folder)
    {
        (string Name, ImmutableArray<int> Shape)[] tensors =
        [
            ("cls_token", [1, 1, Width]), ("pos_embed", [1, Tokens, Width]), .. Layer("patch_embed.proj", Width, 3, Patch, Patch),
            .. Enumerable.Range(0, Blocks).SelectMany(i => Block($"blocks.{i}.")), .. Layer("norm", Width),
        ];
        Directory.CreateDirectory(folder);
        File.WriteAllText(Path.Combine(folder, "config.json"), $$"""{"architecture": "vit_{{Size}}_patch16_224"}""");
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
        .. Layer(block + "norm2", Width), .. Layer(block + "mlp.fc1", 4 * Width, Width), .. Layer(block + "mlp.fc2", Width, 4 * Width),
    ];

    private static (string, ImmutableArray<int>)[] Layer(string name, params ImmutableArray<int> shape) =>
        [(name + ".weight", shape), (name + ".bias", [shape[0]])];
}
