namespace Lamella.Federation;

/// <summary>Why a tile is shown to readers, who do not know it.</summary>
internal enum TileKind
{
    /// <summary>It speaks most for a high result: a high probability, risk or number.</summary>
    For,

    /// <summary>It speaks most for a low one.</summary>
    Against,

    /// <summary>It was drawn at random.</summary>
    Random,
}
