namespace Lamella.Cli;

/// <summary>Turns the slides and table of new patients into a map. Slides are extracted as those of the model's study were.</summary>
/// <param name="model">The folder of a passport, or of a study's results.</param>
/// <param name="output">The folder of the prediction, which gets the features.</param>
internal sealed class NewPatientMapper(string model, string output, ConfinedJobs workers, Action<JobProgress> progress)
{
    /// <summary>What messages call such a map.</summary>
    public const string MapName = "the study's map";

    private readonly string passport = Path.GetFullPath(ResultsPassport.Find(model));
    private readonly string extracted = Path.GetFullPath(Path.Combine(output, CaseBookFolder.ExtractedName));

    /// <summary>Gets whether the table has the study's own names, codes and units, and not those of the hospital's map.</summary>
    public bool IsInStudyTerms { get; init; }

    /// <summary>Gets what receives the inventory of a folder of slides before any is encoded.</summary>
    public Action<Inventory> BeforeEncoding { get; init; } = _ => { };

    /// <summary>Gets where the column of ids is asked for, and the slides are listed; null for nowhere.</summary>
    public PilotTerminal? Terminal { get; init; }

    /// <summary>Gets what adapts the study's map to the new table's columns and codes; null if they must be the study's.</summary>
    public Func<SiteMap, Task<SiteMap>>? Match { get; init; }

    /// <summary>Gets the name of the store that has these slides already; null for one that is named after their path.</summary>
    public string? Store { get; init; }

    /// <summary>Gets further stores, from which the features of the same tiles are copied.</summary>
    public IReadOnlyList<string> OtherStores { get; init; } = [];

    /// <exception cref="LamellaException">Something that the model reads is missing or invalid.</exception>
    public async Task<SiteMap> MapAsync(NewPatientFiles files, CancellationToken cancellation)
    {
        var protocol = PassportFolder.Open(passport).ReadProtocol();
        var study = ReadStudyMap(protocol);
        UsableModel.Of(protocol.Study, protocol, study).Select(new(protocol.Study) { Slides = files.Slides, Table = files.Table });

        var sheets = files.Table is null ? null : new PatientSheets(files.ToRequest());
        var known = sheets is null ? null : CommonColumns.Find(sheets.Table, study.Tables[0].Patient);
        var named = files.PatientColumn ?? known?.Name ?? "";
        var patient = sheets is null ? "" : await sheets.AskForPatientColumnAsync(named, files.Slides, Terminal);

        // Further sheets are joined by the patient's id.
        if (sheets is { Table.Joined.IsEmpty: false })
            sheets = new PatientSheets((files with { PatientColumn = patient }).ToRequest());

        var map = PredictionMap.Create(study, sheets?.ToMaps(patient) ?? []);
        if (Match is not null)
            map = await Match(map);
        if (sheets is not null)
            map = map with { Where = map.Where.SetItems(files.Filters.Select(sheets.ToFilter)) };
        if (sheets is not null && files.SiteColumn is null)
            HospitalMaps.RequireOnePerId(map, study.Where.Keys.Where(column => !SlideColumns.DescribesSlides(column)));

        map = map with { SlideKinds = SlideChoice.Read(files.Include) ?? map.SlideKinds };
        if (protocol.Inputs.Bags is null)
            return map;

        var slides = RequireFolder(Path.GetFullPath(files.Slides!));
        if (!PatientSheets.HasFeatures(slides))
        {
            RequireReadable(protocol, map, files.SiteColumn);
            return SlideStoreFolder.In(map, await ExtractListedAsync(Plan(files, slides), sheets, patient, cancellation));
        }

        if (SlideStoreFolder.IsStore(slides))
            return SlideStoreFolder.In(map, slides);

        map = map with { Bags = SlideStoreFolder.BagsIn(slides) };
        if (sheets is null)
            return map;

        map = map with { DeclaredContract = map.DeclaredContract ?? ForeignFeatures.DeclareAsStated(map.Bags, protocol.Inputs.Bags) };
        var linked = new LinkedBags(map.Bags, sheets.ToMaps(patient), files.SlideColumn, files.Owners);
        linked.Links.RequireKnownOwners(new FolderOfBags(map.Bags).Bags);
        linked.RequireAny();
        return map with { Slides = linked.Slides, Owners = linked.Owners };
    }

    /// <summary>A mistake in the table should not wait for the extraction.</summary>
    private static void RequireReadable(StudyProtocol protocol, SiteMap map, string? siteColumn)
    {
        if (map.Tables.IsEmpty)
            return;

        foreach (var own in siteColumn is null ? [map] : HospitalMaps.Divide(map, siteColumn).Values.ToList())
            NewCohortReader.Read(protocol, site: default, own);
    }

    private static string HashName(string path) => Readable.Hash(Convert.ToHexStringLower(SHA256.HashData(Encoding.UTF8.GetBytes(path))));

    /// <returns>The store.</returns>
    private async Task<string> ExtractListedAsync(SlidesJob job, PatientSheets? sheets, string patient, CancellationToken cancellation)
    {
        var linker = new SlideExtraction(workers, 1, cluster: null, TimeProvider.System);
        var linked = sheets is null
            ? (Job: job, (await linker.LinkAsync(job, sheets: null, cancellation)).Inventory)
            : await sheets.LinkSlidesAsync(job, patient, workers, cancellation);
        Show(linked.Inventory);
        return await ExtractAsync(linked.Job, cancellation);
    }

