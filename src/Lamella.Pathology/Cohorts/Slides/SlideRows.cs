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
    private readonly Lazy<string?> column;
    private readonly bool isSlideTable;
    private readonly bool isOnePatient;

    /// <param name="patient">The only patient whose rows may be looked at; null for all.</param>
    public SlideRows(JoinedTables joined, DelimitedTable table, SiteMap map, IEnumerable<StudySlide> slides, string? patient)
    {
        isOnePatient = patient is not null;
        this.joined = joined;
        Table = table;
        isSlideTable = table == joined.SlideTable;
        var patients = slides.GroupBy(slide => slide.Patient).Where(own => joined.AllRowsOf(table, own.Key).Count > 0).ToList();
        column = new(() => isSlideTable || map.Slides is null ? map.Slides?.Slide : FindColumn([.. patients.Take(MaxSampled)]));
        var withSeveral = patients.FindAll(own => own.Count() > 1);
        var conditions = joined.ConditionsOf(table, patient)
            .Select(c => MarksSlides(c, withSeveral) ? c with { DividesPatients = true } : c);
        Conditions = [.. conditions.Where(condition => condition.SelectsSlides)];
    }

    public DelimitedTable Table { get; }

    /// <summary>Gets whether the table's rows say which slide they are about.</summary>
    public bool NamesSlides => column.Value is not null;

    /// <summary>Gets the conditions that choose among a patient's slides by this table.</summary>
    public List<RowCondition> Conditions { get; }

    /// <summary>Gets the rows that name a slide, selected or not.</summary>
    public List<TableRow> Of(StudySlide slide) => column.Value is { } names ? Find(slide, names) : [];

    /// <summary>Lists the different values that some rows state in a column.</summary>
    public List<string> ListValues(string name, IEnumerable<TableRow> rows) =>
        [.. rows.Select(row => Table.Cell(row, name)).Where(cell => cell.Length > 0 && !MissingValue.IsUsualMark(cell, []))
            .DistinctBy(CodeNormaliser.KeyOf)];

    /// <summary>Gets whether a condition's column ticks some slides of a patient, and is empty for the others.</summary>
    private bool MarksSlides(RowCondition condition, List<IGrouping<string, StudySlide>> patients)
    {
        // A column with several values, such as the hospital, may be stated once for all slides of a patient.
        bool HasOneValue() => !isOnePatient && ListValues(condition.Column, Table.Rows).Count == 1;
        if (patients.Count == 0 || !(condition.IsAboutSlides || HasOneValue()))
            return false;
        bool IsTicked(StudySlide slide) => Of(slide).Exists(row => condition.Judge(row) is true);
        return patients.Exists(own => own.Any(IsTicked) && own.Any(slide => !IsTicked(slide) && Of(slide).Count > 0));
    }

    private List<TableRow> Find(StudySlide slide, string candidate) =>
        joined.AllRowsOf(Table, slide.Patient).FindAll(row => IsNameOf(slide, Table.Cell(row, candidate)));

    private bool IsNameOf(StudySlide slide, string cell)
    {
        if (!isSlideTable)
            return SlideCell.Split(cell).Any(name => KeyOf(name, slide) == KeyOf(slide.Name, slide));

        // A store's table has pseudonyms. Any other has the names by which the bags were found.
        return SlideCell.ListNames(cell).Contains(joined.IsStore ? slide.Slide : slide.Name);
    }

    private string? FindColumn(List<IGrouping<string, StudySlide>> patients)
    {
        if (isOnePatient)
            return FindOwnColumn([.. patients.SelectMany(own => own)]);

        int CountNamed(string candidate) => patients.Count(own => own.Any(slide => Find(slide, candidate).Count > 0));

        // Slides with small numbers for names match some cells of any column, but not those of most patients.
        var best = Table.Columns.Where(candidate => candidate != Table.Map.Patient && Table.Has(candidate)).MaxBy(CountNamed);
        return best is not null && 2 * CountNamed(best) > patients.Count ? best : null;
    }

    /// <summary>Finds the column that names most of one patient's slides. A small number counts only under a heading for slides.</summary>
    private string? FindOwnColumn(List<StudySlide> own)
    {
        const int MaxChanceDigits = 3;
        int CountNamed(string candidate)
        {
            var isForSlides = candidate.Contains("slide", StringComparison.OrdinalIgnoreCase);
            var distinctive = own.Where(slide => isForSlides || slide.Name.Length > MaxChanceDigits || !slide.Name.All(char.IsDigit));
            return distinctive.Count(slide => Find(slide, candidate).Count > 0);
        }

        var best = Table.UniqueColumns.Where(candidate => candidate != Table.Map.Patient).MaxBy(CountNamed);
        return best is not null && CountNamed(best) > 0 ? best : null;
    }

    /// <summary>Gets a slide's name without the ending of its file or bag, which tables may or may not have.</summary>
    private static string KeyOf(string cell, StudySlide slide)
    {
        var ending = Path.GetExtension(cell);
        var hasEnding = SlideSearch.Extensions.Contains(ending) || ending == Path.GetExtension(slide.BagFile);
        return CodeNormaliser.KeyOf(hasEnding ? cell[..^ending.Length] : cell);
    }
}
