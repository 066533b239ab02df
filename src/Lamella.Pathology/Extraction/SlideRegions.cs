namespace Lamella.Pathology;

/// <summary>The regions of one slide in an extraction: those of its file, placed on the slide, and that of its overrides.</summary>
/// <param name="All">The regions; null without any.</param>
/// <param name="Unused">Says which shapes of the file have no effect; null if all have one.</param>
internal sealed record SlideRegions(Regions? All, Finding? Unused)
{
    private const int Named = 10;

    /// <param name="file">Path relative to the folder of slides.</param>
    /// <exception cref="LamellaException">The region file is invalid.</exception>
    public static SlideRegions Read(ExtractionJob job, SlideInfo info, string file, SlideOverride? slideOverride)
    {
        var drawn = RegionFiles.Find(job.RegionFolder, file) is { } path
            ? WithTruth(RegionFiles.Read(path).PlaceOn(info.ScannedArea), job.TruthClass) : null;
        var all = slideOverride?.Region is not { } box ? drawn : new Regions([.. drawn?.Items ?? [],
            Rectangle(box.X, box.Y, Math.Min(info.Width, box.X + box.Width), Math.Min(info.Height, box.Y + box.Height))]);
        return new SlideRegions(all, drawn is null ? null : FindUnused(drawn, info, job.TruthClass));
    }

    /// <summary>Marks the regions that label tiles. If their class is the name of a region, the file's names are its classes.</summary>
    private static Regions WithTruth(Regions regions, string? truth)
    {
        var namesAreClasses = regions.Items.Any(region => region.HasOnlyName && IsTruth(region.ClassName, truth));
        return new Regions([.. regions.Items.Select(region => region with
        {
            Label = IsTruth(region.ClassName, truth) ? truth : null,
            Use = namesAreClasses && region.HasOnlyName ? RegionUse.Annotation : region.Use,
        })], regions.WithoutArea)
        { Lines = regions.Lines };
    }

    /// <summary>Returns true if a class has all parts of the labels' class, in any case.</summary>
    private static bool IsTruth(string? className, string? truth) => Regions.PartsOf(truth) is { Length: > 0 } parts
        && !parts.Except(Regions.PartsOf(className), StringComparer.OrdinalIgnoreCase).Any();

    /// <summary>
    /// Names the shapes without effect by number, because classes are free text, which must not reach the report. It is a warning if no
    /// shape has an effect, or if the class of one asks for it.
    /// </summary>
    private static Finding? FindUnused(Regions regions, SlideInfo info, string? truth)
    {
        var used = regions.Items.ToLookup(region => region.Use is not RegionUse.Annotation || region.Label is not null);
        var outside = used[true].Where(r => !r.Polygons.Any(polygon => polygon.Overlaps(0, 0, info.Width, info.Height))).ToList();
        string[] reasons =
        [
            .. Describe(outside.Select(region => region.Number), "outside the slide. Check that the file was drawn on this slide, in "
                + "pixels of its full resolution."),
            .. Describe(regions.Lines.Select(line => line.Number), "only points and lines. Draw closed outlines."),
            .. Describe(used[false].Select(region => region.Number), "a class that neither selects tissue nor labels tiles. Use the class "
                + "Region*, Tissue or Ignore*, or name the class of the labels with --truth-class."),
        ];
        var hasEffect = used[true].Count() > outside.Count;
        var isMeant = outside.Count > 0 || regions.Lines.Any(line => !string.IsNullOrWhiteSpace(line.ClassName)
            && (Regions.UseOf(line.ClassName) is not RegionUse.Annotation || IsTruth(line.ClassName, truth)));
        return reasons.Length == 0 ? null : new Finding(FindingCodes.RegionsUnused,
            isMeant || !hasEffect ? SlideVerdict.Warning : SlideVerdict.Ok,
            $"{(hasEffect ? "A part of the" : "The")} slide's region file has no effect. {string.Join(' ', reasons)}");
    }

    private static string[] Describe(IEnumerable<int> shapes, string reason) => shapes.ToList() is { Count: > 0 } numbers
        ? [$"Shape{(numbers.Count > 1 ? "s" : "")} {string.Join(", ", numbers.Take(Named))}"
            + $"{(numbers.Count > Named ? $" and {numbers.Count - Named:N0} more" : "")}: {reason}"]
        : [];

    private static Region Rectangle(double left, double top, double right, double bottom) =>
        new("Include", RegionUse.Include,
            [new Polygon([[new Vertex(left, top), new Vertex(right, top), new Vertex(right, bottom), new Vertex(left, bottom)]])]);
}
