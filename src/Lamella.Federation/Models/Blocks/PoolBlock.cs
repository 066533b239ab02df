namespace Lamella.Federation;

/// <summary>How rows become a vector.</summary>
internal enum PoolKind
{
    /// <summary>Mean over rows.</summary>
    Mean,

    /// <summary>Maximum over rows.</summary>
    Max,

    /// <summary>Rows concatenated column by column ([r, c] to c*r); only after <see cref="TopBottomBlock"/>, where r is fixed.</summary>
    Flatten,
}

/// <summary>Pools a matrix into a vector.</summary>
internal sealed record PoolBlock(PoolKind Function) : Block
{
    internal override bool NeedsMatrix => true;

    internal override string Describe() =>
        Function == PoolKind.Flatten ? "joined in one row" : $"{Function} over rows".ToLowerInvariant();

    internal override string? Validate(Extent input, TaskSpec task)
    {
        if (Function == PoolKind.Flatten && input.Rows == 0)
            return "flatten needs a fixed number of rows: put it after topBottom.";
        return Enum.IsDefined(Function) ? null : "is not a known pooling.";
    }

    internal override Extent GetOutput(Extent input, TaskSpec task) =>
        new(Stage.Vector, Function == PoolKind.Flatten ? checked(input.Width * input.Rows) : input.Width);

    internal override ImmutableArray<ParameterSpec> ListParameters(string name, Extent input, Extent output) => [];

    internal override long CountActivations(BlockPlan plan, long rows) => 0;

    internal override BlockExposure GetExposure(BlockPlan plan) => BlockExposure.WithoutUnits;
}
