namespace Lamella.Worker;

/// <summary>One hospital's cohort, with the place of each of its rows and files.</summary>
internal sealed class InventoriedSite
{
    private readonly List<InventoryDoubt> doubts = [];

    /// <param name="cohort">A cohort that was read from its tables, and not from a roster.</param>
    /// <param name="listed">The files from which the map's store is extracted; null to take them from its catalogue.</param>
    public InventoriedSite(StudyProtocol protocol, SiteSource source, Cohort cohort, ImmutableArray<FoundFile>? listed)
    {
        Source = source;
        Cohort = cohort;
        Places = new CohortInventory(protocol, source.Map, cohort);
        var readsSlides = protocol.Inputs.Bags is not null || ExclusionReasons.DependsOnSlides(protocol);
        if (readsSlides && source.Map.Bags.Length > 0)
            Files = FoundFile.CompleteParts([.. Places.Judge(listed ?? ListFiles())]);
    }

    public SiteSource Source { get; }

    public Cohort Cohort { get; }

    public CohortInventory Places { get; }

    public JoinedTables Tables => Cohort.Tables!;

    public ImmutableArray<FoundFile> Files { get; } = [];

    /// <summary>Gets what the matching of its bags could not decide.</summary>
    public IReadOnlyList<InventoryDoubt> Doubts => doubts;

    public string BagFolder => Path.GetFullPath(Path.Combine(Source.Folder, Source.Map.Bags));

    /// <inheritdoc cref="Inventory.SlideColumn"/>
    public string? SlideColumn => Tables.IsStore ? null : Source.Map.Slides?.Slide ?? "";

    public string FindPath(DelimitedTable table) => Path.GetFullPath(Path.Combine(Source.Folder, table.Map.File));

    /// <summary>Lists the columns of its tables, without those of the ids.</summary>
    public IEnumerable<string> ListColumns() => Places.Tables
        .SelectMany(table => table.Columns.Where(name => !name.Equals(table.Map.Patient, StringComparison.OrdinalIgnoreCase)))
        .Distinct();

    /// <summary>Reads a patient's first value in a column; empty if she has none.</summary>
    public string ReadCell(string patient, string column)
    {
        if (Places.Tables.FirstOrDefault(own => own.Has(column)) is not { } table)
            return "";
        return Tables.RowsOf(table, patient).Select(row => table.Cell(row, column)).FirstOrDefault(cell => cell.Length > 0, "");
    }

    private ImmutableArray<FoundFile> ListFiles()
    {
        if (!Directory.Exists(BagFolder))
            return [];
        if (Tables.IsStore)
            return ListStored();

        var folder = new FolderOfBags(BagFolder);
        if (Source.Map.MatchNames is not true)
            return folder.AddOthers(ListNamed(folder));

        var links = folder.Link(Source.Map, Tables);
        var bags = folder.Match(links, Tables.IsolatesPatients);
        doubts.AddRange(FileDoubts.ListMissing(links, bags));
        return folder.AddOthers(bags);
    }

    /// <summary>Lists a store's slides. A worker that sees only its bags and its table takes the names from that.</summary>
    private ImmutableArray<FoundFile> ListStored()
    {
        var rows = SlideStore.ReadRows(Path.GetDirectoryName(BagFolder)!);
        if (rows.Count > 0)
            return [.. rows.Select(StoredFiles.Describe)];

        var slides = ListedSlides.Read(Source.Folder, Source.Map, Tables);
        return [.. slides.Select(Describe)];

        static FoundFile Describe(StudySlide slide) => new($"{slide.Slide}/{slide.Name}") { Patient = slide.Patient, Slide = slide.Slide };
    }

    /// <summary>Lists the bags of a map that wants their exact names, and warns of those that only their spelling keeps out.</summary>
    private List<FoundFile> ListNamed(FolderOfBags folder)
    {
        var bags = folder.MatchExactly(Source.Folder, Source.Map, Tables);
        var unnamed = bags.Where(bag => !bag.IsUsed).Select(bag => bag.Path).ToHashSet();
        var fitting = unnamed.Count == 0 ? [] : TryMatch(folder).FindAll(bag => bag.IsUsed && unnamed.Contains(bag.Path));
        if (fitting is [var example, ..])
        {
            var words = $"{Readable.Counted(fitting.Count, "file")} of features would have a patient, but for letter case or the text "
                + $"around the id, for example {PrintableText.Of(example.Path)}.";
            const string Remedy = "To use such files, add to the site's map: matchNames: true";
            doubts.Add(new InventoryDoubt(words, IsStop: false) { ByOption = Remedy });
        }

        return bags;
    }

    /// <returns>Nothing for a table whose slides differ only in letter case, and so need their exact names.</returns>
    private List<FoundFile> TryMatch(FolderOfBags folder)
    {
        try
        {
            return folder.Match(Source.Map, Tables);
        }
        catch (LamellaException fault) when (fault.Code == ErrorCodes.SlideTableInvalid)
        {
            return [];
        }
    }
}
