namespace Lamella.Pathology;

/// <summary>One drawn region.</summary>
/// <param name="ClassName">Its class; without one, its name.</param>
/// <param name="Use">What it is for, as its class says.</param>
/// <param name="Polygons">Its parts, in level-0 pixels.</param>
internal sealed record Region(string? ClassName, RegionUse Use, IReadOnlyList<Polygon> Polygons)
{
    private const int MaxName = 200;

    /// <summary>Gets whether the region includes tissue only because it has no class, and has a name that could be meant as one.</summary>
    internal bool HasOnlyName { get; init; }

    /// <summary>Gets whether the region is cut out of the annotations of its class.</summary>
    internal bool IsHole { get; init; }

    /// <summary>Gets whether everything inside is tissue, however pale.</summary>
    internal bool IsTissue =>
        Use is not RegionUse.Exclude && Regions.PartsOf(ClassName).Select(Regions.StemOf).Contains(Regions.TissueClass);

    internal bool AffectsMask => Use is not RegionUse.Annotation || IsTissue;

    /// <summary>Gets its number among the shapes of its file, from 1.</summary>
    internal int Number { get; init; }

    /// <summary>Gets the job's class of labels if the region has it, also as a parent; otherwise null.</summary>
    internal string? Label { get; init; }

    /// <summary>Creates a region from a file. A name, such as "ROI 1", counts as a class only if it says to include or exclude.</summary>
    /// <exception cref="LamellaException">The class is too long.</exception>
    internal static Region Create(string? className, string? name, IReadOnlyList<Polygon> polygons)
    {
        var hasClass = !string.IsNullOrWhiteSpace(className);
        var word = (hasClass ? className : name)?.Trim() is { Length: > 0 } text ? text : null;
        if (word?.Length > MaxName)
            throw RegionErrors.Invalid($"The region file has a class or name of more than {MaxName} characters", "Shorten it.");
        var use = Regions.UseOf(word);
        return hasClass || use is not RegionUse.Annotation ? new Region(word, use, polygons)
            : new Region(word, RegionUse.Include, polygons) { HasOnlyName = true };
    }
}
