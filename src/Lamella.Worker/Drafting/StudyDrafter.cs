namespace Lamella.Worker;

/// <summary>Drafts a protocol and the sites' maps from tables and, optionally, bags.</summary>
internal static class StudyDrafter
{
    /// <summary>Drafts the study, and writes its files if the request names an output.</summary>
    /// <param name="onNote">Receives how each table was read, which may explain an error that follows.</param>
    /// <exception cref="LamellaException">
    /// A table or the bags are missing or invalid, the ids or exclusions would give a false result, or the files exist.
    /// </exception>
    public static StudyDraftResult Draft(StudyDraftRequest request, Action<string> onNote)
    {
        var (tables, options, data) = Prepare(request, onNote);
        var draft = DraftWriter.Write(tables, options);
        // A pilot takes the inventory of its files as they are on the disk, where a person may have edited them.
        var inventory = request.IsPilot ? null : DraftInventory.TryTake(draft, data, onNote);
        if (inventory?.FindStop(hasMap: false) is { } stop)
        {
            new InventorySummary(inventory).ListLines(file: null).ForEach(onNote);
            throw stop;
        }

        var maps = request.Output.Length > 0 ? WriteFiles(request, draft) : null;
        if (maps is not null)
            inventory?.Write(Path.Combine(maps, Inventory.FileName));
        return new StudyDraftResult(draft, data, maps, tables.Exists(t => t.Declared is { NamesEncoder: false })) { Inventory = inventory };
    }

    /// <summary>Lists the columns among which a person chooses the predictors.</summary>
    /// <exception cref="LamellaException">A table or the bags are missing or invalid.</exception>
    public static List<ColumnOffer> ListColumns(StudyDraftRequest request)
    {
        var (tables, options, _) = Prepare(request, onNote: _ => { });
        return DraftWriter.ListColumns(tables, options);
    }

    private static (List<DraftTable> Tables, DraftOptions Options, string Data) Prepare(StudyDraftRequest request, Action<string> onNote)
    {
        if (request.Bags.Count > 1 && request.Bags.Count != request.Tables.Count)
            throw new LamellaException(ErrorCodes.UsageWrong, $"There are {request.Tables.Count} tables and {request.Bags.Count} folders "
                + "of bags.", "Give one folder with --bags, or one for each table.");
        if (request.Censored.Length > 0 && request.Event + request.Outcome != "")
            throw new LamellaException(ErrorCodes.UsageWrong, "--censored names the event column of a survival study.",
                "Leave out --event and --outcome, or --censored.");
        var data = DataFolder(request);

        // Every folder must have a bag, and the first one describes them all.
        var existing = request.Planned is null ? request.Bags : [];
        var bag = existing.Select(folder => FirstOf(SlideStoreFolder.BagsIn(folder))).ToList().FirstOrDefault();
        var read = new DraftTables(request, data, onNote).Read();
        var tables = WithFeatures([.. read.Select((table, i) => WithBags(table, i, data, request))], data, request);

        if (request.HeldOut is { } heldOut)
        {
            heldOut.RequireUnfiltered(request.Include);
            var namesHospitals = heldOut.Column.Equals(request.Site, StringComparison.OrdinalIgnoreCase);
            tables = [heldOut.RemoveFrom(tables[0], request.Patients[0], namesHospitals)];
        }

        var seen = ColumnOption.Parse(request.Event, tables[0].AllColumns);
        var options = new DraftOptions
        {
            Study = StudyName(request),
            Patients = request.Patients,
            Outcome = request.Outcome,
            Time = request.Time,
            FurtherTimes = request.FurtherTimes,
            Start = request.Start,
            Event = request.Censored.Length > 0 ? request.Censored : seen.Column,
            EventValues = seen.Values?.Split(',', StringSplitOptions.TrimEntries) ?? [],
            IsEventCensoring = request.Censored.Length > 0,
            Positive = request.Positive,
            IsOutcomeNumber = request.IsOutcomeNumber,
            Site = request.Site,
            External = request.External,
            Include = [.. request.Include.Where(criterion => !SlideChoice.IsCriterion(criterion))],
            BagDimension = bag?.Dimension ?? 0,
            HasTiles = bag is not null && BagStore.Open(SlideStoreFolder.BagsIn(request.Bags[0])).HasTiles(),
            Head = request.Head,
            Epsilon = request.Epsilon,
            BagContract = FindContract(bag, tables),
            Extraction = bag?.Contract is { } contract ? StoreExtraction.Find(request.Bags[0], contract) : null,
            Predictors = request.Predictors,
            AdjustFor = request.AdjustFor ?? [],
            Subgroups = request.Subgroups,
            IsPilot = request.IsPilot,
            Confirmed = request.Confirmed,
        };
        if (request.Planned?.Extraction is { } plan)
            options = options with { BagDimension = plan.Dimension, HasTiles = true, BagContract = plan.ContractSha256, Extraction = plan };
        return (tables, options, data);
    }

