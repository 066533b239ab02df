using System.Collections.Frozen;

namespace Lamella.Pathology;

/// <summary>The files found in a folder.</summary>
/// <param name="Slides">Possible slides, including those of unsupported formats, relative to the folder, in ordinal order.</param>
/// <param name="OtherFiles">Number of other files, which are skipped.</param>
/// <param name="Unreadable">Folders without read permission, relative to the folder.</param>
internal sealed record SlideFolderContent(IReadOnlyList<string> Slides, int OtherFiles, IReadOnlyList<string> Unreadable);

/// <summary>Searches a folder for slides.</summary>
internal static class SlideSearch
{
    /// <summary>File extensions of slides: vendor pyramids, DICOM, plain images.</summary>
    public static FrozenSet<string> Extensions => SlideEndings.All;

    /// <summary>Gets whether a file exists and has the extension or the mark of a slide. Nothing in it is parsed.</summary>
    public static bool LooksLikeSlide(string file)
    {
        try
        {
            return SlideOpener.Resolve(file).Length > 0 && (Extensions.Contains(Path.GetExtension(file)) || DicomHeader.IsDicom(file));
        }
        catch (Exception fault) when (fault is IOException or UnauthorizedAccessException)
        {
            return false;
        }
    }

    /// <summary>
    /// Lists slides. Follows each link to a folder once, and skips hidden files, bins, snapshots and other programs' small pictures.
    /// </summary>
    /// <param name="except">A folder to skip: the store, if it is inside.</param>
    /// <param name="retry">How long to wait for a network share.</param>
    /// <exception cref="LamellaException">The folder is missing or unreadable, or contains no slides.</exception>
    public static SlideFolderContent List(string folder, string? except = null, ShareRetryOptions? retry = null,
        CancellationToken cancellationToken = default) =>
        Summarise(folder, Walk(folder, except, retry ?? new ShareRetryOptions(), cancellationToken));

    /// <summary>Lists every file in ordinal order. All but the slides and their parts have a reason.</summary>
    /// <exception cref="LamellaException">The folder is missing.</exception>
    internal static List<FoundFile> Walk(string folder, string? except, ShareRetryOptions retry, CancellationToken cancellation)
    {
        if (!Directory.Exists(folder))
        {
            var remedy = File.Exists(folder)
                ? "This is a file. To examine one slide: ./lamella slides inspect FILE"
                : "Check the path, and that the network share is mounted.";
            throw new LamellaException(ErrorCodes.FileMissing, $"The folder '{folder}' does not exist.", remedy);
        }

        var files = new FolderWalk(folder, except, retry, cancellation).Files;
        var small = SmallPictures.Find(folder, [.. files.Where(file => file.IsUsedSlide).Select(file => file.Path)]);
        small.UnionWith(SmallPictures.FindMasks(folder, files));
        return files.ConvertAll(file => small.Contains(file.Path) ? file with { Reason = InventoryReasons.SmallPicture } : file);
    }

    /// <exception cref="LamellaException">The folder is unreadable, or contains no slides.</exception>
    internal static SlideFolderContent Summarise(string folder, List<FoundFile> files)
    {
        var unreadable = ListPaths(file => file.Reason == InventoryReasons.NotPermitted);
        if (unreadable.Contains("."))
        {
            throw new LamellaException(ErrorCodes.SlideUnreachable, $"This user has no permission to read the folder '{folder}'.",
                "Give read permission to the user that runs Lamella.");
        }

        var slides = ListPaths(file => file.IsUsedSlide);
        if (slides.Count == 0)
            throw new LamellaException(ErrorCodes.FileMissing, $"No slides found in '{folder}'.", Advise(folder, files, unreadable.Count));

        var others = files.Count(file => file.Reason is not ("" or InventoryReasons.Hidden or InventoryReasons.NotPermitted
            or InventoryReasons.OwnFolder or InventoryReasons.LinkedAgain));
        return new SlideFolderContent(slides, others, unreadable);

        List<string> ListPaths(Predicate<FoundFile> which) =>
            files.FindAll(which).ConvertAll(file => file.Path.Replace('/', Path.DirectorySeparatorChar));
    }

    private static string Advise(string folder, List<FoundFile> files, int unreadable)
    {
        if (unreadable > 0)
        {
            return $"This user has no permission to read {Readable.Counted(unreadable, "folder")} in it. Give read permission to the user "
                + "that runs Lamella.";
        }

        var bags = files.Where(file => BagFiles.Endings.Contains(Path.GetExtension(file.Path)));
        var inner = bags.Where(file => file.Reason == InventoryReasons.NoSlide && file.Path.Contains('/'))
            .Select(bag => Path.GetDirectoryName(Path.Combine(folder, bag.Path))).Distinct().ToList();
        if (inner is [var only])
        {
            var hasMasks = files.Exists(file => file.Reason == InventoryReasons.SmallPicture);
            var ofPictures = hasMasks ? "Its pictures seem to be masks. If they are the slides, give their own folder.\n" : "";
            return $"{ofPictures}If you mean the features, give their own folder: {only}";
        }

        if (inner is [var first, var second, ..])
        {
            return $"There are features in {inner.Count:N0} folders, such as {first} and {second}. Give the one that you mean. "
                + "If the study needs several, copy their files into one folder.";
        }

        var skipped = new InventorySummary(new Inventory([], [.. files])).ListLosses();
        var usual = $"Check the path. Slides are DICOM files, or have one of these extensions: {string.Join(' ', Extensions.Order())}";
        return string.Join('\n', skipped.Append(usual));
    }
}
