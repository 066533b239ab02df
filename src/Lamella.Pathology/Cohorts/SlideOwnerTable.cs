namespace Lamella.Pathology;

/// <summary>Reads the table that links slides to patients.</summary>
internal static class SlideOwnerTable
{
    internal const string OnePatientRemedy = "Correct the table, so that each slide has one patient. For a tissue microarray, first export "
        + "each core as a picture of its own, for example with QuPath.";

    /// <summary>
    /// Reads all slides and their patients in file order, before a study selects among them. It is empty if the map has no slide table,
    /// because bags are then named after patients.
    /// </summary>
    /// <exception cref="LamellaException">The table is missing or invalid, or a slide has two patients.</exception>
    public static IReadOnlyList<SlideOfPatient> Read(string folder, SiteMap map)
    {
        if (map.Slides is not { } slides)
            return [];
        var table = DelimitedTable.Read(folder, EntryOf(folder, map, slides));
        if (new[] { slides.Slide, slides.Patient }.Where(c => !table.Has(c)).ToList() is { Count: > 0 } absent)
            throw new LamellaException(ErrorCodes.ColumnUnknown, $"The slide table '{slides.File}' "
                + $"has no column {string.Join(", ", absent.Select(c => $"'{c}'.{Spelling.Suggest(c, table.Columns)}"))}",
                "Correct 'slides' in the site's map.");
        return List(table, slides);
    }

    /// <summary>Checks the slide table, if the map has one.</summary>
    /// <param name="table">The table; null if it is unreadable.</param>
    /// <exception cref="LamellaException">As for <see cref="Read"/>.</exception>
    internal static void Validate(string folder, SiteMap map, DelimitedTable? table) =>
        _ = table is null ? Read(folder, map) : List(table, map.Slides!);

    /// <summary>Gets the slide that a cell names. A path of Windows names one on another computer.</summary>
    internal static string NameIn(string cell) => cell[(cell.LastIndexOf('\\') + 1)..];

    /// <summary>Gets how the slide table is read: as the map says, if it is one of the patient tables.</summary>
    internal static TableMap EntryOf(string folder, SiteMap map, SlideTableMap slides)
    {
        var sheets = map.Tables.Where(table => table.File == slides.File).ToList();
        if (sheets.Count == 0)
            return new TableMap(slides.File, slides.Patient);
        var withSlides = sheets.Count > 1 ? sheets.Find(sheet => DelimitedTable.Read(folder, sheet, [])?.Has(slides.Slide) is true) : null;
        return (withSlides ?? sheets[0]) with { Patient = slides.Patient };
    }

    private static List<SlideOfPatient> List(DelimitedTable table, SlideTableMap slides)
    {
        var owner = new Dictionary<string, string>();
        var all = new List<SlideOfPatient>();
        foreach (var row in table.Rows)
        {
            var slide = NameIn(table.Cell(row, slides.Slide));
            var patient = table.Cell(row, slides.Patient);

            // Rows of further visits name no slide.
            if (slide.Length == 0)
                continue;
            if (owner.TryAdd(slide, patient))
                all.Add(new SlideOfPatient(slide, patient));
            else if (owner[slide] != patient)
                throw new LamellaException(ErrorCodes.PatientContradicts, $"The slide table '{slides.File}' lists a slide for two "
                    + $"patients, in line {row.Line}.", OnePatientRemedy);
        }

        return all;
    }
}
