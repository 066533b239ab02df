namespace Lamella.Federation;

/// <summary>
/// The named heads, each a chain of blocks:
/// <list type="bullet">
/// <item><c>linear</c>, <c>logistic</c>, <c>cox</c>: one linear layer on covariates or slide embeddings; the task makes the
/// difference.</item>
/// <item><c>mlp</c>: hidden layers 128 and 64 with ReLU.</item>
/// <item><c>meanpool</c>: mean of the tiles, one linear layer.</item>
/// <item><c>weldon</c>: linear tile score, mean of the 10 highest and 10 lowest (Durand et al. 2016).</item>
/// <item><c>chowder</c>: tile score from 128 sigmoid units, 10 highest and 10 lowest, sigmoid layers 128 and 64 (Courtiol et al.
/// 2018).</item>
/// <item><c>deepmil</c>: linear embedding 128, gated attention 128, ReLU layers 128 and 64 (Ilse et al. 2018).</item>
/// <item><c>attention</c>: embedding of 32 ReLU units, gated attention 32, one linear layer; small enough for a few hundred
/// patients.</item>
/// <item><c>linear-attention</c>: tiles of length 1, a linear attention, one linear layer; the network that <c>privacy</c> trains.</item>
/// <item><c>transmil</c>: embedding 512, two Nystrom attention layers of 8 heads and 256 landmarks with position convolutions between (Shao
/// et al. 2021).</item>
/// <item><c>transformer</c>: embedding 512, class token, two layers of 8 heads, feed-forward 512 (sizes of Wagner et al. 2023, Cancer Cell
/// 41:1650).</item>
/// </list>
/// </summary>
public static class HeadPresets
{
    internal const string LinearAttention = "linear-attention";

    private static readonly ImmutableArray<int> DefaultHidden = [128, 64];

    private static readonly Dictionary<string, (Func<HeadOptions, ModelSpec> Create, string[] Options)> Presets =
        new(StringComparer.Ordinal)
        {
            ["linear"] = (_ => Chain("linear", []), []),
            ["logistic"] = (_ => Chain("logistic", []), []),
            ["cox"] = (_ => Chain("cox", []), []),
            ["mlp"] = (o => Chain("mlp", Hidden("hidden", o, ActivationKind.Relu)),
                [nameof(HeadOptions.Hidden), nameof(HeadOptions.Dropout)]),
            ["meanpool"] = (_ => Chain("meanpool", [new PoolBlock(PoolKind.Mean) { Name = "mean" }]), []),
            ["weldon"] = (Weldon, [nameof(HeadOptions.Top), nameof(HeadOptions.Bottom)]),
            ["chowder"] = (Chowder, [nameof(HeadOptions.Width), nameof(HeadOptions.Hidden), nameof(HeadOptions.Top),
                nameof(HeadOptions.Bottom), nameof(HeadOptions.Dropout)]),
            ["deepmil"] = (DeepMil, [nameof(HeadOptions.Width), nameof(HeadOptions.Hidden), nameof(HeadOptions.Attention),
                nameof(HeadOptions.Gated), nameof(HeadOptions.Dropout)]),
            ["attention"] = (Attention,
                [nameof(HeadOptions.Width), nameof(HeadOptions.Attention), nameof(HeadOptions.Dropout), nameof(HeadOptions.Leaky)]),
            [LinearAttention] = (_ => Chain(LinearAttention, [new LinearAttentionBlock { Name = "attention" }]), []),
            ["transmil"] = (TransMil,
                [nameof(HeadOptions.Width), nameof(HeadOptions.Layers), nameof(HeadOptions.Heads), nameof(HeadOptions.Landmarks)]),
            ["transformer"] = (Transformer, [nameof(HeadOptions.Width), nameof(HeadOptions.Layers), nameof(HeadOptions.Heads),
                nameof(HeadOptions.FeedForward), nameof(HeadOptions.Dropout)]),
        };

    public static ImmutableArray<string> Names { get; } = [.. Presets.Keys];

    /// <summary>Gets the names of a preset's options; empty for an unknown preset.</summary>
    public static ImmutableArray<string> OptionsOf(string name) => Presets.TryGetValue(name, out var preset) ? [.. preset.Options] : [];

    /// <param name="options">Options; null: the defaults.</param>
    /// <exception cref="LamellaException"><see cref="ErrorCodes.ProtocolInvalid"/>: unknown name or option.</exception>
    public static ModelSpec Create(string name, HeadOptions? options = null)
    {
        if (!Presets.TryGetValue(name, out var preset))
            throw new LamellaException(ErrorCodes.ProtocolInvalid, $"Unknown head '{name}'.",
                $"Choose one of {string.Join(", ", Names)}, or compose one from blocks.");
        options ??= new HeadOptions();
        var foreign = Given(options).Except(preset.Options).ToList();
        if (foreign.Count > 0)
        {
            var known = preset.Options.Length == 0 ? "it has no options" : "it has " + string.Join(", ", preset.Options);
            throw new LamellaException(ErrorCodes.ProtocolInvalid, $"Head '{name}' has no option {string.Join(", ", foreign)}.",
                $"Remove it; {known}.");
        }

        return preset.Create(options);
    }

