namespace Lamella.Pathology;

/// <summary>The corner from which a region file counts its pixels.</summary>
internal enum RegionOrigin
{
    /// <summary>That of the whole slide, as ASAP and TRIDENT do.</summary>
    Slide,

    /// <summary>That of the scanned area, as QuPath does.</summary>
    ScannedArea,

    /// <summary>Either: ImageScope crops slides that have an offset, and may turn them.</summary>
    Unknown,
}