    /// <summary>Matches the features that are in no store with their tables.</summary>
    private static List<DraftTable> WithFeatures(List<DraftTable> tables, string data, StudyDraftRequest request)
    {
        var linked = new Dictionary<int, LinkedBags>();
        foreach (var (place, table) in tables.Index())
        {
            if (table.Store is not null || FolderOf(request, place) is not { } folder)
                continue;

            var patient = DraftPlan.FindPatients([table], new DraftOptions { Patients = [DraftTables.PatientOf(request, place)] })[0];
            var sheets = DraftTables.ToMaps(table, patient.Name, data);
            linked[place] = new LinkedBags(SlideStoreFolder.BagsIn(folder), sheets, request.SlideColumn, request.Owners);
        }

        // The owners of a pilot's slides are the extraction's.
        if (!request.IsPilot || tables[0].Store is null)
            RequireKnownOwners(request, linked.Values);
        foreach (var own in linked.Values)
        {
            foreach (var other in linked.Values)
                own.LeaveTo(other);
        }

        return [.. tables.Select(Complete)];

        DraftTable Complete(DraftTable table, int place)
        {
            var bags = linked.GetValueOrDefault(place);
            table = bags is null ? table : WithLinks(table, bags);
            table = table with { SlideKinds = SlideChoice.Read(request.Include) };
            return WithKinds(table, bags?.ListNames() ?? ListStoredNames(table.Store));
        }
    }

    /// <summary>Records what the names say of all slides, so that a validation or a prediction knows the study's kind.</summary>
    private static DraftTable WithKinds(DraftTable table, IEnumerable<(string Patient, string Name)> slides)
    {
        var reading = new BagReadOptions();
        var all = slides.Select(own => new StudySlide(own.Patient, own.Name, BagFile: "", reading)
        {
            FileName = own.Name,
            CodedAs = SampleCodes.Read(own.Name),
        });
        var names = all.Select(slide => new SlideName(slide)).Where(name => name.Choose(table.SlideKinds ?? new()).IsUsed).ToList();
        return table with { NamedStain = StudyKinds.FindStain(names), NamedSpecimen = StudyKinds.FindSpecimen(names)?.Name };
    }

    private static IEnumerable<(string Patient, string Name)> ListStoredNames(DraftTable? store)
    {
        if (store is null || CommonColumns.Find(store, SlideTableFile.NameColumn) is not { } names)
            return [];
        return CommonColumns.Named(store, "patient")!.Cells.Zip(names.Cells);
    }

    private static DraftTable WithLinks(DraftTable table, LinkedBags bags) => table with
    {
        BagColumn = bags.Links.SlideColumn ?? "",
        BagNames = bags.Names,
        Owners = bags.MapOwners,
    };

    /// <summary>Checks that each owner applies to some hospital's folder of features.</summary>
    private static void RequireKnownOwners(StudyDraftRequest request, IEnumerable<LinkedBags> folders)
    {
        if (request.Owners is null)
            return;

        foreach (var owner in request.Owners.Where(owner => !folders.Any(bags => bags.Owners.ContainsKey(owner.Key))))
            throw SlidePatients.CreateOwnerException(owner);
    }

    private static string? FolderOf(StudyDraftRequest request, int table) =>
        request.Bags.Count == 0 ? null : request.Bags[Math.Min(table, request.Bags.Count - 1)];

    private static DraftTable WithBags(DraftTable table, int place, string data, StudyDraftRequest request)
    {
        if (FolderOf(request, place) is not { } folder)
            return table;
        if (request.Planned is { } planned)
        {
            var present = File.Exists(Path.Combine(folder, SlideStoreFolder.SlidesName)) ? ReadSlides(folder) : null;
            return WithStore(table, folder, data, planned.ToTable(present));
        }

        var bags = SlideStoreFolder.BagsIn(folder);
        table = table with { Bags = DraftTables.Relative(data, bags), Declared = ForeignFeatures.Propose(bags, request.Encoder) };
        return SlideStoreFolder.IsStore(folder) ? WithStore(table, folder, data, ReadSlides(folder)) : table;
    }

