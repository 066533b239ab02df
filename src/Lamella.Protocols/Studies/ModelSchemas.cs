using static Lamella.Protocols.SharedSchemas;

namespace Lamella.Protocols;

/// <summary>Keys of the <c>model</c> section.</summary>
internal static class ModelSchemas
{
    private static readonly SchemaNode Heads = Count(64);
    private static readonly SchemaNode Width = Count(8192);

    /// <summary>A block of a composed head.</summary>
    public static readonly BlockSchema Block = new(
        ("linear", "Linear layer with bias.", "out", [new("out", CountOrZero(8192), "Outputs; 0: one per output of the task.", true)]),
        ("activation", "Elementwise function.", "function", [new("function", ChoiceSchema.Of<ActivationKind>(), "The function.", true)]),
        ("dropout", "Dropout while training.", "rate", [new("rate", Decay, "Share dropped.", true)]),
        ("layerNorm", "Layer normalisation.", null, []),
        ("gatedAttention", "Attention pooling, Ilse et al. 2018: tiles become a vector.", "hidden",
        [
            new("hidden", Count(4096), "Width of the attention.", true),
            new("gated", Flag, "With the sigmoid gate (default true)."),
        ]),
        ("linearAttention", "Gives each tile the length 1, and pools the tiles by a linear attention.", null, []),
        ("topBottom", "The highest and lowest values of each column.", null,
        [
            new("top", Count(1000), "The number of highest values.", true),
            new("bottom", CountOrZero(1000), "The number of lowest values.", true),
        ]),
        ("pool", "Pools the rows into one vector.", "function",
            [new("function", ChoiceSchema.Of<PoolKind>(), "mean, max, or flatten (after topBottom).", true)]),
        ("selfAttention", "Multi-head self-attention, Vaswani et al. 2017.", "heads",
        [
            new("heads", Heads, "The number of attention heads, which must divide the width.", true),
            new("dropout", Decay, "The dropout rate on the block's output."),
        ]),
        ("feedForward", "Two layers with GELU and a residual.", "hidden",
        [
            new("hidden", Width, "Width between the two layers.", true),
            new("dropout", Decay, "The dropout rate after each layer."),
        ]),
        ("classToken", "A learned row before the tiles.", null, []),
        ("takeClassToken", "Takes the class token as the vector.", null, []),
        ("nystromAttention", "Nystrom attention, Xiong et al. 2021.", null,
        [
            new("heads", Heads, "The number of attention heads, which must divide the width.", true),
            new("landmarks", Count(1024), "The number of landmarks that approximate the attention.", true),
        ]),
        ("positionConvolution", "Position encoding of TransMIL, Shao et al. 2021.", null, []));

    /// <summary>Options of the presets, in the spelling of files; which preset has which is <see cref="HeadPresets.OptionsOf"/>.</summary>
    public static readonly Field[] Options =
    [
        new("width", Width, "Width of the tile embedding (attention 32; chowder, deepmil 128; transmil, transformer 512)."),
        new("hidden", new ListSchema(Width, 0, 16), "Hidden layers before the output (mlp, chowder, deepmil: [128, 64])."),
        new("attention", Count(4096), "Width of the attention (attention 32, deepmil 128)."),
        new("gated", Flag, "Whether the attention is gated (deepmil true)."),
        new("leaky", Flag, "Whether the tile embedding has a leaky ReLU (attention false)."),
        new("top", Count(1000), "Highest tile scores taken (weldon, chowder 10)."),
        new("bottom", CountOrZero(1000), "Lowest tile scores taken (weldon, chowder 10)."),
        new("layers", Count(24), "Attention layers (transmil, transformer 2)."),
        new("heads", Heads, "Attention heads (transmil, transformer 8)."),
        new("feedForward", Width, "Width of the feed-forward layers (transformer 512)."),
        new("landmarks", Count(1024), "Landmarks of the attention (transmil 256)."),
        new("dropout", Decay, "Dropout (attention: after pooling; "
            + "mlp, chowder, deepmil: after each hidden layer; transformer: in each layer; default 0)."),
    ];

    /// <summary>The section.</summary>
    public static readonly GroupSchema Model = new(
    [
        new("head", new ChoiceSchema([.. HeadPresets.Names]), "A named head; give either head or blocks."),
        new("blocks", new ListSchema(Block, 0, 200), "A chain of blocks; give either head or blocks."),
        new("endsInBlocks", Flag, "With blocks: the chain itself ends with the task's outputs; no linear layer is added."),
        new("maxParameters", Count(int.MaxValue), "The maximum number of parameters. Default: 50,000,000."),
        new("maxBagMegabytes", Count(1_000_000), "The maximum memory for training on the largest bag. Default: 4096."),
        new("members", Count(MaskRequirements.MaxFits - 1),
            "In the test of a finished model: the number of heads whose outputs it averages."),
        new("averageWith", Id, "The study's regression on pooled tiles with whose raw output this network's is averaged."),
        new("clinicalSteps", Count(10_000_000), "In so many first steps, only the last bias and late fusion's clinical weights learn."),
        new("clinicalPenalty", Rate, "Late fusion: a penalty that shrinks small clinical weights, and spares large ones."),
        new("clinicalSpeed", Rate,
            "Late fusion: the clinical weights start at 0, and they and the last bias learn this many times faster."),
        new("outcomeScale", new GroupSchema(
            new("typical", new NumberSchema(-1e12, 1e12), "Typical value of the outcome.", true),
            new("spread", new NumberSchema(0, 1e12, isMinExclusive: true), "The standard deviation of the outcome.", true)),
            "Regression: the scale in which a network learns the outcome. Default: its own unit."),
        .. Options,
    ]);

    /// <summary>Lists the options of a preset in the spelling of files.</summary>
    public static List<string> OptionsOf(string head) => [.. HeadPresets.OptionsOf(head).Select(JsonNamingPolicy.CamelCase.ConvertName)];
}
