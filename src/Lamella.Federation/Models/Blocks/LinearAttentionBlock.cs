namespace Lamella.Federation;

/// <summary>
/// Gives each tile the length 1, and pools the tiles by the softmax of a linear logit. Matrix to vector. Parameter: weight [1, k], zeros.
/// </summary>
internal sealed record LinearAttentionBlock : Block
{
    /// <summary>A shorter tile is divided by this, so that zeros stay zeros.</summary>
    public const float MinLength = 1e-12f;

    internal override bool NeedsMatrix => true;

    internal override string Describe() => "tiles scaled to length 1, linear attention pooling";

    internal override string? Validate(Extent input, TaskSpec task) => null;

    internal override Extent GetOutput(Extent input, TaskSpec task) => new(Stage.Vector, input.Width);

    internal override ImmutableArray<ParameterSpec> ListParameters(string name, Extent input, Extent output) =>
        [new($"{name}.weight", [1, input.Width], InitLaw.Zeros, 0)];

    internal override long CountActivations(BlockPlan plan, long rows) => rows * (plan.In.Width + 2L);

    internal override BlockExposure GetExposure(BlockPlan plan) => BlockExposure.WithoutUnits;
}
