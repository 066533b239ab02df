namespace Lamella.Worker;

/// <summary>Describes a slide store before its extraction, so that a study can be drafted and checked first.</summary>
internal sealed record PlannedStore(StudyExtraction Extraction, ImmutableArray<FoundFile> Slides)
{
    /// <summary>Gets the store's table of slides. It has what files say of stain and specimen only for slides that were read.</summary>
    /// <param name="present">The table that the store has now; null for none.</param>
    public DraftTable ToTable(DraftTable? present)
    {
        List<DraftColumn> columns =
        [
            new("slide", [.. Slides.Select(slide => slide.Path)]),
            new("patient", [.. Slides.Select(slide => ComposedText.Of(slide.Patient))]),
            new("name", [.. Slides.Select(slide => ComposedText.Of(slide.Name))]),
        ];
        if (present is null)
            return new DraftTable(SlideStoreFolder.SlidesName, [.. columns]);

        var names = CommonColumns.Named(present, "name")!.Cells;
        foreach (var column in present.Columns.ExceptBy(columns.ConvertAll(known => known.Name), other => other.Name))
        {
            var byName = names.Zip(column.Cells).ToLookup(pair => pair.First, pair => pair.Second);
            columns.Add(new(column.Name, [.. Slides.Select(slide => byName[slide.Name].FirstOrDefault(""))]));
        }

        return present with { Columns = [.. columns] };
    }
}
