namespace Lamella.Pathology;

/// <summary>A tile that was read for a bag, with its quality.</summary>
/// <param name="X">Left edge in level-0 pixels.</param>
/// <param name="Y">Upper edge in level-0 pixels.</param>
/// <param name="IsInBag">False if the contract leaves the tile out.</param>
internal readonly record struct ScoredTile(int X, int Y, TileScore Score, bool IsInBag);
