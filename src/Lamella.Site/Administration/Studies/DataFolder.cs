namespace Lamella.Site;

/// <summary>
/// Lists what people may choose in the console: the files and folders directly in the hospital's data folder, and the stores that the
/// site has extracted. The console names a choice, never a path, and learns no name below these, which might be a patient's.
/// </summary>
internal sealed class DataFolder
{
    /// <summary>Start of the names of extracted stores.</summary>
    private const string Extracted = "extracted/";

    private readonly SiteFolder site;

    /// <param name="root">The folder; null if the administrator has named none.</param>
    /// <exception cref="LamellaException">The folder is missing, or contains the site's keys.</exception>
    public DataFolder(string? root, SiteFolder site)
    {
        (Root, this.site) = (root is null ? null : Path.TrimEndingDirectorySeparator(Path.GetFullPath(root)), site);
        Uploads = new UploadedTables(site);
        if (Root is not null && !Directory.Exists(Root))
            throw new LamellaException(ErrorCodes.FileMissing, $"The data folder '{root}' does not exist.", "Correct --data.");
        if (Root is not null
            && !Path.GetRelativePath(RealPath.Of(Root), RealPath.Of(site.FullName)).StartsWith("..", StringComparison.Ordinal))
            throw new LamellaException(ErrorCodes.UsageWrong, $"The data folder '{root}' contains the site's folder with its keys.",
                "Name a folder with only tables and slides for --data.");
    }

    public string? Root { get; }

    public UploadedTables Uploads { get; }

    /// <summary>Gets the policy, whose archives can be chosen like folders of slides.</summary>
    public SitePolicies? Policies { get; init; }

    public DataChoices List()
    {
        var files = NamesIn(Root, Directory.EnumerateFiles);
        var pilots = ListPilots();
        var pilotStores = pilots.Select(pilot => $"{pilot}/{PilotMap.StoreName}").Where(name => HasBags(PathOf(name)));
        var folders = NamesIn(Root, Directory.EnumerateDirectories).Concat(pilotStores).ToLookup(name => HasBags(PathOf(name)));
        return new DataChoices(Root is not null, [.. files.Union(NamesIn(Uploads.Folder, Directory.EnumerateFiles)).Where(IsTable)],
            [.. folders[false].Except(pilots),
                .. (Policies?.ListArchives() ?? []).Select(archive => ArchivedSlide.Prefix + archive.Name)],
            [.. NamesIn(site.Stores, Directory.EnumerateDirectories).Select(name => Extracted + name), .. folders[true]],
            files.FindAll(name => name.EndsWith(".json", StringComparison.OrdinalIgnoreCase)));
    }

    /// <summary>Lists the folders that pilots have left.</summary>
    public List<string> ListPilots() => NamesIn(Root, Directory.EnumerateDirectories).FindAll(name => PilotMap.IsPilot(PathOf(name)));

    /// <summary>Gets the full path of a choice.</summary>
    /// <param name="kind">Selects the choices that are allowed.</param>
    /// <exception cref="LamellaException">It is not among them.</exception>
    public string Require(string name, Func<DataChoices, IReadOnlyList<string>> kind) => !kind(List()).Contains(name)
        ? throw new LamellaException(ErrorCodes.FileMissing, $"The data folder has no '{name}'.",
            kind(List()) is [_, ..] names ? $"Choose one of: {string.Join(", ", names)}."
                : "Ask the administrator to put it into the site's data folder.")
        : PathOf(name);

    /// <summary>Returns true if a name stands for a store that the site has extracted itself.</summary>
    public static bool IsExtracted(string name) => name.StartsWith(Extracted, StringComparison.Ordinal);

    /// <summary>Gets the full path of a name that <see cref="List"/> has returned.</summary>
    public string PathOf(string name)
    {
        if (IsExtracted(name))
            return Path.Combine(site.Stores, name[Extracted.Length..]);
        return ArchivedSlide.IsArchived(name) ? name : Uploads.Find(name) ?? Path.Combine(Root!, name);
    }

    private static bool IsTable(string name) => UploadedTables.Endings.Contains(Path.GetExtension(name).ToLowerInvariant());

    private static List<string> NamesIn(string? folder, Func<string, IEnumerable<string>> list) => !Directory.Exists(folder) ? []
        : [.. list(folder).Select(path => Path.GetFileName(path)).Where(name => name[0] != '.').Order(StringComparer.Ordinal)];

    private static bool HasBags(string folder)
    {
        try
        {
            return SlideStoreFolder.BagsIn(folder) is var bags && Directory.Exists(bags)
                && (SlideStoreFolder.IsStore(folder) || BagFiles.List(bags).Count > 0);
        }
        catch (UnauthorizedAccessException)
        {
            return false;
        }
    }
}

/// <summary>Lists what people may choose in the console.</summary>
/// <param name="HasFolder">Whether the administrator has named a data folder.</param>
/// <param name="Folders">Folders that may contain slides, and archives.</param>
/// <param name="Bags">Slide stores and folders of feature bags.</param>
/// <param name="Contracts">Files that may be extraction contracts.</param>
internal sealed record DataChoices(bool HasFolder, IReadOnlyList<string> Tables, IReadOnlyList<string> Folders, IReadOnlyList<string> Bags,
    IReadOnlyList<string> Contracts);
