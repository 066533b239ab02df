namespace Lamella.Site;

/// <summary>Finds the folders that a worker needs to load an OpenSlide from conda or from a cluster's module.</summary>
internal static class SlideLibraryFolders
{
    /// <summary>The files of OpenSlide 4 and 3.</summary>
    private static readonly string[] Names = ["libopenslide.so.1", "libopenslide.so.0"];

    private static readonly EnumerationOptions Tolerant = new() { IgnoreInaccessible = true };

    /// <summary>
    /// Lists the folders of a search path that contain libraries, because modules keep each of OpenSlide's dependencies in a folder of its
    /// own. The list is empty if none of them has OpenSlide.
    /// </summary>
    /// <param name="searchPath">The value of LD_LIBRARY_PATH.</param>
    public static IReadOnlyList<string> List(string searchPath)
    {
        var folders = searchPath.Split(':').Where(Path.IsPathRooted).Where(Directory.Exists).ToList();
        var files = folders.SelectMany(folder => Names.Select(name => Path.Combine(folder, name))).Where(File.Exists).ToList();
        if (files.Count == 0)
            return [];

        // A sandbox shows the target of a link only if it is given that folder too.
        var targets = files.Select(file => Path.GetDirectoryName(RealPath.Of(file))!);
        return [.. folders.Where(HasLibraries).Concat(targets).Distinct(StringComparer.Ordinal)];
    }

    private static bool HasLibraries(string folder) => Directory.EnumerateFiles(folder, "lib*.so*", Tolerant).Any();
}
