namespace Lamella.Evidence;

/// <summary>What readers do not know of a tile.</summary>
/// <param name="Patient">Number of its patient in this reading.</param>
internal sealed record KeyedTile(int Patient, TileKind Kind);
