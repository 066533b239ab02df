namespace Lamella.Federation;

/// <summary>
/// x + Proj(MultiHead(LayerNorm(x))), pre-norm, Vaswani et al. 2017. Matrix to matrix. Parameters: norm.weight, norm.bias [k]; qkv.weight
/// [3 k, k], qkv.bias; proj.weight [k, k], proj.bias.
/// </summary>
/// <param name="Heads">Divides k.</param>
/// <param name="Dropout">On the output of the projection.</param>
internal sealed record SelfAttentionBlock(int Heads, double Dropout = 0) : Block
{
    internal override bool NeedsMatrix => true;

    internal override string Describe() => $"self-attention ({Heads} heads{BlockSettings.DescribeDropout(Dropout)})";

    internal override string? Validate(Extent input, TaskSpec task) =>
        BlockSettings.CheckHeads(Heads, input) ?? BlockSettings.CheckDropout(Dropout);

    internal override Extent GetOutput(Extent input, TaskSpec task) => input;

    internal override ImmutableArray<ParameterSpec> ListParameters(string name, Extent input, Extent output) =>
    [
        .. LayerParameters.OfNorm($"{name}.norm", input.Width),
        .. LayerParameters.OfLinear($"{name}.qkv", input.Width, 3 * input.Width),
        .. LayerParameters.OfLinear($"{name}.proj", input.Width, input.Width),
    ];

    internal override long CountActivations(BlockPlan plan, long rows) => rows * 7 * plan.In.Width;

    internal override BlockExposure GetExposure(BlockPlan plan) =>
        new(InnerUnits: 3 * plan.In.Width, OutputUnits: plan.Out.Width) { Dropout = Dropout };
}
