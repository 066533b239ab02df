namespace Lamella.Federation;

/// <summary>
/// Residual pre-norm Nystrom attention, Xiong et al. 2021, as used by TransMIL (Shao et al. 2021): landmarks are segment means (adaptive
/// averages, so no row is padded), the pseudo-inverse is 6 iterations of the cubic scheme, values pass a depthwise residual convolution of
/// 33. With no more rows than landmarks the attention is exact. Parameters: norm.weight,
/// norm.bias; qkv.weight [3 k, k] (no bias); proj.weight [k, k], proj.bias; residual.weight [Heads, 1, 33, 1].
/// </summary>
/// <param name="Heads">Divides k.</param>
/// <param name="Landmarks">1 to 1024.</param>
internal sealed record NystromAttentionBlock(int Heads, int Landmarks) : Block
{
    /// <summary>Kernel size of the residual convolution of the values.</summary>
    private const int ResidualTaps = 33;

    internal override bool NeedsMatrix => true;

    internal override string Describe() => $"Nystr\u00F6m attention ({Heads} heads, {Landmarks} landmarks)";

    internal override string? Validate(Extent input, TaskSpec task) =>
        BlockSettings.CheckHeads(Heads, input) ?? BlockSettings.CheckRange("landmarks", Landmarks, 1, 1024);

    internal override Extent GetOutput(Extent input, TaskSpec task) => input;

    internal override ImmutableArray<ParameterSpec> ListParameters(string name, Extent input, Extent output) =>
    [
        .. LayerParameters.OfNorm($"{name}.norm", input.Width),
        LayerParameters.Uniform($"{name}.qkv.weight", [3 * input.Width, input.Width], fanIn: input.Width),
        .. LayerParameters.OfLinear($"{name}.proj", input.Width, input.Width),
        LayerParameters.Uniform($"{name}.residual.weight", [Heads, 1, ResidualTaps, 1], fanIn: ResidualTaps),
    ];

    internal override long CountActivations(BlockPlan plan, long rows)
    {
        var ofRow = (8L * plan.In.Width) + (4L * Heads * Landmarks);
        var ofPseudoInverse = 24L * Heads * Landmarks * Landmarks;
        return (rows * ofRow) + ofPseudoInverse;
    }

    internal override BlockExposure GetExposure(BlockPlan plan) =>
        new(InnerUnits: 3 * plan.In.Width, OutputUnits: plan.Out.Width);
}
