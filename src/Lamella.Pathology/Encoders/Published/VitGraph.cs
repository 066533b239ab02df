using System.Numerics.Tensors;

namespace Lamella.Pathology;

/// <summary>Builds a vision transformer. Its sizes come from the tensors; the settings say what these cannot show.</summary>
/// <remarks><see cref="StoredVit"/> reads the blocks back in this order.</remarks>
internal sealed class VitGraph
{
    private const int MaxSide = 4096;

    private readonly EncoderGraph encoder;
    private readonly PublishedTensors tensors;
    private readonly VitNames names;
    private readonly ModelSettings settings;
    private readonly int width, patch, registers, positions, grid, heads;

    /// <exception cref="LamellaException">The tensors do not fit each other or the settings.</exception>
    public VitGraph(EncoderGraph encoder, PublishedTensors tensors, VitNames names, ModelSettings settings)
    {
        (this.encoder, this.tensors, this.names, this.settings) = (encoder, tensors, names, settings);
        width = settings.Vit?.Width ?? tensors.SideOf(names.Class, 2);
        patch = settings.Vit?.Patch ?? tensors.SideOf(names.Patches + ".weight", 2);
        registers = settings.Vit?.Registers ?? (tensors.Has(names.Registers) ? tensors.SideOf(names.Registers, 1) : 0);
        positions = tensors.SideOf(names.Positions, 1);
        grid = (int)Math.Sqrt(positions);
        Blocks = Math.Max(tensors.Count(names.Blocks), settings.Blocks);
        heads = settings.Heads ?? 0;
        if (heads < 1 || width % heads != 0)
            throw tensors.Refused($"its {heads} attention heads do not divide the width of its tensor {names.Class}");
        if (positions - (grid * grid) is var extra && extra != 0 && extra != 1 && extra != 1 + registers)
            throw tensors.Refused($"the {positions} rows of its tensor {names.Positions} are no square of patches");
        if (Side % patch != 0 || Side is < 1 or > MaxSide)
            throw tensors.Refused($"its input of {Side} px is no multiple of its patches of {patch} px, or is above {MaxSide} px",
                $"Add it with --input-size {patch * Math.Max(1, Math.Min(Side, MaxSide) / patch)}.");
    }

    public int Blocks { get; }

    /// <summary>Gets the side of the input in pixels.</summary>
    public int Side => settings.Side ?? grid * patch;

    public int Dimension => settings.Pooling == TokenPooling.ClassAndMean ? 2 * width : width;

    public OnnxValue Apply(OnnxValue tiles)
    {
        var x = Embed(tiles);
        for (var i = 0; i < Blocks; i++)
            x = Block(x, $"{names.Blocks}{i}.", onlyClass: i == Blocks - 1 && settings.Pooling == TokenPooling.Class);

        // timm normalises a mean of patches after the pooling, unless it is told otherwise.
        const string Pooled = "fc_norm";
        if (!tensors.Has(Pooled + ".weight"))
            return Pool(Normalise(x, names.Norm)).Reshape(-1, Dimension);
        return Normalise(Pool(x), Pooled).Reshape(-1, Dimension);
    }

    private OnnxValue Pool(OnnxValue x)
    {
        OnnxValue Mean() => Tokens(x, 1 + registers, long.MaxValue).Apply("ReduceMean", encoder.Numbers(1));
        return settings.Pooling switch
        {
            TokenPooling.Class => x,
            TokenPooling.Mean => Mean(),
            _ => encoder.Graph.Apply("Concat", [Tokens(x, 0, 1), Mean()], ("axis", 2L)),
        };
    }

    /// <summary>Gets the tokens [n, class, registers and patches, width], with their positions.</summary>
    private OnnxValue Embed(OnnxValue tiles)
    {
        var (graph, count) = (encoder.Graph, Side / patch * (Side / patch));
        float[] first =
            [.. tensors.Take(names.Class, 1, 1, width), .. registers == 0 ? [] : tensors.Take(names.Registers, 1, registers, width)];
        var places = tensors.Take(names.Positions, 1, positions, width);
        var extra = (positions - (grid * grid)) * width;
        TensorPrimitives.Add(first.AsSpan(0, extra), places.AsSpan(0, extra), first);
        var kernel = encoder.Add(tensors.Take(names.Patches + ".weight", width, 3, patch, patch), width, 3, patch, patch);
        var planes = graph.Apply("Conv", [tiles, kernel, encoder.Add(Bias(names.Patches, width), width)],
            ("strides", new long[] { patch, patch }));
        var patches = graph.Apply("Transpose", [planes.Reshape(0, width, count)], ("perm", new long[] { 0, 2, 1 }))
            + encoder.Add(PositionTable.Resize(places[extra..], grid, Side / patch, settings.SmoothsPositions), count, width);
        var shape = tiles.CountRows().Above(encoder.Numbers(1 + registers, width));
        return graph.Apply("Concat", [encoder.Add(first, 1, 1 + registers, width).Apply("Expand", shape), patches], ("axis", 1L));
    }

