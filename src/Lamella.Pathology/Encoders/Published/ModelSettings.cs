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

    public float Epsilon { get; init; } = 1e-6f;

    public bool HasAttentionBias { get; init; } = true;

    public TokenPooling Pooling { get; init; }

    public TileFilter Resize { get; init; }

    /// <summary>Gets how pixels are scaled.</summary>
    public PixelScale Scale { get; init; } = PixelScale.Of(InputScaling.ImageNet);
}
