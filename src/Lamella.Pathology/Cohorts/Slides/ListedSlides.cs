namespace Lamella.Pathology;

/// <summary>Lists the slides of a map with their patients and bags, before a study selects among them.</summary>
internal static class ListedSlides
{
    /// <summary>Lists the slides that the map's store will have. Those that it has already keep their pseudonyms.</summary>
    /// <param name="planned">The files that have a patient.</param>
    public static List<StudySlide> Plan(string folder, SiteMap map, JoinedTables joined, IReadOnlyList<FoundFile> planned)
    {
        var stored = joined.SlideTable is null ? [] : Read(folder, map, joined).ToDictionary(slide => slide.Slide);
        return [.. planned.Select(file => stored.TryGetValue(file.Slide ?? "", out var slide) ? Relink(slide, file) : Describe(file))];

        static StudySlide Relink(StudySlide slide, FoundFile file) => slide with { Patient = file.Patient, Name = file.Name };

        StudySlide Describe(FoundFile file) =>
            new(file.Patient, file.Slide ?? file.Path, BagFile: "", BagReadOptions.Of(map)) { Name = file.Name };
    }

    /// <returns>Nothing if the folder of bags is missing, which is reported when the bags are opened.</returns>
    public static List<StudySlide> Read(string folder, SiteMap map, JoinedTables joined)
    {
        var place = Path.Combine(folder, map.Bags);
        if (!MatchesNames(folder, map) || !Directory.Exists(place))
            return ReadNamed(folder, map, joined.SlideTable);

        var reading = BagReadOptions.Of(map);
        var matched = new FolderOfBags(place).Match(map, joined).Where(file => file.IsUsed);
        return [.. matched.Select(file => new StudySlide(file.Patient, file.Slide!, Path.Combine(place, file.Path), reading)
        {
            Name = file.Cell.Length > 0 ? SlideOwnerTable.NameIn(file.Cell) : file.Slide!,
        })];
    }

    /// <summary>Gets whether the map's bags are matched like slides. Those of a store were matched by its extraction.</summary>
    public static bool MatchesNames(string folder, SiteMap map) => map is { MatchNames: true, Bags.Length: > 0 } && !IsOfStore(folder, map);

    /// <summary>Lists the bags that have exactly the names of a table's slides, or else of patients.</summary>
    /// <param name="table">The map's slide table; null if bags are named after patients.</param>
    public static List<StudySlide> ReadNamed(string folder, SiteMap map, DelimitedTable? table)
    {
        var place = Path.Combine(folder, map.Bags);
        if (map.Bags.Length == 0 || !Directory.Exists(place))
            return [];
        var bags = new BagFolder(place);
        var reading = BagReadOptions.Of(map);
        var isStore = IsOfStore(folder, map);
        var slides = new List<StudySlide>();
        foreach (var row in table?.Rows ?? [])
        {
            string Stated(string column) => isStore && table!.Has(column) ? table.Cell(row, column) : "";
            var excluded = Stated(SlideTableFile.ExcludedColumn);
            var slide = excluded.Length > 0 ? excluded : SlideOwnerTable.NameIn(table!.Cell(row, map.Slides!.Slide));
            if (slide.Length == 0)
                continue;
            var ownName = Stated(SlideTableFile.NameColumn);
            var listed = new StudySlide(table!.Cell(row, map.Slides!.Patient), slide, bags.FileOf(bags.NameOf(slide)), reading)
            {
                Name = ownName.Length > 0 ? ownName : slide,
                Glass = Stated(SlideTableFile.GlassColumn),
                IsOutlined = Stated(SlideTableFile.OutlinedColumn).Length > 0,
            };
            slides.Add(excluded.Length > 0 ? listed.Mark(SlideUse.ExcludedByHand, "excluded by a pathologist") : listed);
        }

        if (slides.Count > 0)
            return [.. slides.DistinctBy(slide => (slide.Patient, slide.Slide))];
        foreach (var file in bags.Files)
        {
            var patient = Path.GetFileNameWithoutExtension(file);
            slides.Add(new StudySlide(patient, patient, file, reading));
        }

        return slides;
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
}
