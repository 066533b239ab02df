namespace Lamella.Pathology;

/// <summary>
/// Regions drawn on a slide, from QuPath's GeoJSON (RFC 7946) or the XML of ASAP or Aperio ImageScope, in pixels of level 0. The class sets
/// a region's use: no class, <c>Region*</c>, <c>Include</c> or <c>Tissue</c> includes tissue; <c>Ignore*</c>, <c>Exclude*</c> and other
/// classes that end in an asterisk exclude it; all others are annotations. Case is ignored.
/// </summary>
internal sealed class Regions
{
    /// <summary>Largest file read, in bytes.</summary>
    public const int MaxBytes = 50_000_000;

    /// <summary>Maximum number of corners of all polygons of a file.</summary>
    public const int MaxVertices = 1_000_000;

    /// <summary>Largest coordinate. A slide of 100 mm at .1 um/px has a million pixels a side.</summary>
    internal const double MaxCoordinate = 1e7;

    /// <summary>Stem of the class whose regions are tissue throughout.</summary>
    internal const string TissueClass = "TISSUE";

    private const int Samples = 16;

    /// <summary>Regions made by hand or by a reader.</summary>
    /// <param name="withoutArea">Features of the file that were passed over, being points or lines.</param>
    public Regions(IReadOnlyList<Region> items, int withoutArea = 0) => (Items, WithoutArea) = (items, withoutArea);

    /// <summary>All regions, in the order of the file.</summary>
    public IReadOnlyList<Region> Items { get; }

    /// <summary>Points and lines of the file; they cover nothing and were passed over.</summary>
    public int WithoutArea { get; }

    /// <summary>Gets the points and open lines: their numbers among the shapes of the file, and their classes.</summary>
    internal IReadOnlyList<(int Number, string? ClassName)> Lines { get; init; } = [];

    /// <summary>Gets the corner from which the regions count their pixels.</summary>
    internal RegionOrigin Origin { get; init; }

    /// <summary>Reads GeoJSON (a FeatureCollection, a Feature, or an array of Features) or XML, plain or packed.</summary>
    /// <exception cref="LamellaException">The file is invalid; the message counts features from 1.</exception>
    public static Regions Read(ReadOnlyMemory<byte> geoJson) => RegionFormats.Read(geoJson);

    /// <summary>Reads a stream of the same to its end.</summary>
    /// <exception cref="LamellaException">As above, or it is longer than <see cref="MaxBytes"/>.</exception>
    public static Regions Read(Stream geoJson) => Read(RegionFormats.ReadAll(geoJson));

    /// <summary>Gets the regions in pixels from the corner of the whole slide, from which tiles count.</summary>
    /// <exception cref="LamellaException">The slide has an offset, and the file's origin is unknown.</exception>
    public Regions PlaceOn(ScannedArea area)
    {
        if (Origin is RegionOrigin.Slide || area is { X: 0, Y: 0 } || Items.Count == 0)
            return this;
        if (Origin is RegionOrigin.Unknown)
            throw RegionErrors.Invalid("The region file is from ImageScope, whose origin is unknown on a slide with a scanned area that "
                + $"starts at {area.X}, {area.Y}", "Draw the regions in QuPath or ASAP.");

        // Regions that would all lie outside the scan were drawn on the whole slide, as with QuPath's option --no-crop.
        var fits = Items.SelectMany(region => region.Polygons).Any(polygon => polygon.Overlaps(0, 0, area.Width, area.Height));
        return new Regions(fits ? [.. Items.Select(Move)] : Items, WithoutArea) { Lines = Lines };

        Region Move(Region region) => region with { Polygons = [.. region.Polygons.Select(polygon => polygon.MoveBy(area.X, area.Y))] };
    }

    /// <summary>What a class name says a region is for. Each part of a class such as <c>Ignore*: Fold</c> counts; exclusion wins.</summary>
    public static RegionUse UseOf(string? className)
    {
        var uses = PartsOf(className).Select(name => StemOf(name) switch
        {
            "REGION" or "INCLUDE" or TissueClass => RegionUse.Include,
            "IGNORE" or "EXCLUDE" => RegionUse.Exclude,
            _ => name.EndsWith('*') ? RegionUse.Exclude : RegionUse.Annotation,
        }).ToList();
        return uses.Contains(RegionUse.Exclude) ? RegionUse.Exclude
            : uses.Contains(RegionUse.Include) || string.IsNullOrWhiteSpace(className) ? RegionUse.Include : RegionUse.Annotation;
    }

    /// <summary>
    /// Share of a rectangle, in level-0 pixels, that the polygons of a class cover together, 0 to 1, from 16 x 16 points: the truth of a
    /// tile.
    /// </summary>
    /// <param name="className">The class, in its own case; null: any.</param>
    /// <param name="left">Left edge.</param>
    /// <param name="top">Upper edge.</param>
    /// <param name="right">Right edge.</param>
    /// <param name="bottom">Lower edge.</param>
    public double Coverage(string? className, double left, double top, double right, double bottom)
    {
        if (!(right > left && bottom > top))
            return 0;
        bool[]? grid = null, holes = null;
        foreach (var region in Items.Where(region => className is null || region.ClassName == className || region.Label == className))
        {
            foreach (var polygon in region.Polygons.Where(polygon => polygon.Overlaps(left, top, right, bottom)))
                polygon.Paint((region.IsHole ? ref holes : ref grid) ??= new bool[Samples * Samples], Samples, Samples,
                    (right - left) / Samples, (bottom - top) / Samples, left, top);
        }

        return grid is null ? 0 : grid.Where((covered, i) => covered && holes?[i] is not true).Count() / (double)(Samples * Samples);
    }

    /// <summary>Gets the parts of a class, its parents first.</summary>
    internal static string[] PartsOf(string? className) =>
        className?.Split(':', StringSplitOptions.TrimEntries | StringSplitOptions.RemoveEmptyEntries) ?? [];

    /// <summary>Gets a class in capitals, without its asterisk.</summary>
    internal static string StemOf(string? className) => className?.Trim().TrimEnd('*').TrimEnd().ToUpperInvariant() ?? "";
}
