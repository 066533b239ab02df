namespace Lamella.Federation;

/// <summary>Returns the first row as the vector.</summary>
internal sealed record TakeClassTokenBlock : Block
{
    internal override bool NeedsMatrix => true;

    internal override string Describe() => "output of the class token";

    internal override string? Validate(Extent input, TaskSpec task) =>
        input.HasToken ? null : "there is no class token: put classToken before it.";

    internal override Extent GetOutput(Extent input, TaskSpec task) => new(Stage.Vector, input.Width);

    internal override ImmutableArray<ParameterSpec> ListParameters(string name, Extent input, Extent output) => [];

    internal override long CountActivations(BlockPlan plan, long rows) => 0;

    internal override BlockExposure GetExposure(BlockPlan plan) => BlockExposure.WithoutUnits;
}
