namespace Lamella.Pathology;

/// <summary>
/// The slides that a table lists, by name or by path. A path is compared from its end, because the table may come from another machine.
/// </summary>
internal sealed class SlidePaths(IEnumerable<KeyValuePair<string, string>> patientsByPath)
{
    private readonly ILookup<string, (string Path, string[] Folders, string Patient)> rows = patientsByPath.ToLookup(
        row => row.Key[(row.Key.LastIndexOf('/') + 1)..], row => (row.Key, FoldersOf(row.Key), row.Value),
        StringComparer.OrdinalIgnoreCase);

    /// <summary>Gets a file's name without its ending, which has two parts in <c>A007.ome.tif</c>.</summary>
    public static string StemOf(string file) =>
        Path.GetFileNameWithoutExtension(file) is var stem && stem.EndsWith(".ome", StringComparison.OrdinalIgnoreCase) ? stem[..^4] : stem;

    /// <summary>Finds the row that agrees with most of a slide's path; null without one, or if those of two patients agree.</summary>
    /// <param name="file">Path relative to the folder of slides.</param>
    /// <param name="fullName">Its full path.</param>
    public SlideMatch? Find(string file, string fullName)
    {
        var (inner, all) = (FoldersOf(file).Length, FoldersOf(fullName));
        var best = new[] { Path.GetFileName(file), Path.GetFileNameWithoutExtension(file), StemOf(file) }
            .SelectMany((name, rank) => rows[name].Select(row => (Row: row, Rank: -rank,
                Depth: row.Folders.Zip(all).TakeWhile(pair => pair.First.Equals(pair.Second, StringComparison.OrdinalIgnoreCase)).Count())))
            .Where(found => found.Depth == found.Row.Folders.Length || (IsAbsolute(found.Row.Path) ? found.Depth >= Math.Min(1, inner)
                : found.Depth >= Math.Max(1, inner)))
            .GroupBy(found => (found.Depth, found.Rank), found => found.Row).MaxBy(equal => equal.Key);
        return best?.DistinctBy(row => row.Patient).ToList() is [var only] ? new SlideMatch(only.Patient, only.Path, best.Key.Depth) : null;
    }

    private static bool IsAbsolute(string path) => path is ['/', ..] or [_, ':', '/', ..];

    /// <summary>Gets the folders of a path, innermost first.</summary>
    private static string[] FoldersOf(string path) =>
        [.. path.Split(['/', '\\']).SkipLast(1).Where(part => part is not ("" or "." or "..")).Reverse()];
}
