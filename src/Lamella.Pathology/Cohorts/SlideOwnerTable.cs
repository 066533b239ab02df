namespace Lamella.Pathology;

/// <summary>Reads the table that links slides to patients.</summary>
public static class SlideOwnerTable
{
    /// <summary>
    /// Reads slides and their patients in file order; empty if the map has no slide table, because bags are then named after patients.
    /// </summary>
    /// <exception cref="LamellaException">The table is missing or invalid, or a slide has two patients.</exception>
    public static IReadOnlyList<SlideOfPatient> Read(string folder, SiteMap map)
    {
        if (map.Slides is not { } slides)
            return [];
        var sheets = map.Tables.Where(t => t.File == slides.File).ToList();
        var entry = (sheets.Count > 1 ? sheets.Find(t => DelimitedTable.Read(folder, t).Has(slides.Slide)) : null)
            ?? sheets.FirstOrDefault()
            ?? new TableMap(slides.File, slides.Patient) { IsLiteral = map.Tables.Any(t => t.IsLiteral) };
        var table = DelimitedTable.Read(folder, entry);
        if (new[] { slides.Slide, slides.Patient }.Where(c => !table.Has(c)).ToList() is { Count: > 0 } absent)
            throw new LamellaException(ErrorCodes.ColumnUnknown, $"The slide table '{slides.File}' "
                + $"has no column {string.Join(", ", absent.Select(c => $"'{c}'.{Spelling.Suggest(c, table.Columns)}"))}",
                "Correct 'slides' in the site's map.");
        var owner = new Dictionary<string, string>();
        var all = new List<SlideOfPatient>();
        foreach (var row in table.Rows)
        {
            var (slide, patient) = (table.Cell(row, slides.Slide), table.Cell(row, slides.Patient));

            // A path of Windows names a slide on another computer, and rows of further visits name none.
            slide = slide[(slide.LastIndexOf('\\') + 1)..];
            if (slide.Length == 0)
                continue;
            if (owner.TryAdd(slide, patient))
                all.Add(new SlideOfPatient(slide, patient));
            else if (owner[slide] != patient)
                throw new LamellaException(ErrorCodes.PatientContradicts, $"The slide table '{slides.File}' lists a slide for two "
                    + $"patients, in line {row.Line}.", "Correct the table, so that each slide has one patient.");
        }

        return all;
    }
}
