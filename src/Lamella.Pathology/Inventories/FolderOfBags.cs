namespace Lamella.Pathology;

/// <summary>Lists every file under a folder of features, and gives the bags their patients by the rule for slides.</summary>
internal sealed class FolderOfBags(string folder)
{
    /// <summary>Gets the bags of all formats, in ordinal order.</summary>
    public IReadOnlyList<NamedFile> Bags { get; } = [.. BagFiles.ListAllFormats(folder).Select(file => NamedFile.OfBag(folder, file))];

    /// <summary>Stops if the files of several formats have patients, because these may be the features of different runs.</summary>
    /// <param name="bags">What <see cref="Match"/> has found.</param>
    public static IEnumerable<InventoryDoubt> ListFormatDoubts(IEnumerable<FoundFile> bags)
    {
        var formats = bags.Where(bag => bag.Patient.Length > 0).GroupBy(bag => BagFiles.EndingOf(bag.Path)).ToList();
        if (formats.Count < 2)
            yield break;

        var counts = formats.Select(format => $"{Readable.Counted(CountPatients(format), "patient")} in {format.Key} files");
        var read = formats.Find(format => format.Any(bag => bag.IsUsed))?.Key;
        var words = $"The folder has features in several formats, which may be from different runs: of {string.Join(", and of ", counts)}. "
            + $"Only the {read} files would be read.";
        yield return new InventoryDoubt(words, IsStop: true)
        {
            Check = DataChecks.Bags,
            ByOption = "Keep one format in the folder, and move the other files out.",
        };
    }

    /// <summary>Matches the bags of all formats, and then uses the format with most patients.</summary>
    /// <param name="isolatesPatients">See <see cref="JoinedTables.IsolatesPatients"/>.</param>
    public List<FoundFile> Match(SlidePatients links, bool isolatesPatients) =>
        KeepOneFormat([.. Bags.Select(bag => Describe(bag, isolatesPatients ? links.MatchInIsolation(bag) : links.Match(bag)))]);

    /// <summary>Takes each bag for a patient of its own, as a folder without a table needs.</summary>
    public List<FoundFile> NameAfterFiles() =>
        KeepOneFormat([.. Bags.Select(bag => new FoundFile(bag.Path) { Patient = NameSlide(bag), Slide = NameSlide(bag) })]);

    /// <summary>Adds all other files to the bags.</summary>
    public ImmutableArray<FoundFile> AddOthers(IEnumerable<FoundFile> bags)
    {
        var files = bags.ToList();
        var known = Bags.Select(bag => bag.Path).ToHashSet();
        var hasFolders = known.Any(path => path.Contains('/'));
        foreach (var file in Directory.GetFiles(folder).Where(file => !known.Contains(Path.GetFileName(file))))
            files.Add(new FoundFile(Path.GetFileName(file)) { Reason = FolderWalk.FindSkipReason(file) ?? DescribeOther(file) });
        foreach (var inner in Directory.GetDirectories(folder))
        {
            var paths = FolderWalk.ListSkipped(inner).Select(path => Path.GetRelativePath(folder, path).Replace('\\', '/'));
            foreach (var path in paths.Where(path => !known.Contains(path)))
                files.Add(new FoundFile(path) { Reason = DescribeInner(path, Path.GetFileName(inner), hasFolders) });
        }

        return [.. files.OrderBy(file => file.Path, StringComparer.Ordinal)];
    }

    private static FoundFile Describe(NamedFile bag, FileMatch match) => match.Describe(bag.Path) with { Slide = NameSlide(bag) };

    /// <summary>The folders of two patients may have files of one name, so such a slide's name includes its folder.</summary>
    private static string NameSlide(NamedFile bag) =>
        BagFiles.IsUnnamed(bag.Path) ? BagFiles.NameOf(bag.Path) : Path.ChangeExtension(bag.Path, null);

    private static int CountPatients(IEnumerable<FoundFile> bags) => bags.DistinctBy(bag => bag.Patient).Count();

    private static List<FoundFile> KeepOneFormat(List<FoundFile> bags)
    {
        var formats = bags.Where(bag => bag.IsUsed).ToLookup(bag => BagFiles.EndingOf(bag.Path));
        var ending = BagFiles.Endings.MaxBy(format => CountPatients(formats[format]))!;
        var reason = InventoryReasons.OfOtherBags(ending);
        return bags.ConvertAll(bag => bag.IsUsed && BagFiles.EndingOf(bag.Path) != ending ? bag with { Reason = reason } : bag);
    }

    /// <param name="hasFolders">Whether the bags are in folders of their own.</param>
    private static string DescribeInner(string path, string subfolder, bool hasFolders)
    {
        if ((SkippedNames.OfFolder(subfolder) ?? SkippedNames.OfPath(path)) is { } skipped)
            return skipped;
        var isBag = BagFiles.Endings.Contains(BagFiles.EndingOf(path));
        return isBag && !hasFolders ? InventoryReasons.InSubfolder : DescribeOther(path);
    }

    private static string DescribeOther(string file)
    {
        var ending = BagFiles.EndingOf(file);
        return ending.Length > 1 ? $"{InventoryReasons.NoBag}: {ending}" : InventoryReasons.NoBag;
    }
}
