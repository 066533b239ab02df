namespace Lamella.Pathology;

/// <summary>
/// Finds region files, named like their slides with or without its extension (<c>A007.geojson</c> or <c>A007.svs.xml</c>), in the same
/// subfolder or at the top.
/// </summary>
internal static class RegionFiles
{
    private const string Ending = ".geojson";
    private const int Named = 10;

    /// <summary>The endings in any case, preferred ones first. The last three are formats that refuse their slide with a remedy.</summary>
    private static readonly string[] Endings =
    [
        Ending, ".geojson.gz", ".geojson.zip", ".geojson.json", ".geojson.txt", ".json", ".json.gz", ".json.zip", ".xml", ".xml.gz", ".zip",
        ".qpdata", ".ndpa", ".annotations",
    ];

    /// <summary>Gets a slide's region file; null without one.</summary>
    /// <param name="folder">The folder of region files; null for none.</param>
    /// <param name="slide">Path of the slide, relative to the folder of slides.</param>
    public static string? Find(string? folder, string slide) => folder is null ? null
        : FindExact(folder, slide) ?? (Path.GetFileName(slide) is var name && name != slide ? FindExact(folder, name) : null);

    /// <summary>Gets the region file whose path in its folder is that of a slide, with or without the slide's extension.</summary>
    public static string? FindExact(string folder, string slide)
    {
        if (FindGeoJson(folder, slide) is { } usual)
            return usual;
        var stems = ListStems(folder, slide);
        var (inner, name) = (Path.Combine(folder, Path.GetDirectoryName(slide) ?? ""), Path.GetFileName(stems[0]));
        if (!Directory.Exists(inner))
            return null;
        var files = Directory.GetFiles(inner, name + ".*").Order(StringComparer.Ordinal).ToList();
        return (from ending in Endings
                from stem in stems.Select(Path.GetFileName)
                from file in files
                where file.EndsWith(ending, StringComparison.OrdinalIgnoreCase) && Path.GetFileName(file[..^ending.Length]) == stem
                select file).FirstOrDefault();
    }

    /// <summary>Reads a region file.</summary>
    /// <exception cref="LamellaException">It is invalid (<see cref="ErrorCodes.RegionsInvalid"/>).</exception>
    public static Regions Read(string path)
    {
        using var stream = File.OpenRead(path);
        return Regions.Read(stream);
    }

    /// <summary>Lists the region files of a folder and its subfolders, except some. Other JSON and XML files are left out.</summary>
    public static IReadOnlyList<string> ListExcept(string folder, IEnumerable<string?> used) =>
        [.. ListFiles(folder).Except(used).OfType<string>().Where(HasRegions).Order(StringComparer.Ordinal)];

    /// <summary>Lists region files that match no slide, because their exclusions would have no effect.</summary>
    /// <param name="slides">All slides, relative to their folder.</param>
    /// <exception cref="LamellaException">A file matches several slides, or some match none and the job does not allow it
    /// (<see cref="ErrorCodes.RegionsInvalid"/>).</exception>
    public static IReadOnlyList<string> FindUnused(ExtractionJob job, IEnumerable<string> slides)
    {
        if (job.RegionFolder is not { } folder)
            return [];
        var used = slides.ToLookup(slide => Find(folder, slide));
        if (used.FirstOrDefault(file => file.Key is not null && file.Count() > 1) is { } shared)
            throw new LamellaException(ErrorCodes.RegionsInvalid, $"The region file '{shared.Key}' matches {shared.Count()} slides: "
                + $"{string.Join(", ", shared.Take(Named))}.", "Put it in a folder named like its slide's: PATIENT/A007.geojson.");
        var unused = ListExcept(folder, used.Select(file => file.Key)).Select(file => Path.GetRelativePath(folder, file)).ToList();
        if (job.AllowsUnusedRegions)
            return unused;
        if (unused.Count > 0)
            throw new LamellaException(ErrorCodes.RegionsInvalid, $"{unused.Count} region files in '{folder}' match no slide, or a slide "
                + $"that has another: {string.Join(", ", unused.Take(Named))}{(unused.Count > Named ? ", ..." : "")}. Their exclusions "
                + "would have no effect.", "Keep one file for each slide, named like it: A007.geojson or A007.svs.geojson for A007.svs. "
                + "If the slides are in another folder, add --unused-regions.");
        if (used.All(file => file.Key is null) && ListFiles(folder).Order(StringComparer.Ordinal).FirstOrDefault() is { } other)
            throw new LamellaException(ErrorCodes.RegionsInvalid, $"'{folder}' contains no region file, only files such as "
                + $"'{Path.GetRelativePath(folder, other)}'.", "Export GeoJSON from QuPath, or save XML from ASAP or ImageScope, named "
                + "like the slide: A007.geojson for A007.svs. If these slides have no regions, add --unused-regions.");
        return unused;
    }

    /// <summary>Does the same as <see cref="FindExact"/>, for the usual ending only.</summary>
    internal static string? FindGeoJson(string folder, string slide) =>
        ListStems(folder, slide).Select(stem => stem + Ending).FirstOrDefault(File.Exists);

    private static string[] ListStems(string folder, string slide) =>
        [Path.Combine(folder, Path.ChangeExtension(slide, null)), Path.Combine(folder, slide)];

    /// <summary>Lists all files that are not hidden.</summary>
    private static IEnumerable<string> ListFiles(string folder) =>
        Directory.EnumerateFiles(folder, "*", new EnumerationOptions { RecurseSubdirectories = true, IgnoreInaccessible = false });

    private static bool HasRegions(string file)
    {
        if (Endings.FirstOrDefault(ending => file.EndsWith(ending, StringComparison.OrdinalIgnoreCase)) is not { } ending)
            return false;
        try
        {
            return ending.StartsWith(Ending, StringComparison.Ordinal) || Read(file).Items.Count > 0;
        }
        catch (LamellaException)
        {
            return false;
        }
    }
}