    /// <param name="onlyClass">Whether nothing reads the other tokens afterwards, so that they need not be computed.</param>
    private OnnxValue Block(OnnxValue x, string block, bool onlyClass)
    {
        var normal = Normalise(x, block + names.Norms[0]);
        var layers = names.Attention.SelectMany(layer => Parts(block + layer, width, width, 3 / names.Attention.Length)).ToList();
        OnnxValue Project(OnnxValue tokens, int part) => encoder.Linear(tokens, layers[part].Weight.Span, layers[part].Bias);
        var seen = encoder.Graph.Apply("Attention",
            [Project(onlyClass ? Tokens(normal, 0, 1) : normal, 0), Project(normal, 1), Project(normal, 2)],
            ("q_num_heads", (long)heads), ("kv_num_heads", (long)heads));
        var projection = TakeScaled(block + names.Projection, width, block + names.Scales[0]);
        x = (onlyClass ? Tokens(x, 0, 1) : x) + encoder.Linear(seen, projection.Weight, projection.Bias);

        // With SwiGLU, the first half of the hidden layer gates the second.
        var hidden = tensors.SideOf(block + names.Output + ".weight", 1);
        var isGated = settings.Vit?.IsGated ?? tensors.SideOf(block + names.Hidden + ".weight", 0) == 2 * hidden;
        normal = Normalise(x, block + names.Norms[1]);
        var halves = Parts(block + names.Hidden, hidden, width, isGated ? 2 : 1)
            .ConvertAll(half => encoder.Linear(normal, half.Weight.Span, half.Bias));
        var active = isGated ? halves[0] * halves[0].Apply("Sigmoid") * halves[1] : halves[0].Apply("Gelu");
        var output = TakeScaled(block + names.Output, hidden, block + names.Scales[1]);
        return x + encoder.Linear(active, output.Weight, output.Bias);
    }

    /// <summary>Reads a layer as several of the same size.</summary>
    private List<(Memory<float> Weight, float[] Bias)> Parts(string layer, int outputs, int inputs, int count)
    {
        var (weight, bias) = (tensors.Take(layer + ".weight", count * outputs, inputs), Bias(layer, count * outputs));
        return [.. bias.Chunk(outputs).Select((part, i) => (weight.AsMemory(i * outputs * inputs, outputs * inputs), part))];
    }

    /// <summary>Reads a layer, whose weights take in the LayerScale that follows it.</summary>
    private (float[] Weight, float[] Bias) TakeScaled(string layer, int inputs, string scale)
    {
        var (weight, bias) = (tensors.Take(layer + ".weight", width, inputs), tensors.Take(layer + ".bias", width));
        var hasScale = settings.Vit?.HasLayerScale ?? names.Scales.Any(name => tensors.Has($"{names.Blocks}0.{name}"));
        foreach (var (i, factor) in (hasScale ? tensors.Take(scale, width) : []).Index())
        {
            TensorPrimitives.Multiply(weight.AsSpan(i * inputs, inputs), factor, weight.AsSpan(i * inputs, inputs));
            bias[i] *= factor;
        }

        return (weight, bias);
    }

    /// <summary>Reads a bias. Only those of the attention can be switched off.</summary>
    private float[] Bias(string layer, int count) =>
        !settings.HasAttentionBias && names.Attention.Any(name => layer.EndsWith(name, StringComparison.Ordinal))
            ? new float[count] : tensors.Take(layer + ".bias", count);

    private OnnxValue Normalise(OnnxValue x, string layer) => encoder.Graph.Apply("LayerNormalization",
        [x, encoder.Add(tensors.Take(layer + ".weight", width), width), encoder.Add(tensors.Take(layer + ".bias", width), width)],
        ("epsilon", settings.Epsilon));

    private OnnxValue Tokens(OnnxValue x, long from, long to) =>
        x.Apply("Slice", encoder.Numbers(from), encoder.Numbers(to), encoder.Numbers(1));
}
