namespace Lamella.Demo;

/// <summary>Options for storing a slide.</summary>
internal sealed record PyramidOptions
{
    /// <summary>
    /// Gets the side of a stored tile in pixels: a multiple of 16 and of <see cref="Factor"/>, 16 to 2,048. Default: 256.
    /// </summary>
    public int TileSize { get; init; } = 256;

    /// <summary>Gets the downsampling factor between levels, 2 to 16. Default: 2.</summary>
    public int Factor { get; init; } = 2;

    /// <summary>
    /// Gets the number of levels, 1 to 16. Levels smaller than a quarter of a tile's side are omitted, because readers take them for
    /// damage. Default: down to the first level that fits into one tile.
    /// </summary>
    public int? Levels { get; init; }

    /// <summary>Gets the JPEG quality, 1 to 100. Default: 85.</summary>
    public int Quality { get; init; } = 85;

    /// <summary>Gets the resolution of level 0 in um/px, 0.003 to 1,000,000. Null to omit it from the file.</summary>
    public double? MicronsPerPixel { get; init; }

    /// <summary>Gets a value indicating whether to use 64-bit offsets. Default: from 2^30 pixels on.</summary>
    public bool? BigTiff { get; init; }

    /// <summary>Gets the number of threads for painting and encoding; it does not affect the file. Default: 1.</summary>
    public int Threads { get; init; } = 1;

    /// <summary>Validates the options and reports all errors.</summary>
    /// <exception cref="LamellaException">An option is out of range.</exception>
    public void Check()
    {
        var faults = new List<string>();
        if (Factor is < 2 or > 16)
            faults.Add($"the level factor is {Factor} (allowed: 2 to 16)");
        else if (TileSize is < 16 or > 2048 || TileSize % 16 != 0 || TileSize % Factor != 0)
            faults.Add($"the tile size is {TileSize} (allowed: multiples of 16 and of the level factor {Factor}, 16 to 2048)");
        if (Levels is < 1 or > 16)
            faults.Add($"the number of levels is {Levels} (allowed: 1 to 16)");
        if (Quality is < 1 or > 100)
            faults.Add($"the JPEG quality is {Quality} (allowed: 1 to 100)");
        if (MicronsPerPixel is { } mpp && !(mpp is >= 0.003 and <= 1e6))
            faults.Add("the resolution is out of range (allowed: 0.003 to 1,000,000 um/px)");
        if (faults.Count > 0)
            throw new LamellaException(ErrorCodes.UsageWrong, "Invalid options for the slide: "
                + $"{string.Join("; ", faults)}.", "Correct these options.");
    }
}
