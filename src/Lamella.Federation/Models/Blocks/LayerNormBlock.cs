namespace Lamella.Federation;

/// <summary>Layer normalisation over the last dimension, eps 1e-5. Parameters: weight [k] ones, bias [k] zeros.</summary>
internal sealed record LayerNormBlock : Block
{
    internal override bool NeedsMatrix => false;

    internal override string Describe() => "layer normalisation";

    internal override string? Validate(Extent input, TaskSpec task) => null;

    internal override Extent GetOutput(Extent input, TaskSpec task) => input;

    internal override ImmutableArray<ParameterSpec> ListParameters(string name, Extent input, Extent output) =>
        LayerParameters.OfNorm(name, input.Width);

    internal override long CountActivations(BlockPlan plan, long rows) => rows * plan.In.Width;

    internal override BlockExposure GetExposure(BlockPlan plan) => BlockExposure.WithoutUnits;
}
