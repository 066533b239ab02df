namespace Lamella.Pathology;

/// <summary>Which tokens of a vision transformer are the features.</summary>
internal enum TokenPooling
{
    Class,

    /// <summary>The mean of the patch tokens.</summary>
    Mean,

    ClassAndMean,
}

/// <summary>What tells a named vision transformer from the others.</summary>
/// <param name="IsGated">Whether its hidden layers use SwiGLU instead of GELU.</param>
internal sealed record VitShape(int Width, int Patch, int Registers, bool IsGated, bool HasLayerScale);

/// <summary>What the tensors of a model do not say about it.</summary>
internal sealed record ModelSettings
{
    /// <summary>Gets the number of attention heads; null for a ResNet.</summary>
    public int? Heads { get; init; }

    /// <summary>Gets the shape that the tensors must have; null: any.</summary>
    public VitShape? Vit { get; init; }

    /// <summary>Gets the least number of blocks.</summary>
    public int Blocks { get; init; }

    /// <summary>Gets the side of a vision transformer's input in pixels; null: that of its position embeddings.</summary>
    public int? Side { get; init; }

    /// <summary>Gets whether position embeddings are smoothed when they are resized to the <see cref="Side"/>.</summary>
    public bool SmoothsPositions { get; init; } = true;

    /// <summary>Gets the stages of a ResNet that are used.</summary>
    public int Stages { get; init; } = 4;

    /// <summary>Gets whether the configuration states <see cref="Scale"/>; if not, it is a guess.</summary>
    public bool IsScaleStated { get; init; } = true;

    public float Epsilon { get; init; } = 1e-6f;

    public bool HasAttentionBias { get; init; } = true;

    public TokenPooling Pooling { get; init; }

    public TileFilter Resize { get; init; }

    /// <summary>Gets how pixels are scaled.</summary>
    public PixelScale Scale { get; init; } = PixelScale.Of(InputScaling.ImageNet);
}
