namespace Lamella.Federation;

/// <summary>
/// TransMIL's pyramid position encoding (PPEG): the tiles (not the class token), laid on the smallest square that holds them and filled up
/// by the first tiles, pass depthwise convolutions of 7, 5 and 3, summed with the input. Parameters: c7.weight [k, 1, 7, 7], c7.bias, c5,
/// c3 alike.
/// </summary>
internal sealed record PositionConvolutionBlock : Block
{
    internal override bool NeedsMatrix => true;

    internal override string Describe() => "position convolution";

    internal override string? Validate(Extent input, TaskSpec task) => null;

    internal override Extent GetOutput(Extent input, TaskSpec task) => input;

    internal override ImmutableArray<ParameterSpec> ListParameters(string name, Extent input, Extent output) =>
    [
        .. LayerParameters.OfDepthwise($"{name}.c7", input.Width, side: 7),
        .. LayerParameters.OfDepthwise($"{name}.c5", input.Width, side: 5),
        .. LayerParameters.OfDepthwise($"{name}.c3", input.Width, side: 3),
    ];

    internal override long CountActivations(BlockPlan plan, long rows) => rows * 6 * plan.In.Width;

    internal override BlockExposure GetExposure(BlockPlan plan) => new(InnerUnits: 0, OutputUnits: plan.Out.Width);
}
