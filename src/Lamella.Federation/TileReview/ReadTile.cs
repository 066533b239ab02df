namespace Lamella.Federation;

/// <summary>A tile after reading.</summary>
/// <param name="Patient">Number of its patient.</param>
/// <param name="Category">Place of its category in the study's list.</param>
internal readonly record struct ReadTile(int Patient, TileKind Kind, int Category);
