namespace Lamella.Pathology;

/// <summary>A slide that a table names and the folder lacks, of a patient who has others.</summary>
internal sealed record MissingSlide(string Patient, string Name, int Line)
{
    public static List<MissingSlide> List(SlidePatients links, IReadOnlyList<FoundFile> files)
    {
        if (links.SlideColumn is not { } column)
            return [];

        var found = files.Select(file => file.Cell).ToHashSet(StringComparer.OrdinalIgnoreCase);
        var withSlide = files.Where(file => file.IsUsed).Select(file => file.Patient).ToHashSet(ComposedText.Comparer);
        var named = from row in links.Table.Rows
                    from slide in SlideCell.Split(links.Table.Cell(row, column))
                    where !found.Contains(slide) && !MissingValue.IsUsualMark(slide, [])
                    select new MissingSlide(links.Table.Cell(row, links.PatientColumn), slide, row.Line);
        return [.. named.Where(slide => withSlide.Contains(slide.Patient))];
    }
}
