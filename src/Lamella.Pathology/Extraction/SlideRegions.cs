namespace Lamella.Pathology;

/// <summary>The regions of one slide in an extraction: those of its file, placed on the slide, and that of its overrides.</summary>
/// <param name="All">The regions; null without any.</param>
/// <param name="Unused">Says which shapes of the file have no effect; null if all have one.</param>
internal sealed record SlideRegions(Regions? All, Finding? Unused)
{
    private const int Named = 10;

    /// <summary>Gets the refusal of a slide that lacks the contract's outlines; otherwise null.</summary>
    public Finding? Missing { get; private init; }

    /// <summary>Gets whether the regions decide which tissue is read.</summary>
    public bool SelectsTissue { get; private init; }

    /// <param name="path">The slide's region file; null without one.</param>
    /// <exception cref="LamellaException">The region file is invalid.</exception>
    public static SlideRegions Read(ExtractionJob job, SlideInfo info, string? path, SlideOverride? slideOverride)
    {
        var classes = new RegionClasses(job.Contract);
        var drawn = path is null ? null : classes.Apply(WithTruth(RegionFiles.Read(path).PlaceOn(info.ScannedArea), job.TruthClass));
        var all = drawn;
        if (slideOverride?.Region is { } box)
        {
            var corners = Rectangle(box.X, box.Y, Math.Min(info.Width, box.X + box.Width), Math.Min(info.Height, box.Y + box.Height));

            // A box must not add tissue to the contract's outlines, so there it excludes what is around it.
            var boxed = job.Contract.Outlines is null
                ? new Region("Include", RegionUse.Include, [new Polygon([corners])])
                : new Region("Exclude", RegionUse.Exclude, [new Polygon([Rectangle(0, 0, info.Width, info.Height), corners])]);
            all = new Regions([.. drawn?.Items ?? [], boxed]);
        }

        var selecting = RegionClasses.ListSelecting(all, info.Width, info.Height);
        return new SlideRegions(all, drawn is null ? null : FindUnused(drawn, info, job.TruthClass, classes))
        {
            Missing = classes.FindMissing(selecting),
            SelectsTissue = selecting.Count > 0,
        };
    }

    /// <summary>Marks the regions that label tiles. If their class is the name of a region, the file's names are its classes.</summary>
    private static Regions WithTruth(Regions regions, string? truth)
    {
        var namesAreClasses = regions.Items.Any(region => region.HasOnlyName && RegionClasses.Matches(region.ClassName, truth));
        return new Regions([.. regions.Items.Select(region => region with
        {
            Label = RegionClasses.Matches(region.ClassName, truth) ? truth : null,
            Use = namesAreClasses && region.HasOnlyName ? RegionUse.Annotation : region.Use,
        })], regions.WithoutArea)
        { Lines = regions.Lines };
    }

    /// <summary>
    /// Names the shapes without effect by number, because classes are free text, which must not reach the report. It is a warning if no
    /// shape has an effect, or if the class of one asks for it.
    /// </summary>
    private static Finding? FindUnused(Regions regions, SlideInfo info, string? truth, RegionClasses classes)
    {
        var used = regions.Items.ToLookup(region => region.AffectsMask || region.Label is not null);
        var outside = used[true].Where(r => !r.Polygons.Any(polygon => polygon.Overlaps(0, 0, info.Width, info.Height))).ToList();
        string[] reasons =
        [
            .. Describe(outside.Select(region => region.Number), "outside the slide. Check that the file was drawn on this slide, in "
                + "pixels of its full resolution."),
            .. Describe(regions.Lines.Select(line => line.Number), "only points and lines. Draw closed outlines."),
            .. Describe(used[false].Select(region => region.Number), "a class that neither selects tissue nor labels tiles. Use the class "
                + $"{classes.Describe()}, or name the class of the labels with --truth-class."),
        ];
        var hasEffect = used[true].Count() > outside.Count;
        var isMeant = outside.Count > 0 || regions.Lines.Any(line => !string.IsNullOrWhiteSpace(line.ClassName)
            && (Regions.UseOf(line.ClassName) is not RegionUse.Annotation || RegionClasses.Matches(line.ClassName, truth)));
        return reasons.Length == 0 ? null : new Finding(FindingCodes.RegionsUnused,
            isMeant || !hasEffect ? SlideVerdict.Warning : SlideVerdict.Ok,
            $"{(hasEffect ? "A part of the" : "The")} slide's region file has no effect. {string.Join(' ', reasons)}");
    }

    private static string[] Describe(IEnumerable<int> shapes, string reason) => shapes.ToList() is { Count: > 0 } numbers
        ? [$"Shape{(numbers.Count > 1 ? "s" : "")} {string.Join(", ", numbers.Take(Named))}"
            + $"{(numbers.Count > Named ? $" and {numbers.Count - Named:N0} more" : "")}: {reason}"]
        : [];

    private static Vertex[] Rectangle(double left, double top, double right, double bottom) =>
        [new(left, top), new(right, top), new(right, bottom), new(left, bottom)];
}
