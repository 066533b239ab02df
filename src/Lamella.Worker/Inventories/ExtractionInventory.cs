namespace Lamella.Worker;

/// <summary>Takes the inventory of a folder of slides before their extraction, and asks whether each id is one person.</summary>
internal static class ExtractionInventory
{
    /// <exception cref="LamellaException">The folder has no slides, a table is invalid, or no row has a slide.</exception>
    public static SlideLinks Take(LinksJob asked, CancellationToken cancellation)
    {
        var sheets = ReadSheets(asked.Tables, asked.SlideColumn, asked.Owners);
        var contract = ExtractionContract.Usual;
        using var encoder = new BuiltInEncoder(contract.TileSize, contract.MicronsPerPixel);
        var job = new ExtractionJob
        {
            SlideFolder = asked.Slides,
            Contract = contract,
            Encoder = encoder,
            Overrides = asked.Overrides is { } overrides ? OverrideTable.Read(overrides) : OverrideTable.Empty,
            Withdrawn = (asked.Withdrawn ?? []).ToHashSet(ComposedText.Comparer),
        };
        var folder = new FolderOfSlides(job, asked.Store, cancellation, [.. sheets.Values]);
        RequirePatients(folder);
        var links = folder.Job.Patients;
        var place = sheets.FirstOrDefault(sheet => sheet.Value.Table == links?.Table).Key;
        var isIdGuessed = links is not null && asked.Tables[place].Patient.Length == 0;
        return new SlideLinks(place, Take(folder, isIdGuessed));
    }

    /// <param name="isIdGuessed">Whether nobody has named the column of ids. Naming it answers the question about it.</param>
    public static Inventory Take(FolderOfSlides folder, bool isIdGuessed)
    {
        var links = folder.Job.Patients;
        var inventory = TableInventory.Take(links, folder.ListFiles(), folder.Job.Withdrawn);
        var doubts = inventory.Doubts.ToList();
        if (folder.KeptInBins is [var example, ..])
        {
            var words = $"The store has {Readable.Counted(folder.KeptInBins.Count, "slide")} from a bin or a snapshot, for example "
                + $"{PrintableText.Of(example)}. Studies use such slides until you exclude them with --overrides.";
            doubts.Add(new InventoryDoubt(words, IsStop: false));
        }

        // A store that has its patients keeps them.
        var isOpen = isIdGuessed && !folder.HasStoredPatients;
        if (links is not null && isOpen && FindOtherIds(links) is { } rival)
            doubts.Add(rival);
        else if (links is not null && CheckIds(links, inventory.Files) is { } doubt)
            doubts.Add(doubt with { IsStop = isOpen });
        return inventory with { Doubts = [.. doubts] };
    }

    /// <summary>Stops an extraction whose guessed ids seem not to be people. Other doubts lose only the slides that they name.</summary>
    /// <exception cref="LamellaException"><see cref="ErrorCodes.InventoryDoubtful"/>.</exception>
    public static void RequirePeople(Inventory inventory)
    {
        if (inventory.Doubts.FirstOrDefault(doubt => doubt is { IsStop: true, Check: DataChecks.PatientIds }) is not { } stop)
            return;

        var confirmation = $"If each id is one person, use: --id {ShellWord.Quote(inventory.IdColumns[0])}";
        var step = new NextStep($"{stop.ByOption}\n{confirmation}")
        {
            OnPage = $"Choose the column that names the people under “{FieldLabels.PatientColumn}”.",
        };
        throw new LamellaException(ErrorCodes.InventoryDoubtful, stop.Words, step);
    }

    /// <summary>Reads the tables that may name the slides, by their places.</summary>
    /// <param name="slideColumn">The column that they must have; null for any.</param>
    /// <exception cref="LamellaException">A table is invalid, or none has the column.</exception>
    public static Dictionary<int, SlidePatients> ReadSheets(ImmutableArray<TableMap> tables, string? slideColumn,
        ImmutableSortedDictionary<string, string>? owners)
    {
        var sheets = new Dictionary<int, SlidePatients>();
        foreach (var (place, table) in tables.Index())
        {
            // If no table has the column, reading the last one says so.
            var isLastChance = sheets.Count == 0 && place == tables.Length - 1;
            if (isLastChance || slideColumn is not { Length: > 0 } || SlidePatients.Read(table, "", owners).Table.Has(slideColumn))
                sheets[place] = SlidePatients.Read(table, slideColumn, owners);
        }

        return sheets;
    }

    /// <summary>Adds a slide's name to the error, which only the user of a command may read.</summary>
    private static void RequirePatients(FolderOfSlides folder)
    {
        try
        {
            folder.Job.RequirePatients(folder.Slides);
        }
        catch (LamellaException fault) when (fault.Code == ErrorCodes.SlideTableInvalid)
        {
            var example = $"A slide is called '{PrintableText.Of(folder.Slides[0])}'.";
            throw new LamellaException(fault.Code, $"{fault.Fault} {example}", fault.Remedy);
        }
    }

    /// <summary>Finds a further column that could be the patient's id.</summary>
    private static InventoryDoubt? FindOtherIds(SlidePatients links)
    {
        var table = DraftTables.ColumnsOf(links.Table);
        var guessed = CommonColumns.Named(table, links.PatientColumn)!;
        if (IdColumns.List(table).Find(column => !IdColumns.DivideAlike(guessed, column)) is not { } other)
            return null;

        return new InventoryDoubt(IdColumns.DescribeChoice(table, [guessed, other]), IsStop: true)
        {
            Check = DataChecks.PatientIds,
            ByOption = IdColumns.DescribeOption(other),
        };
    }

    private static InventoryDoubt? CheckIds(SlidePatients links, ImmutableArray<FoundFile> files)
    {
        var table = links.Table;
        var paths = files.Where(file => file.IsUsedSlide).ToLookup(file => file.Patient, file => file.Path, ComposedText.Comparer);
        var rows = table.Rows.ToLookup(row => table.Cell(row, links.PatientColumn), ComposedText.Comparer);
        var patients = links.Patients.Select(id => new CheckedPatient(id, Hospital: "", Outcome: null, paths[id].FirstOrDefault(),
            column => rows[id].Select(row => table.Cell(row, column)).FirstOrDefault(cell => cell.Length > 0, ""))
        {
            Line = rows[id].First().Line,
        });
        var columns = table.Columns.Where(column => !column.Equals(links.PatientColumn, StringComparison.OrdinalIgnoreCase));
        return SamePersonCheck.Find(links.PatientColumn, [.. patients], columns);
    }
}
