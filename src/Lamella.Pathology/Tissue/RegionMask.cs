namespace Lamella.Pathology;

/// <summary>
/// The drawn regions on a slide's thumbnail: where tissue is used and where it is excluded. If there are regions to include, only tissue
/// inside them is used. Exclusion takes precedence.
/// </summary>
internal sealed class RegionMask
{
    private readonly bool[] allowed, excluded, tissue;

    private RegionMask(int width, int height, bool[] allowed, bool[] excluded, bool[] tissue) =>
        (Width, Height, this.allowed, this.excluded, this.tissue) = (width, height, allowed, excluded, tissue);

    /// <summary>Overview pixels per row.</summary>
    public int Width { get; }

    /// <summary>Rows.</summary>
    public int Height { get; }

    /// <summary>Width * Height, row by row: true where tissue may be taken from.</summary>
    public ReadOnlySpan<bool> Allowed => allowed;

    /// <summary>Width * Height: true inside a region to exclude.</summary>
    public ReadOnlySpan<bool> Excluded => excluded;

    /// <summary>Width * Height: true inside a region of the class <c>Tissue</c>.</summary>
    internal ReadOnlySpan<bool> Tissue => tissue;

    /// <summary>Rasterises regions: a pixel belongs to a polygon that holds its centre.</summary>
    /// <param name="regions">Regions in level-0 pixels.</param>
    /// <param name="width">Overview pixels per row.</param>
    /// <param name="height">Rows.</param>
    /// <param name="scaleX">Level-0 pixels per overview pixel, across.</param>
    /// <param name="scaleY">The same down.</param>
    public static RegionMask From(Regions regions, int width, int height, double scaleX, double scaleY)
    {
        ArgumentOutOfRangeException.ThrowIfNegativeOrZero(scaleX);
        ArgumentOutOfRangeException.ThrowIfNegativeOrZero(scaleY);
        var (allowed, excluded, tissue) = (new bool[width * height], new bool[width * height], new bool[width * height]);
        Paint(region => region.Use is RegionUse.Include, allowed);
        Paint(region => region.Use is RegionUse.Exclude, excluded);
        Paint(region => region.IsTissue, tissue);
        if (!regions.Items.Any(region => region.Use is RegionUse.Include))
            Array.Fill(allowed, true);
        PixelMasks.Fill(allowed, false, excluded);
        return new RegionMask(width, height, allowed, excluded, tissue);

        void Paint(Func<Region, bool> which, bool[] into)
        {
            foreach (var polygon in regions.Items.Where(which).SelectMany(region => region.Polygons))
                polygon.Paint(into, width, height, scaleX, scaleY);
        }
    }
}
