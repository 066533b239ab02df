namespace Lamella.Federation;

/// <summary>
/// Adds a learned row before the tiles. Matrix [n, k] to [n + 1, k]. Parameter: token [1, k], normal with standard deviation .02.
/// </summary>
internal sealed record ClassTokenBlock : Block
{
    /// <summary>Standard deviation of the initial class token, as is usual for transformers.</summary>
    private const double TokenDeviation = 0.02;

    internal override bool NeedsMatrix => true;

    internal override string Describe() => "class token";

    internal override string? Validate(Extent input, TaskSpec task) => input.HasToken ? "there is already a class token." : null;

    internal override Extent GetOutput(Extent input, TaskSpec task) =>
        input with { HasToken = true, Rows = input.Rows == 0 ? 0 : input.Rows + 1 };

    internal override ImmutableArray<ParameterSpec> ListParameters(string name, Extent input, Extent output) =>
        [new ParameterSpec($"{name}.token", [1, input.Width], InitLaw.Normal, TokenDeviation)];

    internal override long CountActivations(BlockPlan plan, long rows) => rows * plan.In.Width;

    internal override BlockExposure GetExposure(BlockPlan plan) => BlockExposure.WithoutUnits;
}
