namespace Lamella.Federation;

/// <summary>A block with its place in a validated chain.</summary>
/// <param name="Block">The block; the final linear layer is one too.</param>
/// <param name="Name">Prefix of its parameters' names.</param>
/// <param name="In">Its input, including appended covariates.</param>
/// <param name="Out">Its output.</param>
/// <param name="TakesCovariates">Early fusion: whether the covariates are appended to its input vector.</param>
internal sealed record BlockPlan(Block Block, string Name, Extent In, Extent Out, bool TakesCovariates,
    ImmutableArray<ParameterSpec> Parameters)
{
    internal BlockExposure Exposure => Block.GetExposure(this);
}
