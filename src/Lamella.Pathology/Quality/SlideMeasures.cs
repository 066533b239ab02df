using System.Text.Json.Serialization;

namespace Lamella.Pathology;

/// <summary>The measurements of a slide. Null means not measured.</summary>
internal sealed record SlideMeasures
{
    /// <summary>Size of a level-0 pixel in micrometres; null if unknown or impossible.</summary>
    public double? MicronsPerPixel { get; init; }

    /// <summary>Width of a level-0 pixel divided by its height; null for square pixels.</summary>
    [JsonIgnore(Condition = JsonIgnoreCondition.WhenWritingNull)]
    public double? PixelAspect { get; init; }

    /// <summary>Size that the file states, even if impossible; null if it states none.</summary>
    public double? ClaimedMicronsPerPixel { get; init; }

    /// <summary>The magnification of the objective that the file states; null if it states none.</summary>
    [JsonInclude]
    [JsonIgnore(Condition = JsonIgnoreCondition.WhenWritingNull)]
    internal double? Magnification { get; init; }

    /// <summary>True if the file has an ICC colour profile. Null from 0.5.0 and earlier.</summary>
    [JsonInclude]
    [JsonIgnore(Condition = JsonIgnoreCondition.WhenWritingNull)]
    internal bool? HasColourProfile { get; init; }

    /// <summary>The contract's resolution in um/px.</summary>
    public double? WantedMicronsPerPixel { get; init; }

    /// <summary>Pixels on the longer side of level 0.</summary>
    public long LongerSide { get; init; }

    /// <summary>The part of the slide that was scanned; null if an earlier release examined the slide.</summary>
    public ScannedArea? ScannedArea { get; init; }

    /// <summary>True if outlines decided which tissue was read. Null from 0.4.0 and earlier; see <see cref="OutlineUse"/>.</summary>
    [JsonInclude]
    [JsonIgnore(Condition = JsonIgnoreCondition.WhenWritingNull)]
    internal bool? IsOutlined { get; init; }

    /// <summary>SHA-256 of the uploaded outlines with which the slide was examined; null without any.</summary>
    [JsonInclude]
    [JsonIgnore(Condition = JsonIgnoreCondition.WhenWritingNull)]
    internal string? UploadedOutlines { get; init; }

    /// <summary>Number of levels, including level 0.</summary>
    public int Levels { get; init; } = 1;

    /// <summary>Number of levels that show the same image as level 0; null if not checked.</summary>
    public int? UsableLevels { get; init; }

    /// <summary>Largest factor between two levels; 1 for a single level.</summary>
    public double LargestLevelStep { get; init; } = 1;

    /// <summary>Area of usable tissue in square millimetres.</summary>
    public double? TissueSquareMillimetres { get; init; }

    /// <summary>Number of separate pieces of tissue.</summary>
    public int Cuts { get; init; }

    /// <summary>Number of tiles with enough tissue.</summary>
    public int? TilesFound { get; init; }

    /// <summary>Tiles with a defect; null if the contract does not score tiles.</summary>
    public BadTiles? BadTiles { get; init; }

    /// <summary>Median of <see cref="Focus.LaplacianVariance"/> over tissue tiles, in squared grey levels.</summary>
    public double? FocusMedian { get; init; }

    /// <summary>Share of tissue and ink together that is pen ink, 0 to 1.</summary>
    public double PenShare { get; init; }

    /// <summary>Share of the overview that is pure black.</summary>
    public double BlackShare { get; init; }

    /// <summary>Share of the overview that is pure white.</summary>
    public double WhiteShare { get; init; }

    /// <summary>The stain of the tissue tiles.</summary>
    public StainVerdict? Stain { get; init; }

    /// <summary>Share of the stained pixels that are purple or pink, as in H&amp;E, 0 to 1.</summary>
    [JsonIgnore(Condition = JsonIgnoreCondition.WhenWritingNull)]
    public double? PurpleShare { get; init; }

    /// <summary>The stains' vectors and concentrations; null with too little tissue.</summary>
    public StainMatrix? StainMatrix { get; init; }

    /// <summary>True if the file has no colour (one sample per pixel).</summary>
    public bool GreyScale { get; init; }

    /// <summary>True if a GPU encoded the tiles with products in TF32. Only rows from 0.7.0 and earlier have it.</summary>
    [JsonInclude]
    [JsonIgnore(Condition = JsonIgnoreCondition.WhenWritingNull)]
    internal bool? UsesTf32 { get; init; }

    /// <summary>Version of the slide readers that the bag or refusal is valid for; null in a scan, and from earlier releases.</summary>
    [JsonIgnore(Condition = JsonIgnoreCondition.WhenWritingNull)]
    public int? ReaderVersion { get; init; }
}
