namespace Lamella.Pathology;

/// <summary>Gives regions the use that a contract names for their classes. Without such names, the fixed words decide.</summary>
internal sealed class RegionClasses(ExtractionContract contract)
{
    /// <summary>Gets whether a region's class has all parts of a wanted class, in any case.</summary>
    public static bool Matches(string? className, string? wanted) => Regions.PartsOf(wanted) is { Length: > 0 } parts
        && !parts.Except(Regions.PartsOf(className), StringComparer.OrdinalIgnoreCase).Any();

    /// <summary>Lists the regions that lie on a slide and change its mask.</summary>
    public static List<Region> ListSelecting(Regions? regions, long width, long height)
    {
        bool IsOnSlide(Region region) => region.Polygons.Any(polygon => polygon.Overlaps(0, 0, width, height));
        return [.. (regions?.Items ?? []).Where(region => region.AffectsMask && IsOnSlide(region))];
    }

    public Regions Apply(Regions regions) =>
        new([.. regions.Items.Select(region => region with { Use = UseOf(region) })], regions.WithoutArea) { Lines = regions.Lines };

    /// <summary>Names the classes that have an effect.</summary>
    public string Describe()
    {
        string[] classes = [.. contract.Outlines ?? ["Region*", "Tissue"], .. contract.IgnoreOutlines ?? []];
        return $"{string.Join(", ", classes)} or Ignore*";
    }

    /// <summary>Gets the refusal of a slide that lacks the outlines inside which the contract reads; otherwise null.</summary>
    /// <param name="selecting">The result of <see cref="ListSelecting"/>.</param>
    public Finding? FindMissing(List<Region> selecting)
    {
        if (contract.Outlines is not { } wanted || selecting.Exists(region => region.Use is RegionUse.Include))
            return null;

        return new Finding(FindingCodes.NoOutline, SlideVerdict.Refused, $"The slide has no outline of {string.Join(" or ", wanted)}, "
            + "which the contract requires. Draw one in QuPath, export it as GeoJSON, and").Then(SlideSteps.AddOutlines);
    }

    private RegionUse UseOf(Region region)
    {
        bool IsAmong(IEnumerable<string>? classes) => classes?.Any(wanted => Matches(region.ClassName, wanted)) is true;

        if (IsAmong(contract.IgnoreOutlines) && !region.IsHole)
            return RegionUse.Exclude;
        if (contract.Outlines is null || region.Use is RegionUse.Exclude)
            return region.Use;
        if (!IsAmong(contract.Outlines))
            return RegionUse.Annotation;
        return region.IsHole ? RegionUse.Exclude : RegionUse.Include;
    }
}
