namespace Lamella.Federation;

/// <summary>The slide from which another program has made a bag, whose tiles were found to lie on its tissue.</summary>
/// <param name="File">The slide's full path.</param>
/// <param name="MicronsPerPixel">The resolution of level 0; null if unknown.</param>
/// <param name="TileSide">The side of a tile in level-0 pixels.</param>
/// <param name="Stamp">Changes with either file, so that an unchanged pair is not examined again.</param>
internal sealed record PlacedSlide(string File, double? MicronsPerPixel, double TileSide, string Stamp);
