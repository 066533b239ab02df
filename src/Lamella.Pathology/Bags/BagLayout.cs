namespace Lamella.Pathology;

/// <summary>The program that wrote an HDF5 bag, recognised by its datasets and attributes.</summary>
internal enum BagLayout
{
    /// <summary>Lamella's own, with the contract and its hash.</summary>
    Lamella,

    /// <summary>CLAM: <c>features</c>, <c>coords</c> in level-0 pixels, no contract.</summary>
    Clam,

    /// <summary>TRIDENT: as CLAM, with tile size and magnification as attributes of <c>coords</c>.</summary>
    Trident,

    /// <summary>STAMP: <c>feats</c>, <c>coords</c> in micrometres from version 2 on.</summary>
    Stamp,
}
