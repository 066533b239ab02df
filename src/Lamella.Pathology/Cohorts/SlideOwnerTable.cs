namespace Lamella.Pathology;

/// <summary>Finds the table that links slides to patients.</summary>
internal static class SlideOwnerTable
{
    /// <summary>Says why the map's slide table could not be joined, if that is so.</summary>
    /// <exception cref="LamellaException">The table is missing or invalid.</exception>
    public static void RequireReadable(string folder, SiteMap map, JoinedTables joined)
    {
        if (map.Slides is not { } slides || joined.SlideTable is not null)
            return;

        var table = DelimitedTable.Read(folder, EntryOf(folder, map, slides));
        var absent = new[] { slides.Slide, slides.Patient }.Where(column => !table.Has(column));
        var names = absent.Select(column => $"'{column}'.{Spelling.Suggest(column, table.Columns)}");
        throw new LamellaException(ErrorCodes.ColumnUnknown, $"The slide table '{slides.File}' has no column {string.Join(", ", names)}",
            "Correct 'slides' in the site's map.");
    }

    /// <summary>Gets how the slide table is read: as the map says, if it is one of the patient tables.</summary>
    public static TableMap EntryOf(string folder, SiteMap map, SlideTableMap slides)
    {
        var sheets = map.Tables.Where(table => table.File == slides.File).ToList();
        if (sheets.Count == 0)
            return new TableMap(slides.File, slides.Patient);
        var withSlides = sheets.Count > 1 ? sheets.Find(sheet => DelimitedTable.Read(folder, sheet, [])?.Has(slides.Slide) is true) : null;
        return (withSlides ?? sheets[0]) with { Patient = slides.Patient };
    }
}