    private static DraftTable WithStore(DraftTable table, string store, string data, DraftTable slides) => table with
    {
        Bags = DraftTables.Relative(data, Path.Combine(store, SlideStoreFolder.BagsName)),
        Slides = DraftTables.Relative(data, Path.Combine(store, SlideStoreFolder.SlidesName)),
        Store = slides,
        LinkedPatients = CommonColumns.Named(slides, "patient")!.Cells.ToHashSet(),
    };

    private static DraftTable ReadSlides(string store)
    {
        var slides = DelimitedTable.Read(store, new TableMap(SlideStoreFolder.SlidesName, "patient"));

        // The row of a slide that a pathologist has excluded names no slide.
        var offered = slides.Rows.Index().Where(row => slides.Cell(row.Item, "slide").Length > 0);
        return DraftTables.ColumnsOf(slides).WithRows([.. offered.Select(row => row.Index)]);
    }

    /// <returns>The folder of the maps.</returns>
    private static string WriteFiles(StudyDraftRequest request, ProtocolDraft draft)
    {
        var protocol = request.Output;
        var maps = Path.Combine(Path.GetDirectoryName(Path.GetFullPath(protocol))!, StudyName(request));
        var files = draft.Maps.Select(m => (Path: Path.Combine(maps, m.Key + ".map.yaml"), Text: m.Value))
            .Append((Path: protocol, Text: draft.Protocol)).ToList();
        if (!request.Force && files.Where(f => File.Exists(f.Path)).Select(f => f.Path).ToList() is { Count: > 0 } replaced)
            throw new LamellaException(ErrorCodes.OutputNotEmpty, $"The draft would replace {string.Join(", ", replaced)}.",
                "Add --force to replace them, or choose another file with --out.");
        foreach (var (path, text) in files)
            DurableFile.ReplaceText(path, text);
        return maps;
    }

    /// <summary>Gets the nearest folder that contains all tables and the bags; paths in the maps are relative to it.</summary>
    internal static string DataFolder(StudyDraftRequest request)
    {
        foreach (var table in request.Tables.Where(t => !File.Exists(t)))
            throw new LamellaException(ErrorCodes.FileMissing, $"The table '{table}' does not exist.",
                "Check the path.");
        return FindCommonFolder([.. request.Tables, .. request.Bags, .. request.Join.Where(File.Exists)]);
    }

    /// <summary>Finds the innermost folder that contains all paths, of which the first is a file.</summary>
    internal static string FindCommonFolder(IReadOnlyList<string> paths)
    {
        var folder = Path.GetDirectoryName(Path.GetFullPath(paths[0]))!;
        while (paths.Any(path => DraftTables.Relative(folder, path).Split('/')[0] == "..") && Path.GetDirectoryName(folder) is { } above)
            folder = above;
        return folder;
    }

    private static string StudyName(StudyDraftRequest request)
    {
        var file = request.IsPilot ? PilotMap.ProtocolName : request.Output;
        var name = Path.GetFileNameWithoutExtension(file.Length > 0 ? file : request.Tables[0]).ToLowerInvariant().Replace(' ', '-');
        return SiteId.IsValid(name) ? name : "my-study";
    }

    /// <summary>
    /// Gets the hash of the contract that all hospitals must have. Only through the protocol does it reach the passport of a study between
    /// hospitals.
    /// </summary>
    private static string? FindContract(BagHeader? first, List<DraftTable> tables)
    {
        if (first is { Layout: BagLayout.Lamella })
            return first.Contract?.Hash();
        var declared = tables.Select(table => table.Declared).Distinct().ToList();
        return declared is [{ NamesEncoder: true } common] ? common.Hash() : null;
    }

    private static BagHeader FirstOf(string bags)
    {
        var store = BagStore.Open(bags);
        return store.Patients.Count > 0
            ? store.ListReadableHeaders().FirstOrDefault() ?? store.Headers(store.Patients.First())[0]
            : throw new LamellaException(ErrorCodes.BagMissing, $"'{bags}' contains no feature bags (*.h5, *.pt or *.npy).",
                SlideStoreFolder.FindConversionAdvice(bags)
                    ?? "Extract them first: ./lamella slides extract SLIDES --out STORE. For a study without slides, remove --bags.");
    }
}
