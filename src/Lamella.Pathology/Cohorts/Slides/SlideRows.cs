namespace Lamella.Pathology;

/// <summary>
/// Finds the rows of one table that are about a slide. The map names the slide table's column. In another table, it is the column whose
/// cells are most often the names of the patients' slides.
/// </summary>
internal sealed class SlideRows
{
    /// <summary>Slides of this many patients suffice to find the column.</summary>
    private const int MaxSampled = 100;

    private readonly JoinedTables joined;
    private readonly string? column;
    private readonly bool isSlideTable;

    public SlideRows(JoinedTables joined, DelimitedTable table, SiteMap map, IEnumerable<StudySlide> slides)
    {
        this.joined = joined;
        Table = table;
        isSlideTable = table == joined.SlideTable;
        if (map.Slides is { } named)
            column = isSlideTable ? named.Slide : FindColumn(slides);
    }

    public DelimitedTable Table { get; }

    /// <summary>Gets whether the table's rows say which slide they are about.</summary>
    public bool NamesSlides => column is not null;

    /// <summary>Gets the rows that name a slide, selected or not.</summary>
    public List<TableRow> Of(StudySlide slide) => column is null ? [] : Find(slide, column);

    private List<TableRow> Find(StudySlide slide, string candidate) =>
        joined.AllRowsOf(Table, slide.Patient).FindAll(row => IsNameOf(slide, Table.Cell(row, candidate)));

    private bool IsNameOf(StudySlide slide, string cell) =>
        isSlideTable ? SlideOwnerTable.NameIn(cell) == slide.Slide : KeyOf(cell, slide) == KeyOf(slide.Name, slide);

    private string? FindColumn(IEnumerable<StudySlide> slides)
    {
        var patients = slides.GroupBy(slide => slide.Patient).Where(own => joined.AllRowsOf(Table, own.Key).Count > 0)
            .Take(MaxSampled).ToList();
        int CountNamed(string candidate) => patients.Count(own => own.Any(slide => Find(slide, candidate).Count > 0));

        // Slides with small numbers for names match some cells of any column, but not those of most patients.
        var best = Table.Columns.Where(candidate => candidate != Table.Map.Patient && Table.Has(candidate)).MaxBy(CountNamed);
        return best is not null && 2 * CountNamed(best) > patients.Count ? best : null;
    }

    /// <summary>Gets a slide's name without the ending of its file or bag, which tables may or may not have.</summary>
    private static string KeyOf(string cell, StudySlide slide)
    {
        var ending = Path.GetExtension(cell);
        var hasEnding = SlideSearch.Extensions.Contains(ending) || ending == Path.GetExtension(slide.BagFile);
        return CodeNormaliser.KeyOf(hasEnding ? cell[..^ending.Length] : cell);
    }
}
