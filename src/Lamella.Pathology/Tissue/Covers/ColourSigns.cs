namespace Lamella.Pathology;

/// <summary>The ways in which a colour differs from stained tissue. A faint sign counts only beside a clear one.</summary>
[Flags]
internal enum ColourSigns : byte
{
    None = 0,

    /// <summary>No part of the light passes well.</summary>
    Dark = 1,

    /// <summary>More red is absorbed than by haematoxylin.</summary>
    Cold = 2,

    /// <summary>More blue is absorbed than by eosin or blood.</summary>
    Warm = 4,

    FaintlyDark = 8,
    FaintlyCold = 16,
    FaintlyWarm = 32,

    /// <summary>All light is absorbed alike, which no stain does.</summary>
    Grey = 64,

    /// <summary>Some part of the light hardly passes, as under any ink, but also in dense tissue.</summary>
    Dense = 128,

    Clear = Dark | Cold | Warm,
    Faint = FaintlyDark | FaintlyCold | FaintlyWarm | Grey,
}
