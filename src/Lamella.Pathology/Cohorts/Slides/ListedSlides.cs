namespace Lamella.Pathology;

/// <summary>Lists the slides of a map with their patients and bags, before a study selects among them.</summary>
internal static class ListedSlides
{
    /// <param name="table">The map's slide table; null if bags are named after patients.</param>
    /// <returns>Nothing if the folder of bags is missing, which is reported when the bags are opened.</returns>
    public static List<StudySlide> Read(string folder, SiteMap map, DelimitedTable? table)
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
