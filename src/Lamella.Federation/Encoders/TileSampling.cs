namespace Lamella.Federation;

/// <summary>How tiles are chosen from a slide that has more than a contract allows.</summary>
internal enum TileSampling
{
    /// <summary>Every set of tiles is equally likely, so some lie close together and leave gaps elsewhere.</summary>
    Random,

    /// <summary>The tissue is divided into compact parts of equal area, and each gives one tile.</summary>
    Spread,

    /// <summary>Tiles are spread among the 1,000 that <see cref="Spread"/> chooses, so that a later extraction can use them.</summary>
    FirstLook,
}
