namespace Lamella.Learning;

/// <summary>What a model makes of a patient's tiles.</summary>
/// <param name="Contributions">How much each tile adds to each raw output [tiles x outputs].</param>
/// <param name="Attention">The attention to each tile, over all tiles about 1; null if the head computes none.</param>
internal sealed record TileExplanation(float[] Contributions, float[]? Attention);
