namespace Lamella.Protocols;

/// <summary>A hospital's table with a row for each slide, and with the columns that only its slide store has.</summary>
internal sealed class TableOfSlides
{
    private const string SlideColumn = "slide", PatientColumn = "patient", NameColumn = "name";

    private readonly DraftTable own;

    /// <summary>For each row, that of the hospital's table and that of the store's; null if the store has none for it.</summary>
    private readonly List<(int Own, int? Stored)> origins = [];

    /// <param name="id">The table's column with the patient's id.</param>
    public TableOfSlides(DraftTable table, string id)
    {
        own = table;
        var ids = CommonColumns.Named(table, id)!;
        StainColumn = DraftStain.FindColumn(table);
        JoinStore(ids);

        var added = (table.Store?.Columns ?? []).Where(column => column.Name is not (SlideColumn or PatientColumn or NameColumn))
            .Where(column => CommonColumns.Find(table, column.Name) is null)
            .Select(column => new DraftColumn(column.Name, [.. origins.Select(origin => ReadStore(column.Name, origin.Stored))])).ToList();
        StoreColumns = [.. added.Select(column => column.Name)];
        var repeated = table.WithRows([.. origins.Select(origin => origin.Own)]);
        Table = repeated with { Columns = repeated.Columns.AddRange(added) };

        var names = FindBagColumn(table, ids) ?? ids;
        Slides = origins.ConvertAll(origin => table.Store is null ? names.Cells[origin.Own] : ReadStore(SlideColumn, origin.Stored));
        var slidesOfRow = origins.CountBy(origin => origin.Own).ToDictionary();
        StatedStains = origins.ConvertAll(origin => ReadStain(StainColumn, origin, slidesOfRow[origin.Own]));

        var documented = CommonColumns.Find(table, Stains.Column);
        var stains = origins.Select(origin => ReadStain(documented, origin, slidesOfRow[origin.Own]));
        SureStains = [.. stains.Select(stain => stain == Stains.Unnamed ? "" : stain)];
    }

    public DraftTable Table { get; }

    /// <summary>Gets the names of the columns that the store adds.</summary>
    public HashSet<string> StoreColumns { get; }

    /// <summary>Gets the hospital's column that holds stains, or seems to; null for none.</summary>
    public DraftColumn? StainColumn { get; }

    /// <summary>Gets each row's slide; empty for none.</summary>
    public List<string> Slides { get; }

    /// <summary>Gets each row's stain; empty if nothing states it.</summary>
    public List<string> StatedStains { get; }

    /// <summary>Gets each row's stain without the guesses, by which no slide is left out.</summary>
    public List<string> SureStains { get; }

    /// <summary>Gets the column that names the bags; null if the patients' own does.</summary>
    public static DraftColumn? FindBagColumn(DraftTable table, DraftColumn patients)
    {
        if (table.BagColumn is { } chosen)
        {
            // Ids that are files' names, with their endings, are not in the bags' names.
            var areInNames = chosen == patients.Name && !patients.Cells.Any(SlideCell.HasFileEnding);
            return areInNames ? null : CommonColumns.Find(table, chosen);
        }

        // A program that builds its own table gives only the bags' names.
        int Named(DraftColumn column) => column.Cells.Distinct().Count(cell => NamesBag(table, cell));
        return table.BagNames.Count > 0 && table.Columns.MaxBy(Named) is { } best && Named(best) > Named(patients) ? best : null;
    }

    /// <summary>Gets the row of the hospital's table that a row repeats.</summary>
    public int OriginOf(int row) => origins[row].Own;

    public bool HasBag(int row) => own.Store is null ? NamesBag(own, Slides[row]) : Slides[row].Length > 0;

    private static bool NamesBag(DraftTable table, string cell) => SlideCell.ListNames(cell)
        .Any(name => table.BagNames.Contains(name) || table.BagNames.Contains(Path.GetFileNameWithoutExtension(name)));

    /// <summary>Gives each row the slides that it names; all those of its patient, if no column names slides.</summary>
    private void JoinStore(DraftColumn ids)
    {
        var storeRows = Enumerable.Range(0, own.Store?.Columns[0].Cells.Length ?? 0).ToList();
        var storeNames = storeRows.ConvertAll(row => ReadStore(NameColumn, row));
        var ofPatient = storeRows.ToLookup(row => ReadStore(PatientColumn, row));
        IEnumerable<int> ListNamed(DraftColumn column, int row) =>
            ofPatient[ids.Cells[row]].Where(stored => SlideCell.Split(column.Cells[row]).Any(name => IsSameName(storeNames[stored], name)));

        var withSlides = Enumerable.Range(0, ids.Cells.Length).Where(row => ofPatient.Contains(ids.Cells[row])).ToList();
        int CountPatients(IEnumerable<int> rows) => rows.DistinctBy(row => ids.Cells[row]).Count();
        int CountNamed(DraftColumn column) => CountPatients(withSlides.Where(row => ListNamed(column, row).Any()));
        var best = own.Columns.MaxBy(CountNamed)!;
        var isNamed = 2 * CountNamed(best) > CountPatients(withSlides);

        foreach (var (row, patient) in ids.Cells.Index())
        {
            var slides = isNamed ? ListNamed(best, row) : ofPatient[patient];
            origins.AddRange(slides.Cast<int?>().DefaultIfEmpty().Select(stored => (row, stored)));
        }
    }

    private static bool IsSameName(string stored, string cell) => cell.Length > 0
        && (stored == cell || Path.GetFileNameWithoutExtension(stored) == cell || Path.GetFileNameWithoutExtension(cell) == stored);

    private string ReadStore(string column, int? row) => row is { } at ? CommonColumns.Find(own.Store!, column)?.Cells[at] ?? "" : "";

    /// <summary>The hospital's word on one slide overrules the store's. Where a row names a whole case, the store knows better.</summary>
    private string ReadStain(DraftColumn? column, (int Own, int? Stored) origin, int slidesOfRow)
    {
        var written = column?.Cells[origin.Own] ?? "";
        var found = ReadStore(Stains.Column, origin.Stored);
        string[] inOrder = slidesOfRow == 1 ? [written, found] : [found, written];
        return inOrder.FirstOrDefault(Stains.IsStated, "");
    }
}