    private static IEnumerable<string> Given(HeadOptions o)
    {
        (string Name, object? Value)[] all =
        [
            (nameof(o.Width), o.Width), (nameof(o.Hidden), o.Hidden), (nameof(o.Attention), o.Attention), (nameof(o.Gated), o.Gated),
            (nameof(o.Top), o.Top), (nameof(o.Bottom), o.Bottom), (nameof(o.Layers), o.Layers), (nameof(o.Heads), o.Heads),
            (nameof(o.FeedForward), o.FeedForward), (nameof(o.Landmarks), o.Landmarks), (nameof(o.Dropout), o.Dropout),
            (nameof(o.Leaky), o.Leaky),
        ];
        return all.Where(x => x.Value is not null).Select(x => x.Name);
    }

    private static ModelSpec Weldon(HeadOptions o) => Chain("weldon",
        [new LinearBlock(0) { Name = "tile" }, new TopBottomBlock(o.Top ?? 10, o.Bottom ?? 10) { Name = "select" },
            new PoolBlock(PoolKind.Mean) { Name = "mean" }]) with
    { EndsInBlocks = true };

    private static ModelSpec Chowder(HeadOptions o) => Chain("chowder",
    [
        new LinearBlock(o.Width ?? 128) { Name = "tile1" },
        new ActivationBlock(ActivationKind.Sigmoid) { Name = "tile1-sigmoid" },
        new LinearBlock(0) { Name = "tile2" },
        new TopBottomBlock(o.Top ?? 10, o.Bottom ?? 10) { Name = "select" },
        new PoolBlock(PoolKind.Flatten) { Name = "flatten" },
        .. Hidden("slide", o, ActivationKind.Sigmoid),
    ]);

    private static ModelSpec DeepMil(HeadOptions o) => Chain("deepmil",
    [
        new LinearBlock(o.Width ?? 128) { Name = "embed" },
        new GatedAttentionBlock(o.Attention ?? 128, o.Gated ?? true) { Name = "attention" },
        .. Hidden("classifier", o, ActivationKind.Relu),
    ]);

    private static ModelSpec Attention(HeadOptions o) => Chain("attention",
    [
        new LinearBlock(o.Width ?? 32) { Name = "embed" },
        new ActivationBlock(o.Leaky is true ? ActivationKind.LeakyRelu : ActivationKind.Relu) { Name = "embed-relu" },
        new GatedAttentionBlock(o.Attention ?? 32) { Name = "attention" },
        .. o.Dropout > 0 ? [new DropoutBlock(o.Dropout.Value) { Name = "dropout" }] : Array.Empty<Block>(),
    ]);

    private static ModelSpec TransMil(HeadOptions o)
    {
        int heads = o.Heads ?? 8, landmarks = o.Landmarks ?? 256;
        return ClassToken("transmil", o, i =>
        {
            var attention = new NystromAttentionBlock(heads, landmarks) { Name = $"attention{i}" };
            return i == 1 ? [attention, new PositionConvolutionBlock { Name = "position" }] : [attention];
        });
    }

    private static ModelSpec Transformer(HeadOptions o)
    {
        int heads = o.Heads ?? 8, feedForward = o.FeedForward ?? 512;
        return ClassToken("transformer", o, i =>
        [
            new SelfAttentionBlock(heads, o.Dropout ?? 0) { Name = $"attention{i}" },
            new FeedForwardBlock(feedForward, o.Dropout ?? 0) { Name = $"forward{i}" },
        ]);
    }

    /// <summary>Tiles are embedded, and a class token collects from them through the layers.</summary>
    private static ModelSpec ClassToken(string head, HeadOptions o, Func<int, Block[]> layer) => Chain(head,
    [
        new LinearBlock(o.Width ?? 512) { Name = "embed" },
        new ActivationBlock(ActivationKind.Relu) { Name = "embed-relu" },
        new ClassTokenBlock { Name = "class" },
        .. Enumerable.Range(1, o.Layers ?? 2).SelectMany(layer),
        new TakeClassTokenBlock { Name = "take" },
        new LayerNormBlock { Name = "norm" },
    ]);

    private static IEnumerable<Block> Hidden(string name, HeadOptions o, ActivationKind activation)
    {
        var widths = o.Hidden ?? DefaultHidden;
        for (var i = 0; i < widths.Length; i++)
        {
            yield return new LinearBlock(widths[i]) { Name = $"{name}{i + 1}" };
            yield return new ActivationBlock(activation) { Name = $"{name}{i + 1}-activation" };
            if (o.Dropout > 0)
                yield return new DropoutBlock(o.Dropout.Value) { Name = $"{name}{i + 1}-dropout" };
        }
    }

    private static ModelSpec Chain(string head, IEnumerable<Block> blocks) => new() { Head = head, Blocks = [.. blocks] };
}
