namespace Lamella.Federation;

/// <summary>
/// Attention pooling, Ilse et al. 2018: a = softmax over tiles of w(tanh(V x) * sigmoid(U x)), or w tanh(V x) when not gated; output sum of
/// a_i x_i. Matrix to vector. Parameters: v.weight [Hidden, k], v.bias, u.weight, u.bias (gated), w.weight [1, Hidden], w.bias.
/// </summary>
/// <param name="Hidden">Width of the attention, 1 to 4096.</param>
/// <param name="Gated">Whether there is a sigmoid gate.</param>
internal sealed record GatedAttentionBlock(int Hidden, bool Gated = true) : Block
{
    internal override bool NeedsMatrix => true;

    internal override string Describe() => $"{(Gated ? "gated " : "")}attention pooling ({Hidden})";

    internal override string? Validate(Extent input, TaskSpec task) => BlockSettings.CheckRange("hidden", Hidden, 1, 4096);

    internal override Extent GetOutput(Extent input, TaskSpec task) => new(Stage.Vector, input.Width);

    internal override ImmutableArray<ParameterSpec> ListParameters(string name, Extent input, Extent output) =>
    [
        .. ListBranches(name).SelectMany(branch => LayerParameters.OfLinear(branch, input.Width, Hidden)),
        .. LayerParameters.OfLinear($"{name}.w", Hidden, 1),
    ];

    internal override long CountActivations(BlockPlan plan, long rows) => rows * ((4L * Hidden) + 2);

    internal override BlockExposure GetExposure(BlockPlan plan) =>
        new(InnerUnits: Hidden, OutputUnits: 0) { DirectLayers = ListBranches(plan.Name) };

    private ImmutableArray<string> ListBranches(string name) => Gated ? [$"{name}.v", $"{name}.u"] : [$"{name}.v"];
}
