namespace Lamella.Federation;

/// <summary>Inverted dropout while training; masks come from the run's own generator.</summary>
/// <param name="Rate">Share dropped, 0 to below 1.</param>
internal sealed record DropoutBlock(double Rate) : Block
{
    internal override bool NeedsMatrix => false;

    internal override string Describe() => $"dropout {Rate:0.###}";

    internal override string? Validate(Extent input, TaskSpec task) => BlockSettings.CheckDropout(Rate);

    internal override Extent GetOutput(Extent input, TaskSpec task) => input;

    internal override ImmutableArray<ParameterSpec> ListParameters(string name, Extent input, Extent output) => [];

    internal override long CountActivations(BlockPlan plan, long rows) => rows * 2 * plan.In.Width;

    internal override BlockExposure GetExposure(BlockPlan plan) =>
        BlockExposure.WithoutUnits with { Dropout = Rate, PassesInput = true };
}
