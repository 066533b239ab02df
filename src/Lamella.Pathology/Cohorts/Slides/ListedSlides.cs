namespace Lamella.Pathology;

/// <summary>
/// The slides of a map with their patients and bags, before a study selects among them. A store's extraction has matched its slides.
/// Other bags are matched here, once for the study and for its inventory.
/// </summary>
internal sealed class ListedSlides
{
    private readonly string place;
    private readonly BagReadOptions reading;
    private readonly FolderOfBags? bags;
    private readonly SlidePatients? links;
    private readonly List<FoundFile> matched = [];

    /// <param name="folder">The folder at which the map's paths start.</param>
    /// <param name="joined">The map's tables; null if it has none, and each bag is a patient.</param>
    /// <exception cref="LamellaException">The map's table of slides gives a slide two patients.</exception>
    public ListedSlides(string folder, SiteMap map, JoinedTables? joined)
    {
        place = Path.Combine(folder, map.Bags);
        reading = BagReadOptions.Of(map);

        // A missing folder is reported when the bags are opened.
        if (map.Bags.Length == 0 || !Directory.Exists(place))
            return;

        if (joined is { IsStore: true })
        {
            Slides = joined.SlideTable is { } table ? ListStored(table, map.Slides!) : [];
            return;
        }

        bags = new FolderOfBags(place);
        links = joined is null ? null : Link(map, joined, bags);
        matched = links is null ? bags.NameAfterFiles() : bags.Match(links, joined!.IsolatesPatients);
        Slides = [.. matched.Where(file => file.IsUsed).Select(Describe)];
    }

    public List<StudySlide> Slides { get; private set; } = [];

    /// <summary>Lists the slides that the table names and the folder lacks.</summary>
    public List<MissingSlide> ListMissing() => links is null ? [] : MissingSlide.List(links, matched);

    /// <summary>Lists what the matching could not decide, or did not find.</summary>
    public IEnumerable<InventoryDoubt> ListDoubts() =>
        links is null ? [] : FolderOfBags.ListFormatDoubts(matched).Concat(FileDoubts.ListMissing(links, matched));

    /// <summary>Lists the stops for bags that two patients could own.</summary>
    public IEnumerable<InventoryDoubt> ListRivalries() => FileDoubts.ListRivalries(matched);

    /// <summary>Lists every file of the folder, or every slide of the store, with its patient.</summary>
    public ImmutableArray<FoundFile> ListFiles()
    {
        if (bags is not null)
            return bags.AddOthers(matched);
        if (!Directory.Exists(place))
            return [];

        // A worker that sees only a store's bags and its table takes the names from that.
        var rows = SlideStore.ReadRows(Path.GetDirectoryName(Path.TrimEndingDirectorySeparator(Path.GetFullPath(place)))!);
        if (rows.Count > 0)
            return [.. rows.Select(StoredFiles.Describe)];
        return [.. Slides.Select(slide => new FoundFile($"{slide.Slide}/{slide.Name}") { Patient = slide.Patient, Slide = slide.Slide })];
    }

    /// <summary>Takes the slides that the store will have in place of its present ones, which keep their pseudonyms.</summary>
    /// <param name="planned">The files that have a patient.</param>
    public void Plan(IReadOnlyList<FoundFile> planned)
    {
        var stored = Slides.ToDictionary(slide => slide.Slide);
        Slides = [.. planned.Select(file => FindStored(file) with { Patient = file.Patient, Name = file.Name, FileName = file.Name })];

        StudySlide FindStored(FoundFile file) => stored.GetValueOrDefault(file.Slide ?? "")
            ?? new(file.Patient, file.Slide ?? file.Path, BagFile: "", reading) { CodedAs = SampleCodes.Read(file.Path, file.Cell) };
    }

    /// <summary>Gets whether an extraction wrote the map's slide table. A worker may see nothing else of the store.</summary>
    public static bool IsOfStore(string folder, SiteMap map)
    {
        var bags = Path.TrimEndingDirectorySeparator(Path.GetFullPath(Path.Combine(folder, map.Bags)));
        if (map.Slides is not { } slides || Path.GetDirectoryName(bags) is not { } store)
            return false;
        var ofStore = SlideStoreFolder.In(map, store);
        return ofStore.Bags == bags && ofStore.Slides == slides with { File = Path.GetFullPath(Path.Combine(folder, slides.File)) };
    }

    private static SlidePatients Link(SiteMap map, JoinedTables joined, FolderOfBags bags)
    {
        var table = joined.SlideTable ?? joined.Tables[0];
        var named = joined.SlideTable is null ? null : map.Slides;
        return new SlidePatients(table, named?.Patient ?? table.Map.Patient, named?.Slide, bags.Bags) { Owners = map.Owners ?? [] };
    }

    private StudySlide Describe(FoundFile file) => new(file.Patient, file.Slide!, Path.Combine(place, file.Path), reading)
    {
        Name = file.Cell.Length > 0 ? SlideCell.NameIn(file.Cell) : file.Slide!,
        FileName = file.Slide!,
        CodedAs = SampleCodes.Read(file.Path, file.Cell),
    };

    private List<StudySlide> ListStored(DelimitedTable table, SlideTableMap columns)
    {
        var slides = new List<StudySlide>();
        foreach (var row in table.Rows)
        {
            string Stated(string column) => table.Has(column) ? table.Cell(row, column) : "";
            var excluded = Stated(SlideTableFile.ExcludedColumn);
            var slide = excluded.Length > 0 ? excluded : Stated(columns.Slide);
            if (slide.Length == 0)
                continue;

            var ownName = Stated(SlideTableFile.NameColumn);
            var name = ownName.Length > 0 ? ownName : slide;
            var coded = Stated(SlideTableFile.CodedColumn);
            var listed = new StudySlide(Stated(columns.Patient), slide, Path.Combine(place, $"{slide}.h5"), reading)
            {
                Name = name,
                FileName = name,
                Glass = Stated(SlideTableFile.GlassColumn),
                CodedAs = coded.Length > 0 ? coded : SampleCodes.Read(name, Stated(SlideTableFile.GlassColumn)),
                IsOutlined = Stated(SlideTableFile.OutlinedColumn).Length > 0,
                IsOfTwoPatients = Stated(SlideTableFile.TwoPatientsColumn).Length > 0,
            };
            slides.Add(excluded.Length > 0 ? listed.Mark(SlideUse.ExcludedByHand, "excluded by a pathologist") : listed);
        }

        return [.. slides.DistinctBy(slide => (slide.Patient, slide.Slide))];
    }
}
