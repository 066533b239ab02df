namespace Lamella.Cli;

/// <summary>A table of patients with its further sheets, as a draft reads it.</summary>
internal sealed class PatientSheets
{
    private readonly string data;

    /// <exception cref="LamellaException">The table is missing or invalid.</exception>
    public PatientSheets(StudyDraftRequest request)
    {
        data = StudyDrafter.DataFolder(request);
        Table = new DraftTables(request, data, onNote: _ => { }).Read()[0];
    }

    public DraftTable Table { get; }

    /// <summary>Gets the columns of all sheets.</summary>
    public List<DraftColumn> Columns =>
        [.. Table.Columns.Concat(Table.Joined.SelectMany(joined => joined.Table.Columns)).DistinctBy(column => column.Name)];

    /// <summary>Gets whether a folder has features that were extracted already, and not slides.</summary>
    public static bool HasFeatures(string folder)
    {
        var bags = SlideStoreFolder.BagsIn(folder);
        return Directory.Exists(bags) && SlideStoreFolder.ListBags(bags).Count > 0;
    }

    /// <summary>Finds the column with the patient's id.</summary>
    /// <param name="named">Its name; empty to guess it.</param>
    /// <exception cref="LamellaException">There is no such column.</exception>
    public string FindPatientColumn(string named) => DraftPlan.FindPatients([Table], new DraftOptions { Patients = [named] })[0].Name;

    /// <summary>Lists the sheets as a map names them, with paths in full.</summary>
    public ImmutableArray<TableMap> ToMaps(string patient) => [.. ListSheets(patient).Select(ToMap)];

    /// <summary>Finds the column after which a folder's bags are named; null if they are named after the patients.</summary>
    /// <exception cref="LamellaException">No row has a bag.</exception>
    public SlideTableMap? LinkBags(string folder, string patient)
    {
        var names = BagStore.Open(folder).Patients.ToHashSet(ComposedText.Comparer);
        foreach (var sheet in ListSheets(patient))
        {
            var ids = CommonColumns.Named(sheet.Table, sheet.Patient)!;
            if (TableOfSlides.FindBagColumn(sheet.Table with { BagNames = names }, ids) is { } column)
                return new SlideTableMap(ToMap(sheet).File, column.Name, sheet.Patient);
        }

        if (CommonColumns.Named(Table, patient)!.Cells.Any(names.Contains))
            return null;
        throw new LamellaException(ErrorCodes.SlideTableInvalid, $"No row of '{Table.File}' names a file of features in '{folder}'.",
            $"Add a column with the files' names, such as {PrintableText.Of(names.First())}.");
    }

    /// <summary>Finds each slide's patient, and gets the job that extracts with the same links.</summary>
    /// <exception cref="LamellaException">The folder has no slides, or no row has one.</exception>
    public async Task<(SlidesJob Job, SlideLinks Links)> LinkSlidesAsync(SlidesJob job, string patient, ConfinedJobs workers,
        CancellationToken cancellation)
    {
        var tables = ToMaps(patient);
        var links = await workers.AskAsync(new LinksJob(job.Slides, tables, job.SlideColumn), LinksJob.Answer.Read, _ => { }, cancellation);
        var table = tables[links.Table];
        var linked = job with
        {
            Table = table.File,
            Sheet = table.Sheet,
            HeaderRow = table.HeaderRow,
            PatientColumn = table.Patient,
            SlideColumn = links.SlideColumn,
        };
        return (linked, links);
    }

    private IEnumerable<JoinedTable> ListSheets(string patient) => Table.Joined.Prepend(new JoinedTable(Table, patient));

    private TableMap ToMap(JoinedTable sheet) =>
        new(Path.GetFullPath(sheet.Table.File, data), sheet.Patient) { Sheet = sheet.Table.Sheet, HeaderRow = sheet.Table.HeaderRow };
}