    /// <summary>A prediction trains nothing, so it does not ask whether several ids are one person.</summary>
    /// <exception cref="LamellaException">Two patients could own a file.</exception>
    private void Show(Inventory inventory)
    {
        inventory = inventory with { Doubts = inventory.Doubts.RemoveAll(doubt => doubt.Check is not null) };
        DurableFile.CreateFolder(extracted);
        var file = Path.Combine(extracted, Inventory.FileName);
        inventory.Write(file);
        if (Terminal is not null)
            InventoryWriter.Write(inventory, file, hasMap: false, Terminal.Output);
        inventory.RequireNoStop(hasMap: false);
        Terminal?.Say("\nExtracting features as for the model's study");
        BeforeEncoding(inventory);
    }

    /// <summary>Reads the map of a validation, or of a simulation with one table. Other tables must be in the study's terms.</summary>
    private SiteMap ReadStudyMap(StudyProtocol protocol)
    {
        var plain = new SiteMap
        {
            Tables = [new TableMap("", "patient")],
            DeclaredContract = PassportFolder.Open(passport).Passport.Features is { Declared: true } features ? features : null,
        };
        var results = Path.GetDirectoryName(Path.TrimEndingDirectorySeparator(passport))!;
        if (ValidationFolder.Find(results) is { } validated && !IsInStudyTerms)
            return MapReader.ReadOrThrow(validated.Map);

        var files = protocol.Sites.Select(site => Path.Combine(results, SiteMapLocator.Beside(protocol.Study, site.Id))).ToList();
        if (IsInStudyTerms || !files.TrueForAll(File.Exists))
            return plain;

        var maps = files.ConvertAll(MapReader.ReadOrThrow);
        var isShared = maps.Count == 1 || maps.TrueForAll(map => map.Tables[0] == maps[0].Tables[0] && map.Convert.IsEmpty);
        return isShared ? maps[0] : plain;
    }

    /// <summary>Copies a single slide into a folder of its own, because workers read whole folders.</summary>
    private string RequireFolder(string slides)
    {
        if (Directory.Exists(slides))
            return slides;
        if (!File.Exists(slides))
            throw new LamellaException(ErrorCodes.FileMissing, $"'{slides}' does not exist.", "Check the path of the slides.");

        var folder = Path.Combine(extracted, "slides");
        DurableFile.Delete(folder);
        DurableFile.CreateFolder(folder);
        File.Copy(slides, Path.Combine(folder, Path.GetFileName(slides)));
        return folder;
    }

    private SlidesJob Plan(NewPatientFiles files, string slides)
    {
        var contract = files.Contract ?? Path.Combine(passport, PassportFolder.Extraction);
        if (files.Contract is null && !File.Exists(contract))
        {
            const string Advice = "Choose features that were made like the study's";
            throw new LamellaException(ErrorCodes.UsageWrong, "The model does not say how its slides were extracted.",
                new NextStep($"{Advice}, or add: --contract FILE") { OnPage = $"{Advice}." });
        }

        // A store keeps its slides and its contract, so other slides, and a model with another contract, need another one.
        var place = Path.Combine(extracted, Store ?? HashName(Path.GetFullPath(files.Slides!)));
        var wanted = ExtractionContract.Read(contract);
        var isTaken = SlideStore.HasOtherContract(place, wanted);
        List<string> reused = isTaken ? [place, .. OtherStores] : [.. OtherStores];
        return new SlidesJob
        {
            Slides = slides,
            Store = isTaken ? $"{place}-{Readable.Hash(wanted.ToFeatureContract(dimension: 1).Hash())}" : place,
            ReusedStores = reused.Count > 0 ? reused : null,
            Contract = Path.GetFullPath(contract),
            Encoders = new EncoderRegistry().Folder,
            SlideColumn = files.SlideColumn,
            MicronsPerPixel = files.MicronsPerPixel,
            Owners = files.Owners,
        };
    }

    /// <returns>The store.</returns>
    private async Task<string> ExtractAsync(SlidesJob job, CancellationToken cancellation)
    {
        var runtime = EncoderRuntime.Find(EncoderDevice.Auto);
        job = DeviceOption.Apply(job, EncoderDevice.Auto, runtime, Console.Error.WriteLine, CardLibraries.HasNvidiaCard);
        var extraction = new SlideExtraction(workers, count: null, cluster: null, TimeProvider.System)
        {
            OnProgress = progress,
            SkipsTrial = true,
        };
        var done = await extraction.ExtractAsync(job, cancellation);
        if (done.Summary.Made + done.Summary.Kept > 0)
            return job.Store!;

        using var store = SlideStore.OpenForReading(job.Store!);
        var refusal = store.Catalogue.Slides().SelectMany(slide => slide.Findings).MaxBy(finding => finding.Verdict);
        var step = new NextStep(refusal?.Words ?? "Choose other slides.") { OnPage = refusal?.OnPage };
        throw new LamellaException(ErrorCodes.CohortEmpty, "No slide is usable.", step);
    }
}
