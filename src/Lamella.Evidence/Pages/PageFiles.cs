namespace Lamella.Evidence;

/// <summary>Lists and deletes files of a page by their names in its folder. It follows no links, because a worker writes there.</summary>
internal static class PageFiles
{
    private static readonly EnumerationOptions WithoutLinks = new()
    {
        RecurseSubdirectories = true,
        IgnoreInaccessible = false,
        AttributesToSkip = FileAttributes.ReparsePoint,
    };

    /// <summary>Deletes files in their order, and the folders inside the page's that are empty without them.</summary>
    public static void Delete(string folder, IReadOnlyList<string> names)
    {
        foreach (var name in names)
        {
            File.Delete(Path.Combine(folder, name));
            for (var inner = Path.GetDirectoryName(name)!; inner.Length > 0 && IsEmpty(inner); inner = Path.GetDirectoryName(inner)!)
                Directory.Delete(Path.Combine(folder, inner));
        }

        bool IsEmpty(string inner) => !Directory.EnumerateFileSystemEntries(Path.Combine(folder, inner)).Any();
    }

    /// <summary>Lists the names of all files, with slashes.</summary>
    internal static IEnumerable<string> List(string folder) => !Directory.Exists(folder) ? []
        : Directory.EnumerateFiles(folder, "*", WithoutLinks)
            .Select(file => Path.GetRelativePath(folder, file).Replace(Path.DirectorySeparatorChar, '/'));

    /// <summary>Lists those of some files that exist, complete or not, in their order.</summary>
    internal static IEnumerable<string> Find(string folder, IEnumerable<string> names) =>
        names.SelectMany(name => new[] { name + DurableFile.TemporaryExtension, name }).Where(List(folder).ToHashSet().Contains);
}
