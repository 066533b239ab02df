namespace Lamella.Pathology;

/// <summary>The unit of <c>coords</c> in a file of another program.</summary>
internal enum CoordinateUnit
{
    /// <summary>The unit that the file's layout implies, if any.</summary>
    FromFile,

    /// <summary>Pixels of level 0.</summary>
    LevelZeroPixels,

    /// <summary>Micrometres; requires the slide's level-0 um/px.</summary>
    Micrometres,

    /// <summary>Unknown: the bag is usable for training and heatmaps, but not for regions.</summary>
    Unknown,
}
