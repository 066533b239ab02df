namespace Lamella.Federation;

/// <summary>What a block's updates can reveal. A unit on which a single patient acts copies her input into its update.</summary>
/// <param name="InnerUnits">The width of its widest layer that further steps of the block follow; 0 for none.</param>
/// <param name="OutputUnits">The width of the layer that gives its output; 0 for none.</param>
internal sealed record BlockExposure(int InnerUnits, int OutputUnits)
{
    public static BlockExposure WithoutUnits { get; } = new(InnerUnits: 0, OutputUnits: 0);

    /// <summary>Gets the names of its linear layers that receive the block's input unchanged.</summary>
    public ImmutableArray<string> DirectLayers { get; init; } = [];

    /// <summary>Gets whether its output is its input, apart from dropout.</summary>
    public bool PassesInput { get; init; }

    public double Dropout { get; init; }
}
