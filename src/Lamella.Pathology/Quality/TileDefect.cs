namespace Lamella.Pathology;

/// <summary>What can be wrong with a tile.</summary>
internal enum TileDefect
{
    /// <summary>Out of focus, or without any structure.</summary>
    Blur,

    /// <summary>Under ink.</summary>
    Ink,

    /// <summary>Folded tissue, which is too thick to see through.</summary>
    Fold,
}
