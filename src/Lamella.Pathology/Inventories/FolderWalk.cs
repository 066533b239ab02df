namespace Lamella.Pathology;

/// <summary>Visits every file under a folder once, and says of each whether it is a slide, a part of one, or something else.</summary>
internal sealed class FolderWalk
{
    /// <summary>A file server's snapshots can have millions of files, so a skipped folder with more is one entry.</summary>
    private const int MaxSkippedFiles = 1000;

    private const string MiraxEnding = ".mrxs", MiraxIndex = "Slidedat.ini";

    /// <summary>The limit on the depth ends a cycle of links.</summary>
    private static readonly EnumerationOptions AllBelow =
        new() { RecurseSubdirectories = true, MaxRecursionDepth = 16, AttributesToSkip = FileAttributes.None };

    private readonly HashSet<string> seen = [];
    private readonly string root;
    private readonly string? except;
    private readonly ShareRetryOptions retry;
    private readonly CancellationToken cancellation;

    /// <param name="except">A folder to skip: the store, if it is inside.</param>
    public FolderWalk(string root, string? except, ShareRetryOptions retry, CancellationToken cancellation)
    {
        this.root = root;
        this.except = except is null ? null : ResolveLinks(except);
        this.retry = retry;
        this.cancellation = cancellation;
        Enter(root);
        Files.Sort((one, other) => string.CompareOrdinal(one.Path, other.Path));
    }

    /// <summary>Gets the files in ordinal order. Slides, also those of formats that an extraction refuses, have no reason.</summary>
    public List<FoundFile> Files { get; } = [];

    /// <summary>Lists the files under a folder that is skipped, or the folder alone if they are many.</summary>
    public static List<string> ListSkipped(string folder)
    {
        try
        {
            var files = Directory.EnumerateFiles(folder, "*", AllBelow).Take(MaxSkippedFiles + 1).ToList();
            return files.Count > MaxSkippedFiles ? [folder] : files;
        }
        catch (Exception fault) when (fault is UnauthorizedAccessException or IOException)
        {
            return [folder];
        }
    }

    /// <summary>Gets why a file is skipped whatever it contains; null if it is not.</summary>
    public static string? FindSkipReason(string file) =>
        SkippedNames.OfFile(Path.GetFileName(file)) ?? (SkippedNames.IsUndecodable(file) ? InventoryReasons.NotUtf8 : null);

