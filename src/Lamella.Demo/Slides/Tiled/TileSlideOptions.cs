namespace Lamella.Demo;

/// <summary>Options for assembling slides from tiles.</summary>
internal sealed record TileSlideOptions
{
    /// <summary>Gets the folder for the slides: new, empty, or written with the same options.</summary>
    public required string OutputFolder { get; init; }

    /// <summary>Gets the tiles; use <see cref="SourceTiles.Partition"/> to give each hospital or split its own.</summary>
    public required SourceTiles Source { get; init; }

    /// <summary>Gets the resolution of the tiles in um/px, 0.05 to 20.</summary>
    public required double SourceMicronsPerPixel { get; init; }

    /// <summary>
    /// Gets the resolution of the slides in um/px, 0.05 to 20. Tiles are resampled to a whole number of pixels, and the slide states the
    /// exact result. Default: the resolution of the tiles.
    /// </summary>
    public double? MicronsPerPixel { get; init; }

    /// <summary>Gets the random seed. Default: 1.</summary>
    public ulong Seed { get; init; } = 1;

    /// <summary>Gets the hospital's name, used in file names and random draws. Default: <c>site</c>.</summary>
    public string Hospital { get; init; } = "site";

    /// <summary>Gets the number of slides, one patient each, 1 to 10,000. Default: 12.</summary>
    public int Slides { get; init; } = 12;

    /// <summary>
    /// Gets the number of the first slide, 1 to 1,000,000. Use it to number a hospital's test slides after its training slides; they get
    /// the same stain but different tissue. Default: 1.
    /// </summary>
    public int First { get; init; } = 1;

    /// <summary>Gets the share of slides with a lesion, 0 to 1. Default: 0.5.</summary>
    public double PositiveShare { get; init; } = 0.5;

    /// <summary>Gets the width of a slide in tiles, 6 to 500; the height is 80 % of it. Default: 24.</summary>
    public int WidthInTiles { get; init; } = 24;

    /// <summary>Gets the approximate share of tissue on the slide.</summary>
    public double TissueShare { get; } = 0.45;

    /// <summary>Gets the approximate range of lesion tiles on a positive slide. Default: 6 to 30.</summary>
    public (int Least, int Most) LesionTiles { get; init; } = (6, 30);

    /// <summary>Gets how much the hospital's optical densities vary per colour, 0 to 0.5; drawn once per hospital. Default: 0.</summary>
    public double StainShift { get; init; }

    /// <summary>Gets the storage options; the tiles set the resolution.</summary>
    public PyramidOptions Pyramid { get; init; } = new();

    /// <summary>Gets the number of slides to build at the same time; it does not affect the slides.</summary>
    public int Threads { get; init; } = Environment.ProcessorCount;

    /// <summary>Gets the receiver of the completed share, 0 to 1.</summary>
    public IProgress<double>? Progress { get; init; }
}
