namespace Lamella.Federation;

/// <summary>
/// Options of a preset; null: the preset's default. Presets reject options that they do not have. Defaults: <see cref="HeadPresets"/>.
/// </summary>
public sealed record HeadOptions
{
    /// <summary>Gets the width of the tile embedding: chowder 128, deepmil 128, transmil and transformer 512.</summary>
    public int? Width { get; init; }

    /// <summary>Gets the hidden layers before the output: mlp, chowder and deepmil 128, 64.</summary>
    public ImmutableArray<int>? Hidden { get; init; }

    /// <summary>Gets the width of the attention: deepmil 128.</summary>
    public int? Attention { get; init; }

    /// <summary>Gets whether the attention is gated: deepmil true.</summary>
    public bool? Gated { get; init; }

    /// <summary>Gets whether the tile embedding has a leaky ReLU: attention false.</summary>
    public bool? Leaky { get; init; }

    /// <summary>Gets the number of highest tile scores: weldon and chowder 10.</summary>
    public int? Top { get; init; }

    /// <summary>Gets the number of lowest tile scores: weldon and chowder 10.</summary>
    public int? Bottom { get; init; }

    /// <summary>Gets the attention layers: transmil and transformer 2.</summary>
    public int? Layers { get; init; }

    /// <summary>Gets the attention heads: transmil and transformer 8.</summary>
    public int? Heads { get; init; }

    /// <summary>Gets the width of the feed-forward layers: transformer 512.</summary>
    public int? FeedForward { get; init; }

    /// <summary>Gets the landmarks of the attention: transmil 256.</summary>
    public int? Landmarks { get; init; }

    /// <summary>Gets the dropout of hidden (mlp, chowder, deepmil) or attention and feed-forward layers (transformer); default 0.</summary>
    public double? Dropout { get; init; }
}