    private static string ResolveLinks(string path)
    {
        var full = Path.TrimEndingDirectorySeparator(Path.GetFullPath(path));
        var parent = Path.GetDirectoryName(full);
        if (parent is null || !Path.Exists(full))
            return full;
        var target = new DirectoryInfo(full).ResolveLinkTarget(returnFinalTarget: true)?.FullName;
        return target is not null ? ResolveLinks(target) : Path.Combine(ResolveLinks(parent), Path.GetFileName(full));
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

    /// <summary>A store contains pictures of slides, and no slides.</summary>
    private static bool IsOwnFolder(string[] files, string[] folders)
    {
        var isStore = Has(files, SlideStoreFolder.ContractName) && Has(folders, "private");
        return isStore || Has(files, SlideStoreFolder.PilotName);
    }

    private static bool Has(string[] paths, string name) =>
        paths.Any(path => Path.GetFileName(path).Equals(name, StringComparison.OrdinalIgnoreCase));

    /// <summary>Any ending that is not known as that of a document or a table may be a scanner's.</summary>
    private static string DescribeOther(string file)
    {
        var ending = Path.GetExtension(file);
        if (UnsupportedFormats.HasFeatures(file))
            return InventoryReasons.OfFeatureFormat(ending);

        var isEnding = ending.Length > 1 && ending.Any(char.IsLetter);
        return isEnding && DicomSeries.IsCandidate(file) ? InventoryReasons.OfFormat(ending) : InventoryReasons.NoSlide;
    }

    private void Enter(string folder)
    {
        cancellation.ThrowIfCancellationRequested();
        if (Open(folder) is not var (files, folders))
            return;

        if (IsOwnFolder(files, folders))
        {
            Add(folder, InventoryReasons.OwnFolder);
            return;
        }

        AddFiles(files, isOfMirax: Has(files, MiraxIndex));
        var byParts = FindSlidesWithParts(files);
        foreach (var inner in folders.Order(StringComparer.Ordinal))
            AddFolder(inner, byParts.GetValueOrDefault(Path.GetFileName(inner)));
    }

    /// <returns>The files and folders in a folder; null if it is not read.</returns>
    private (string[] Files, string[] Folders)? Open(string folder)
    {
        try
        {
            var real = ResolveLinks(folder);
            if (real != except && seen.Add(real))
                return ShareRetry.Run(retry, () => (Directory.GetFiles(folder), Directory.GetDirectories(folder)), cancellation);

            Add(folder, real == except ? InventoryReasons.OwnFolder : InventoryReasons.LinkedAgain);
        }
        catch (Exception fault) when (fault is UnauthorizedAccessException or IOException)
        {
            Add(folder, InventoryReasons.NotPermitted);
        }

        return null;
    }

    /// <summary>Finds the slides whose parts are in a folder beside them, by the name of that folder.</summary>
    private static Dictionary<string, string> FindSlidesWithParts(string[] files)
    {
        var slides = new Dictionary<string, string>(StringComparer.OrdinalIgnoreCase);
        foreach (var file in files)
        {
            if (Path.GetExtension(file).Equals(MiraxEnding, StringComparison.OrdinalIgnoreCase))
                slides[Path.GetFileNameWithoutExtension(file)] = file;
            else if (UnsupportedFormats.FindFolderOfParts(file) is { } parts)
                slides[parts] = file;
        }

        return slides;
    }

    /// <param name="slide">The file that stands for the series; null if the series is no slide.</param>
    private void AddDicom(string file, string? slide)
    {
        if (slide is null)
            Add(file, InventoryReasons.NoSlide);
        else if (slide == file)
            Add(file, reason: "");
        else
            Add(file, reason: "", partOf: slide);
    }

    private void AddFiles(string[] files, bool isOfMirax)
    {
        var seriesOf = DicomSeries.FindIn(files.Where(file => FindSkipReason(file) is null));
        foreach (var file in files)
        {
            if (FindSkipReason(file) is { } reason)
                Add(file, reason);
            else if (seriesOf.TryGetValue(file, out var slide))
                AddDicom(file, slide);
            else if (SlideEndings.All.Contains(Path.GetExtension(file)) || UnsupportedFormats.Contains(file) || MayLinkToSlides(file))
                Add(file, reason: "");
            else
                Add(file, isOfMirax ? InventoryReasons.NoMiraxFile : DescribeOther(file));
        }
    }

    /// <param name="slide">The slide whose parts the folder has; null for none.</param>
    private void AddFolder(string folder, string? slide)
    {
        if (SkippedNames.IsUndecodable(folder))
            Add(folder, InventoryReasons.NotUtf8);
        else if (SkippedNames.OfFolder(Path.GetFileName(folder)) is { } reason)
            ListSkipped(folder).ForEach(file => Add(file, reason));
        else if (slide is not null)
            ListSkipped(folder).ForEach(file => Add(file, reason: "", partOf: slide));
        else if (UnsupportedFormats.HasFeatures(folder))
            Add(folder, DescribeOther(folder));
        else if (UnsupportedFormats.Contains(folder))
            Add(folder, reason: "");
        else
            Enter(folder);
    }

    private void Add(string path, string reason, string? partOf = null) =>
        Files.Add(new FoundFile(Relative(path)) { Reason = reason, PartOf = partOf is null ? null : Relative(partOf) });

    private string Relative(string path) => Path.GetRelativePath(root, path).Replace(Path.DirectorySeparatorChar, '/');
}
