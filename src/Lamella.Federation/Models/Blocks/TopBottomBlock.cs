namespace Lamella.Federation;

/// <summary>
/// Per column the <paramref name="Top"/> highest values in descending order, then the <paramref name="Bottom"/> lowest in descending order.
/// Matrix [n, c] to matrix [Top + Bottom, c]; follow it with <c>pool: flatten</c> (Chowder) or <c>pool: mean</c> (WELDON). A bag with fewer
/// tiles repeats the least extreme value of each list, so that its size does not bias the score. Durand et al. 2016, Courtiol et al. 2018.
/// </summary>
/// <param name="Top">1 to 1000.</param>
/// <param name="Bottom">0 to 1000.</param>
internal sealed record TopBottomBlock(int Top, int Bottom) : Block
{
    internal override bool NeedsMatrix => true;

    internal override string Describe() => $"the {Top} highest and {Bottom} lowest values";

    internal override string? Validate(Extent input, TaskSpec task) =>
        BlockSettings.CheckRange("top", Top, 1, 1000) ?? BlockSettings.CheckRange("bottom", Bottom, 0, 1000);

    internal override Extent GetOutput(Extent input, TaskSpec task) => new(Stage.Matrix, input.Width, Top + Bottom);

    internal override ImmutableArray<ParameterSpec> ListParameters(string name, Extent input, Extent output) => [];

    internal override long CountActivations(BlockPlan plan, long rows) => 0;

    internal override BlockExposure GetExposure(BlockPlan plan) => BlockExposure.WithoutUnits;
}
