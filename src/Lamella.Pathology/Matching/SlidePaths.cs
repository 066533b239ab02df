namespace Lamella.Pathology;

/// <summary>
/// The slides that a table lists, by name or by path. A path is compared from its end, because the table may come from another machine.
/// </summary>
internal sealed class SlidePaths(IEnumerable<KeyValuePair<string, string>> patientsByPath)
{
    private readonly ILookup<string, Row> rows = patientsByPath.ToLookup(
        row => ComposedText.Of(row.Key[(row.Key.LastIndexOf('/') + 1)..]),
        row => new Row(row.Key, FoldersOf(row.Key), row.Value),
        StringComparer.OrdinalIgnoreCase);

    /// <summary>Gets a file's name without its ending, which has two parts in <c>A007.ome.tif</c>.</summary>
    public static string StemOf(string file)
    {
        const string Inner = ".ome";
        var stem = Path.GetFileNameWithoutExtension(file);
        return stem.EndsWith(Inner, StringComparison.OrdinalIgnoreCase) ? stem[..^Inner.Length] : stem;
    }

    /// <summary>Gets a cell without the folders and ending of a slide's or bag's path. An id such as H123/24 stays whole.</summary>
    public static string NameWithoutEnding(string cell)
    {
        var ending = Path.GetExtension(cell).ToLowerInvariant();
        var isPath = SlideEndings.All.Contains(ending) || BagFiles.Endings.Contains(ending);
        return isPath ? StemOf(cell) : cell;
    }

    /// <summary>Finds the rows that agree with most of a file's path.</summary>
    public List<SlideMatch> Find(NamedFile file)
    {
        var best = Rate(file).GroupBy(found => (found.Link.Depth, found.Rank), found => found.Link).MaxBy(equal => equal.Key);
        return [.. best ?? Enumerable.Empty<SlideMatch>()];
    }

    /// <summary>Finds all rows that agree with a file's path.</summary>
    public IEnumerable<SlideMatch> FindAll(NamedFile file) => Rate(file).Select(found => found.Link);

    private static bool IsAbsolute(string path) => path is ['/', ..] or [_, ':', '/', ..];

    /// <summary>Gets the folders of a path, innermost first.</summary>
    private static string[] FoldersOf(string path) =>
        [.. ComposedText.Of(path).Split(['/', '\\']).SkipLast(1).Where(part => part is not ("" or "." or "..")).Reverse()];

    /// <returns>Each row that fits, with a rank that is highest for the name with its ending.</returns>
    private IEnumerable<(SlideMatch Link, int Rank)> Rate(NamedFile file)
    {
        var fileName = ComposedText.Of(file.FileName);
        string[] names = [file.Stem.Text, Path.GetFileNameWithoutExtension(fileName), fileName];
        foreach (var (rank, name) in names.Index())
        {
            foreach (var row in rows[name])
            {
                var depth = row.Folders.Length == 0 ? 0 : CountSharedFolders(row, file);
                var needed = IsAbsolute(row.Path) ? Math.Min(1, file.Folders.Count) : Math.Max(1, file.Folders.Count);
                if (depth == row.Folders.Length || depth >= needed)
                    yield return (new SlideMatch(row.Patient, row.Path, depth) { Cell = row.Path }, rank);
            }
        }
    }

    private static int CountSharedFolders(Row row, NamedFile file) => row.Folders.Zip(FoldersOf(file.FullName))
        .TakeWhile(pair => pair.First.Equals(pair.Second, StringComparison.OrdinalIgnoreCase)).Count();

    private sealed record Row(string Path, string[] Folders, string Patient);
}
