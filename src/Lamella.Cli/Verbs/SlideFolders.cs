namespace Lamella.Cli;

/// <summary>Finds the folders that a worker must see to show slides.</summary>
internal static class SlideFolders
{
    /// <summary>A sandbox mounts each folder, and cannot start with thousands.</summary>
    private const int MaxFolders = 200;

    /// <summary>Gets the folders of the slides that a job's bags were made from.</summary>
    public static ImmutableArray<string> Find(PatientsJob job)
    {
        if (job.Map.Placed is { } placed)
            return CoverSlides(placed.Values.Select(slide => slide.File));
        if (job.Store is not { } folder)
            return [];
        using var store = SlideStore.OpenForReading(folder);
        return CoverSlides(store.Catalogue.Slides().Select(slide => slide.File));
    }

    /// <summary>A worker has named these files, so its word alone opens no folder.</summary>
    private static ImmutableArray<string> CoverSlides(IEnumerable<string> files) =>
        Cover(files.GroupBy(Path.GetDirectoryName).SelectMany(ofFolder => ofFolder.Where(SlideSearch.LooksLikeSlide).Take(1)));

    /// <summary>Gets the folders of files. While there are too many, the deepest ones are replaced by their parents.</summary>
    public static ImmutableArray<string> Cover(IEnumerable<string> files)
    {
        static int DepthOf(string path) => path.AsSpan().Count(Path.DirectorySeparatorChar);
        ImmutableArray<string> folders = [.. files.Select(file => Path.GetDirectoryName(file)!).Distinct()];
        while (folders.Length > MaxFolders && folders.Max(DepthOf) is > 1 and var deepest)
            folders = [.. folders.Select(folder => DepthOf(folder) == deepest ? Path.GetDirectoryName(folder)! : folder).Distinct()];
        return folders;
    }
}
