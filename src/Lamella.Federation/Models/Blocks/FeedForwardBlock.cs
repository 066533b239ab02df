namespace Lamella.Federation;

/// <summary>
/// x + W2 gelu(W1 LayerNorm(x)). Parameters: norm.weight, norm.bias; up.weight [Hidden, k], up.bias; down.weight [k, Hidden], down.bias.
/// </summary>
/// <param name="Hidden">1 to 8192.</param>
/// <param name="Dropout">After each of the two layers.</param>
internal sealed record FeedForwardBlock(int Hidden, double Dropout = 0) : Block
{
    internal override bool NeedsMatrix => false;

    internal override string Describe() => $"feed-forward layer ({Hidden}{BlockSettings.DescribeDropout(Dropout)})";

    internal override string? Validate(Extent input, TaskSpec task) =>
        BlockSettings.CheckRange("hidden", Hidden, 1, 8192) ?? BlockSettings.CheckDropout(Dropout);

    internal override Extent GetOutput(Extent input, TaskSpec task) => input;

    internal override ImmutableArray<ParameterSpec> ListParameters(string name, Extent input, Extent output) =>
    [
        .. LayerParameters.OfNorm($"{name}.norm", input.Width),
        .. LayerParameters.OfLinear($"{name}.up", input.Width, Hidden),
        .. LayerParameters.OfLinear($"{name}.down", Hidden, input.Width),
    ];

    internal override long CountActivations(BlockPlan plan, long rows) => rows * ((2L * plan.In.Width) + (3L * Hidden));

    internal override BlockExposure GetExposure(BlockPlan plan) =>
        new(InnerUnits: Hidden, OutputUnits: plan.Out.Width) { Dropout = Dropout };
}
