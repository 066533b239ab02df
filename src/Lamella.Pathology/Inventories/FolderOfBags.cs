namespace Lamella.Pathology;

/// <summary>Lists every file under a folder of features, and gives the bags their patients by the rule for slides.</summary>
internal sealed class FolderOfBags(string folder)
{
    /// <summary>Gets the bags in ordinal order.</summary>
    public IReadOnlyList<NamedFile> Bags { get; } = [.. SlideStoreFolder.ListBags(folder).Select(NamedFile.OfBag)];

    /// <summary>Links the bags with the tables of a map, in the way that the map names.</summary>
    /// <exception cref="LamellaException">The map's table of slides gives a slide two patients.</exception>
    public SlidePatients Link(SiteMap map, JoinedTables joined)
    {
        var table = joined.SlideTable ?? joined.Tables[0];
        var named = joined.SlideTable is null ? null : map.Slides;
        return new SlidePatients(table, named?.Patient ?? table.Map.Patient, named?.Slide, Bags) { Owners = map.Owners ?? [] };
    }

    /// <inheritdoc cref="Link" path="/exception"/>
    public List<FoundFile> Match(SiteMap map, JoinedTables joined) => Match(Link(map, joined), joined.IsolatesPatients);

    /// <param name="isolatesPatients">See <see cref="JoinedTables.IsolatesPatients"/>.</param>
    public List<FoundFile> Match(SlidePatients links, bool isolatesPatients) =>
        [.. Bags.Select(bag => Describe(bag, isolatesPatients ? links.MatchInIsolation(bag) : links.Match(bag)))];

    /// <summary>Gives each bag the patient whose id, or whose cell in the table of slides, is exactly its name.</summary>
    /// <param name="data">The folder at which the map's paths start.</param>
    public List<FoundFile> MatchExactly(string data, SiteMap map, JoinedTables joined)
    {
        var slides = ListedSlides.ReadNamed(data, map, joined.SlideTable)
            .Where(slide => joined.FindPatient(joined.Tables[0], slide.Patient) is not null)
            .ToLookup(slide => Path.GetFileName(slide.BagFile));
        return [.. Bags.Select(bag => slides[bag.Path].FirstOrDefault() is { } slide
            ? new FoundFile(bag.Path) { Patient = slide.Patient, Slide = slide.Slide }
            : FileMatch.None.Describe(bag.Path))];
    }

    /// <summary>Adds all other files to the bags.</summary>
    public ImmutableArray<FoundFile> AddOthers(IEnumerable<FoundFile> bags)
    {
        var files = bags.ToList();
        var known = Bags.Select(bag => bag.Path).ToHashSet();
        foreach (var file in Directory.GetFiles(folder).Where(file => !known.Contains(Path.GetFileName(file))))
            files.Add(new FoundFile(Path.GetFileName(file)) { Reason = FolderWalk.FindSkipReason(file) ?? DescribeOther(file) });
        foreach (var inner in Directory.GetDirectories(folder))
        {
            var paths = FolderWalk.ListSkipped(inner).Select(path => Path.GetRelativePath(folder, path).Replace('\\', '/'));
            files.AddRange(paths.Select(path => new FoundFile(path) { Reason = DescribeInner(path, Path.GetFileName(inner)) }));
        }

        return [.. files.OrderBy(file => file.Path, StringComparer.Ordinal)];
    }

    private static FoundFile Describe(NamedFile bag, FileMatch match) =>
        match.Describe(bag.Path) with { Slide = Path.GetFileNameWithoutExtension(bag.Path) };

    private static bool IsBag(string file) => SlideStoreFolder.BagEndings.Contains(Path.GetExtension(file).ToLowerInvariant());

    private static string DescribeInner(string path, string subfolder) => SkippedNames.OfFolder(subfolder) ?? SkippedNames.OfPath(path)
        ?? (IsBag(path) ? InventoryReasons.InSubfolder : InventoryReasons.NoBag);

    private string DescribeOther(string file)
    {
        if (IsBag(file) && Bags.Count > 0)
            return InventoryReasons.OfOtherBags(Path.GetExtension(Bags[0].Path));
        var ending = Path.GetExtension(file);
        return ending.Length > 1 ? $"{InventoryReasons.NoBag}: {ending.ToLowerInvariant()}" : InventoryReasons.NoBag;
    }
}
