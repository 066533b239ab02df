using System.Collections.Frozen;

namespace Lamella.Pathology;

/// <summary>The files found in a folder.</summary>
/// <param name="Slides">Possible slides, including those of unsupported formats, relative to the folder, in ordinal order.</param>
/// <param name="OtherFiles">Number of other files, which are skipped.</param>
/// <param name="Unreadable">Folders without read permission, relative to the folder.</param>
public sealed record SlideFolderContent(IReadOnlyList<string> Slides, int OtherFiles, IReadOnlyList<string> Unreadable);

/// <summary>Searches a folder for slides.</summary>
public static class SlideSearch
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

    /// <summary>Lists slides. Follows each link to a folder once, and skips hidden files and folders.</summary>
    /// <param name="except">A folder to skip: the store, if it is inside.</param>
    /// <param name="retry">How long to wait for a network share.</param>
    /// <exception cref="LamellaException">The folder is missing or unreadable, or contains no slides.</exception>
    public static SlideFolderContent List(string folder, string? except = null, ShareRetryOptions? retry = null,
        CancellationToken cancellationToken = default)
    {
        if (!Directory.Exists(folder))
            throw new LamellaException(ErrorCodes.FileMissing, $"The folder '{folder}' does not exist.", File.Exists(folder) ? "This is a "
                + "file. To examine one slide: ./lamella slides inspect FILE" : "Check the path, and that the network share is mounted.");
        var search = new Search(folder, except is null ? null : Real(except), retry ?? new ShareRetryOptions(), cancellationToken);
        search.Enter(folder);
        if (search.Unreadable.Contains("."))
            throw new LamellaException(ErrorCodes.SlideUnreachable, "This user has no permission to "
                + $"read the folder '{folder}'.", "Give read permission to the user that runs Lamella.");
        if (search.Slides.Count == 0)
            throw new LamellaException(ErrorCodes.FileMissing, $"No slides found in '{folder}'.", search.Unreadable.Count > 0
                ? $"This user has no permission to read {Readable.Counted(search.Unreadable.Count, "folder")} in it. Give read permission "
                    + "to the user that runs Lamella."
                : $"Check the path. Slides are DICOM files, or have one of these extensions: {string.Join(' ', Extensions.Order())}");
        search.Slides.Sort(StringComparer.Ordinal);
        return new SlideFolderContent(search.Slides, search.Others, search.Unreadable);
    }

    private static string Real(string path)
    {
        var full = Path.TrimEndingDirectorySeparator(Path.GetFullPath(path));
        var parent = Path.GetDirectoryName(full);
        if (parent is null || !Path.Exists(full))
            return full;
        var target = new DirectoryInfo(full).ResolveLinkTarget(returnFinalTarget: true)?.FullName;
        return target is not null ? Real(target) : Path.Combine(Real(parent), Path.GetFileName(full));
    }

    private sealed class Search(string root, string? except, ShareRetryOptions retry, CancellationToken cancellationToken)
    {
        private readonly HashSet<string> seen = [];

        public List<string> Slides { get; } = [];

        public List<string> Unreadable { get; } = [];

        public int Others { get; private set; }

        public void Enter(string folder)
        {
            cancellationToken.ThrowIfCancellationRequested();
            string[] files, folders;
            try
            {
                var real = Real(folder);
                if (real == except || !seen.Add(real))
                    return;
                (files, folders) = ShareRetry.Run(retry, () => (Directory.GetFiles(folder), Directory.GetDirectories(folder)),
                    cancellationToken);
            }
            catch (Exception fault) when (fault is UnauthorizedAccessException or IOException)
            {
                Unreadable.Add(Path.GetRelativePath(root, folder));
                return;
            }

            // A store contains images of slides, not slides.
            if (files.Any(file => Path.GetFileName(file) == "contract.json") && folders.Any(inner => Path.GetFileName(inner) == "private"))
                return;
            if (files.Any(file => Path.GetFileName(file) == SlideStoreFolder.PilotName))
                return;

            var dicom = DicomSeries.FindIn(files.Where(file => !IsHidden(file)));
            Slides.AddRange(dicom.Slides.Select(file => Path.GetRelativePath(root, file)));
            foreach (var file in files.Where(file => !IsHidden(file) && !dicom.Files.Contains(file)))
            {
                if (Extensions.Contains(Path.GetExtension(file)) || UnsupportedFormats.Contains(file) || MayLinkToSlides(file))
                    Slides.Add(Path.GetRelativePath(root, file));
                else
                    Others++;
            }

            // The folder next to a MIRAX slide contains its parts.
            var parts = files.Where(f => Path.GetExtension(f).Equals(".mrxs", StringComparison.OrdinalIgnoreCase))
                .Select(f => Path.ChangeExtension(f, null)).ToHashSet();
            foreach (var inner in folders.Where(inner =>
                !IsHidden(inner) && !parts.Contains(inner) && !UnsupportedFormats.HoldsPartsOf(inner, files)).Order(StringComparer.Ordinal))
            {
                if (UnsupportedFormats.Contains(inner))
                    Slides.Add(Path.GetRelativePath(root, inner));
                else
                    Enter(inner);
            }
        }

        /// <summary>Returns true for a link whose target is missing, unless its name is that of another kind of file.</summary>
        private static bool MayLinkToSlides(string file)
        {
            try
            {
                return DicomSeries.IsCandidate(file) && File.ResolveLinkTarget(file, returnFinalTarget: true) is { Exists: false };
            }
            catch (Exception fault) when (fault is IOException or UnauthorizedAccessException)
            {
                return true;
            }
        }

        private static bool IsHidden(string path) => Path.GetFileName(path).StartsWith('.');
    }
}
