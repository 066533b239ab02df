namespace Lamella.Pathology;

/// <summary>The regions of one slide in an extraction: those of its file, placed on the slide, and that of its overrides.</summary>
/// <param name="All">The regions; null without any.</param>
/// <param name="Warning">Says that the file has no effect; null if it has one.</param>
internal sealed record SlideRegions(Regions? All, Finding? Warning)
{
    /// <param name="file">Path relative to the folder of slides.</param>
    /// <exception cref="LamellaException">The region file is invalid.</exception>
    public static SlideRegions Read(ExtractionJob job, SlideInfo info, string file, SlideOverride? slideOverride)
    {
        var drawn = RegionFiles.Find(job.RegionFolder, file) is { } path
            ? WithTruth(RegionFiles.Read(path).PlaceOn(info.ScannedArea), job.TruthClass) : null;
        var all = slideOverride?.Region is not { } box ? drawn : new Regions([.. drawn?.Items ?? [],
            Rectangle(box.X, box.Y, Math.Min(info.Width, box.X + box.Width), Math.Min(info.Height, box.Y + box.Height))]);
        return new SlideRegions(all, drawn is not null && GetUnusedReason(drawn, info, job.TruthClass) is { } reason
            ? new Finding(FindingCodes.RegionsUnused, SlideVerdict.Warning, $"The slide's region file has no effect: {reason}") : null);
    }

    /// <summary>Spells the labels' class as the job does. If it is the name of a region, the file's names are its classes.</summary>
    private static Regions WithTruth(Regions regions, string? truth)
    {
        bool IsTruth(Region region) => truth is not null && truth.Equals(region.ClassName, StringComparison.OrdinalIgnoreCase);
        var namesAreClasses = regions.Items.Any(region => region.HasOnlyName && IsTruth(region));
        return new Regions([.. regions.Items.Select(region => region with
        {
            ClassName = IsTruth(region) ? truth : region.ClassName,
            Use = namesAreClasses && region.HasOnlyName ? RegionUse.Annotation : region.Use,
        })], regions.WithoutArea);
    }

    // Classes are free text, which must not reach the report.
    private static string? GetUnusedReason(Regions regions, SlideInfo info, string? truth)
    {
        if (regions.Items.Count == 0)
            return regions.WithoutArea == 0 ? null : "it contains only points and lines. Draw closed outlines.";
        var used = regions.Items.Where(r => r.Use is not RegionUse.Annotation || (truth is not null && r.ClassName == truth)).ToList();
        if (used.Count == 0)
            return "none of its classes selects tissue or labels tiles. Use the class Region*, Tissue or Ignore*, or name the class of "
                + "the labels with --truth-class.";
        return used.SelectMany(region => region.Polygons).Any(polygon => polygon.Overlaps(0, 0, info.Width, info.Height)) ? null
            : "its regions lie outside the slide. Check that they were drawn on this file, in pixels of its full resolution.";
    }

    private static Region Rectangle(double left, double top, double right, double bottom) =>
        new("Include", RegionUse.Include,
            [new Polygon([[new Vertex(left, top), new Vertex(right, top), new Vertex(right, bottom), new Vertex(left, bottom)]])]);
}
