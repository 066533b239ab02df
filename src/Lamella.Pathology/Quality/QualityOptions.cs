namespace Lamella.Pathology;

/// <summary>The thresholds for verdicts on slides.</summary>
internal sealed record QualityOptions
{
    /// <summary>Minimum um/px of a slide scanner; 100x oil is about 0.1. Smaller values are wrong tags. Default: 0.05.</summary>
    public double MinMicronsPerPixel { get; init; } = 0.05;

    /// <summary>Maximum um/px of a slide at level 0; 2.5x is 4. Values of 10 or more belong to thumbnails or prints. Default: 8.</summary>
    public double MaxMicronsPerPixel { get; init; } = 8;

    /// <summary>Ratio of a pixel's sides above which a slide gets a note; scanners have square pixels. Default: 1.25.</summary>
    public double MaxPixelAspect { get; init; } = Resolution.MaxSquareAspect;

    /// <summary>
    /// Factor by which a slide may be coarser than the contract before a warning. Scanners sold as 0.5 um/px have 0.45 to 0.55. Default:
    /// 1.15.
    /// </summary>
    public double CoarseFactor { get; init; } = 1.15;

    /// <summary>Factor from which a slide is too coarse and refused. Default: 2.5.</summary>
    public double RefusedCoarseFactor { get; init; } = 2.5;

    /// <summary>Maximum factor between two levels; larger steps make reading slow. Default: 16.</summary>
    public double MaxLevelStep { get; init; } = 16;

    /// <summary>Maximum longer side in pixels for a slide with a single level. Default: 8192, which takes a second to read.</summary>
    public int SingleLevelSide { get; init; } = 8192;

    /// <summary>
    /// Area of tissue in square millimetres below which a slide gets a warning. A tissue core of 0.6 mm has 0.28, a needle biopsy 5 to 20.
    /// Default: 0.25.
    /// </summary>
    public double MinTissueSquareMillimetres { get; init; } = 0.25;

    /// <summary>Number of tiles below which a slide gets a warning; models use the 10 highest and 10 lowest tiles. Default: 20.</summary>
    public int MinTiles { get; init; } = 20;

    /// <summary>
    /// Median <see cref="Focus.LaplacianVariance"/> below which a slide gets a warning. Sharp public H&amp;E at 0.25 and 0.5 um/px has 360
    /// and 980; the same tiles blurred by 2 px have 24 and 25. Default: 60.
    /// </summary>
    public double MinFocus { get; init; } = 60;

    /// <summary>Median below which a slide is refused, because nuclei are invisible; tiles blurred by 3 px have 6. Default: 12.</summary>
    public double MinUsableFocus { get; init; } = 12;

    /// <summary>Share of ink (in tissue and ink) above which a slide gets a warning; about a ring around a lesion. Default: 0.05.</summary>
    public double PenWarning { get; init; } = 0.05;

    /// <summary>
    /// Share of ink above which a slide is refused, because too little tissue remains or the stain itself is blue or green. Default: 0.6.
    /// It does not apply to <see cref="TissueMethod.Structure"/> and <see cref="TissueMethod.Gaps"/>.
    /// </summary>
    public double PenRefused { get; init; } = 0.6;

    /// <summary>Share of black above which a slide gets a warning; scanners omit areas that they consider empty. Default: 0.1.</summary>
    public double BlackWarning { get; init; } = 0.1;

    /// <summary>Share of black above which the scan has failed. Default: 0.95.</summary>
    public double BlackRefused { get; init; } = 0.95;

    /// <summary>Share of white above which a slide without tissue is blank. Default: 0.95.</summary>
    public double BlankWhiteShare { get; init; } = 0.95;

    /// <summary>Returns true if a slide scanner can have pixels of this size.</summary>
    /// <param name="x">Horizontal um/px.</param>
    /// <param name="y">Vertical um/px.</param>
    public bool IsPlausible(double x, double y) =>
        Math.Min(x, y) >= MinMicronsPerPixel && Math.Max(x, y) <= MaxMicronsPerPixel && Math.Max(x, y) / Math.Min(x, y) <= MaxPixelAspect;
}
