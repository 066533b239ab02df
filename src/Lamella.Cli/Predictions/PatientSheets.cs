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
    public List<DraftColumn> Columns => [.. Table.AllColumns.DistinctBy(column => column.Name)];

    /// <summary>Gets whether a folder has features that were extracted already. A model's weights may lie among slides too.</summary>
    public static bool HasFeatures(string folder)
    {
        const int MaxSlidesPerBag = 2;
        var place = SlideStoreFolder.BagsIn(folder);
        var bags = Directory.Exists(place) ? BagFiles.List(place).Count : 0;
        if (bags == 0 || place != folder)
            return bags > 0;

        // Thumbnails are plain pictures, so only scanners' formats count.
        var search = new EnumerationOptions { RecurseSubdirectories = true, MaxRecursionDepth = 2 };
        var slides = Directory.EnumerateFiles(folder, "*", search).Select(file => Path.GetExtension(file).ToLowerInvariant())
            .Where(ending => SlideEndings.All.Contains(ending) && ending is not (".png" or ".jpg" or ".jpeg"));
        return !slides.Skip(MaxSlidesPerBag * bags).Any();
    }

    public bool Has(string name) => Table.AllColumns.Any(column => column.Name.Equals(name, StringComparison.OrdinalIgnoreCase));

    /// <summary>Finds the column with the patient's id, and asks for it unless exactly one could be it.</summary>
    /// <param name="named">Its name; empty if nobody has named it.</param>
    /// <param name="folder">The slides or features; null for none.</param>
    /// <exception cref="LamellaException">There is no such column, or nobody can be asked.</exception>
    public async Task<string> AskForPatientColumnAsync(string named, string? folder, PilotTerminal? terminal)
    {
        var table = Table with { FileNames = DraftTables.SampleNames(folder) };
        var found = IdColumns.List(table);
        if (named.Length > 0 || terminal is not { CanAsk: true } || found.Count == 1)
            return DraftPlan.FindPatients([table], new DraftOptions { Patients = [named] })[0].Name;

        if (found.Count > 1)
            terminal.Say(string.Join('\n', found.Select(IdColumns.DescribeOption).Prepend($"\n{IdColumns.DescribeChoice(table, found)}")));
        List<string> names = [.. found.Concat(Table.Columns).Select(column => column.Name).Distinct()];
        return await terminal.ChooseAsync("Which column has the patient's id?", "--id COLUMN", names);
    }

    /// <summary>Lists the sheets as a map names them, with paths in full.</summary>
    public ImmutableArray<TableMap> ToMaps(string patient) => DraftTables.ToMaps(Table, patient, data);

    /// <summary>Turns a criterion, as <c>--include</c> spells it, into a map's filter: its column, and the cells that meet it.</summary>
    /// <exception cref="LamellaException">The criterion is invalid, or no row meets it.</exception>
    public KeyValuePair<string, ImmutableArray<string>> ToFilter(string written)
    {
        var (name, _) = DraftCriteria.Split(written, Columns);
        var tables = Table.Joined.Select(joined => joined.Table).Prepend(Table);
        var table = tables.FirstOrDefault(own => CommonColumns.Find(own, name) is not null) ?? Table;
        var criteria = new DraftCriteria([written], [table], new CommonColumns([table]));
        var column = CommonColumns.Named(table, name)!;
        return new(column.Name, [.. column.Cells.Where((_, row) => criteria.Includes(table, row)).Distinct()]);
    }

    /// <summary>Takes the inventory of the table and a store, whose slides have their patients already.</summary>
    public Inventory TakeInventoryOfStore(string store, string patient)
    {
        var table = SlidePatients.Read(ToMaps(patient)[0], slideColumn: "", owners: null);
        var ids = table.Patients.ToHashSet(ComposedText.Comparer);
        var files = SlideStore.ReadRows(store).Select(StoredFiles.Describe)
            .Select(file => file.IsUsed && !ids.Contains(file.Patient) ? file with { Reason = InventoryReasons.NoRow } : file);
        return TableInventory.Take(table, [.. files], withdrawn: ImmutableHashSet<string>.Empty) with { SlideColumn = null };
    }

    /// <summary>Takes the inventory of a folder of slides, and gets the job that extracts those with a patient.</summary>
    /// <exception cref="LamellaException">The folder has no slides, or no row has one.</exception>
    public async Task<(SlidesJob Job, Inventory Inventory)> LinkSlidesAsync(SlidesJob job, string patient, ConfinedJobs workers,
        CancellationToken cancellation)
    {
        var tables = ToMaps(patient);
        var links = await new SlideExtraction(workers, 1, cluster: null, TimeProvider.System).LinkAsync(job, tables, cancellation);
        var table = tables[links.Table];
        var linked = job with
        {
            Table = table.File,
            Sheet = table.Sheet,
            HeaderRow = table.HeaderRow,
            PatientColumn = table.Patient,
            SlideColumn = links.Inventory.SlideColumn,
            SkipsUnlinked = true,
        };
        return (linked, links.Inventory);
    }
}
