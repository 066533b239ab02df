namespace Lamella.Site;

/// <summary>
/// Finds what links in a job's folders of slides lead to, so that the sandbox can show it. Links in stores are not followed, because a
/// worker writes there.
/// </summary>
internal sealed class LinkedSlides
{
    /// <summary>A sandbox cannot start with thousands of mounts or links. Above this many, folders are mounted for their files.</summary>
    private const int MaxMounts = 200, MaxAliases = 1000;

    private static readonly string[] Kernel = ["/proc", "/sys", "/dev"];

    private static readonly EnumerationOptions Visible = new() { AttributesToSkip = FileAttributes.Hidden, IgnoreInaccessible = true };

    private readonly string[] closed;
    private readonly HashSet<string> seen = [], links = [];
    private HashSet<string> targets = [];

    /// <param name="site">The site's folder, which no link opens.</param>
    public LinkedSlides(JobSpec job, string site)
    {
        var (folders, store) = job switch
        {
            LinksJob links => ([links.Slides], links.Store),
            SlidesJob slides => ([.. new[] { slides.Slides, slides.Regions }.OfType<string>()], null),
            InspectJob or BagsJob => ([.. (job as BagsJob)?.Tiles ?? job.Reads], null),
            PatientsJob patients => (patients.Slides, patients.Store),
            _ => (ImmutableArray<string>.Empty, null),
        };
        closed = [.. new[] { site, store, job.Writes }.OfType<string>().Select(RealPath.Of), .. Kernel];
        foreach (var folder in folders.OrderBy(folder => folder.Length))
            Search(folder, job is InspectJob slide ? Path.GetFileNameWithoutExtension(slide.Slide) : null);
        targets.RemoveWhere(target => folders.Any(folder => IsWithin(target, folder)));
        while (targets.Count > MaxMounts && targets.Max(DepthOf) is > 2 and var deepest)
            targets = [.. targets.Select(target => DepthOf(target) == deepest ? Path.GetDirectoryName(target)! : target)];
    }

    /// <summary>Gets the files and folders to mount, outermost first.</summary>
    public IEnumerable<string> Targets => targets.OrderBy(DepthOf).ThenBy(target => target, StringComparer.Ordinal).Take(MaxMounts);

    /// <summary>Returns true if a path leads through one of the links. It is then visible, and cannot be mounted itself.</summary>
    public bool Shows(string path) => links.Any(link => IsWithin(path, link));

    /// <summary>Gets the links that the sandbox lacks on the way to the targets, such as <c>/archive</c> for a disk elsewhere.</summary>
    /// <param name="mounts">All that the sandbox mounts.</param>
    public IEnumerable<KeyValuePair<string, string>> FindAliases(IReadOnlyCollection<string> mounts)
    {
        var aliases = new SortedDictionary<string, string>(StringComparer.Ordinal);
        var (mounted, above) = (mounts.Select(Path.TrimEndingDirectorySeparator).ToHashSet(), mounts.SelectMany(ListPrefixes).ToHashSet());
        foreach (var link in links)
        {
            var (path, target) = (link, RealPath.Of(link));
            for (var hops = 0; hops < RealPath.MaxHops && path != target; hops++)
                path = Follow(path, target);
        }

        return aliases.Take(MaxAliases);

        // Takes the first link of a path, as the sandbox will.
        string Follow(string path, string target)
        {
            var isMounted = false;
            foreach (var prefix in ListPrefixes(path))
            {
                var next = isMounted ? ReadLink(prefix) : above.Contains(prefix) || RealPath.Of(prefix) == prefix ? null
                    : aliases[prefix] = RealPath.Of(prefix);
                if (next is not null)
                    return next + path[prefix.Length..];
                isMounted |= mounted.Contains(prefix);
            }

            // A relative link leads elsewhere in the sandbox if its own folder is named through a link.
            if (!isMounted && !above.Contains(path))
                aliases[path] = target;
            return target;
        }
    }

    private static int DepthOf(string path) => path.AsSpan().Count('/');

    private static bool IsWithin(string path, string folder) =>
        (path + '/').StartsWith(Path.TrimEndingDirectorySeparator(folder) + '/', StringComparison.Ordinal);

    private static IEnumerable<string> ListPrefixes(string path) =>
        Enumerable.Range(1, path.Length).Where(end => end == path.Length || path[end] == '/').Select(end => path[..end]);

    private static string? ReadLink(string path) => new FileInfo(path).LinkTarget is { } target
        ? Path.TrimEndingDirectorySeparator(Path.GetFullPath(target, Path.GetDirectoryName(path)!)) : null;

    /// <summary>Returns true for a store, and false for a folder of slides that only has a contract in it.</summary>
    private static bool HasStore(string folder) => SlideStoreFolder.IsStore(folder) && Directory.Exists(SlideStoreFolder.BagsIn(folder));

    private bool IsClosed(string real) => real == "/" || closed.Any(folder => IsWithin(real, folder));

    /// <param name="only">The name of the only folder below it that is searched; null: all are.</param>
    private void Search(string folder, string? only = null)
    {
        var real = RealPath.Of(folder);
        if (!Directory.Exists(folder) || closed.Contains(real) || HasStore(folder) || !seen.Add(real))
            return;
        try
        {
            foreach (var entry in new DirectoryInfo(folder).GetFileSystemInfos("*", Visible)
                .Where(entry => only is null || entry is FileInfo || entry.Name == only))
            {
                if (entry.LinkTarget is null && entry is DirectoryInfo)
                {
                    Search(entry.FullName);
                }
                else if (entry.LinkTarget is not null && RealPath.Of(entry.FullName) is var target && IsShowable(target))
                {
                    links.Add(entry.FullName);
                    targets.Add(target);
                    Search(target);
                }
            }
        }
        catch (Exception fault) when (fault is IOException or UnauthorizedAccessException)
        {
            // The worker names the folders that it cannot read.
        }
    }

    /// <summary>Returns true for folders and for files with content; pipes, sockets and devices have no length.</summary>
    private bool IsShowable(string target) =>
        !IsClosed(target) && (Directory.Exists(target) || new FileInfo(target) is { Exists: true, Length: > 0, LinkTarget: null });
}
