namespace Lamella.Cli;

/// <summary>The options shared by commands for a folder of slides, a field for each.</summary>
/// <param name="folderName">What the help calls the folder.</param>
internal sealed class SlideArguments(string folderName = "folder")
{
    private readonly Argument<string> folder = new(folderName) { Description = "Folder with the slides, or its DICOMDIR. Read only." };
    private readonly Option<string?> contract =
        new("--contract")
        {
            Description = "The study's extraction contract. Default: that of the store; for a new store the built-in encoder, with "
                + $"{StudyExtraction.BuiltIn.DescribeTiles()}."
        };
    private readonly Option<double?> mpp =
        new("--mpp") { Description = "Micrometres per pixel for slides that do not state it. Without it, such slides are refused." };
    private readonly Option<string?> overrides =
        new("--overrides") { Description = "Table with settings for single slides. Columns: slide, mpp, exclude, region." };
    private readonly Option<string?> regions =
        new("--regions") { Description = "Folder of regions to include or exclude, named like the slides: GeoJSON, ASAP or Aperio XML." };
    private readonly Option<bool> unusedRegions = new("--unused-regions")
    {
        Description = "Ignore files in --regions that match no slide in this folder. Without it, they are an error."
    };
    private readonly Option<string?> truth =
        new("--truth-class") { Description = "Class of annotations in --regions that labels tiles as positive, for evaluation." };
    private readonly Option<string?> table = new("--table") { Description = "Clinical table that links slides to patients." };
    private readonly Option<string?> patientColumn =
        new("--id") { Description = "Column of --table with the patient's id. Default: detected by its name." };
    private readonly Option<string?> slideColumn = new("--slide-column")
    {
        Description = "Column of the table with the slide's file name, or its identifier in an archive. Default: the one that fits most "
            + "files; otherwise ids are matched with file names."
    };
    private readonly Option<int?> readers =
        new("--readers") { Description = "Threads for reading tiles. Default: one for each core." };
    private readonly Option<int?> threads =
        new("--threads") { Description = "Threads for an ONNX encoder. Default: one for each core." };

    private readonly Option<EncoderDevice> device = DeviceOption.Create();

    private readonly HashSet<string> said = [];
    private readonly OwnerOption owners = new();
    private readonly Option<bool> unconfined = ConfinedWorker.CreateOption();

    public Argument<string> Folder => folder;

    public Option<bool> Unconfined => unconfined;

    public Command AddTo(Command command)
    {
        command.Add(folder);
        foreach (var option in new Option[] { contract, mpp, overrides, regions, unusedRegions, truth, table, patientColumn, slideColumn,
            readers, threads, device, unconfined, owners })
            command.Add(option);
        return command;
    }

    /// <summary>Adds the folder and how its slides are read, for a command that has its own table.</summary>
    public void AddReadingTo(Command command)
    {
        command.Add(folder);
        foreach (var option in new Option[] { slideColumn, contract, mpp, overrides, regions, unusedRegions, device, unconfined })
            command.Add(option);
    }

    /// <summary>Gets whether an encoder would run on a GPU of this computer.</summary>
    /// <exception cref="LamellaException">A GPU is asked for, but its runtime is not installed.</exception>
    public bool HasGpu(ParseResult parsed) => EncoderRuntime.Find(parsed.GetValue(device)) is not null;

    /// <summary>Gives a job its card. If it gets none that is there, that is said once.</summary>
    /// <param name="cluster">The cluster that encodes; null for this computer.</param>
    /// <exception cref="LamellaException">The contract is invalid, or the GPU that is asked for has no runtime.</exception>
    public SlidesJob AddDevice(SlidesJob job, ParseResult parsed, ClusterSettings? cluster = null)
    {
        var card = parsed.GetValue(device);
        var hasNvidiaCard = cluster?.AsksForGpu ?? CardLibraries.HasNvidiaCard;
        return DeviceOption.Apply(job, card, EncoderRuntime.Find(card, LamellaHome.Folder(), hasNvidiaCard), SayOnce, hasNvidiaCard);

        void SayOnce(string note)
        {
            if (said.Add(note))
                parsed.InvocationConfiguration.Error.WriteLine(note);
        }
    }

    /// <summary>Creates the worker's job.</summary>
    /// <param name="parsed">The parsed command line.</param>
    /// <param name="store">The store for the bags; null to only examine the slides.</param>
    /// <param name="policy">The file that names the archives; null for none.</param>
    /// <exception cref="LamellaException">A folder is missing, or a number is out of range.</exception>
    public SlidesJob Job(ParseResult parsed, string? store = null, string? policy = null) =>
        AddDevice(ReadForProcessor(parsed, store, policy), parsed);

    /// <inheritdoc cref="Job"/>
    public SlidesJob ReadForProcessor(ParseResult parsed, string? store, string? policy = null)
    {
        RequireResolution(parsed.GetValue(mpp));
        Bound("--readers", parsed.GetValue(readers), 1, 64);
        Bound("--threads", parsed.GetValue(threads), 1, 64);
        var slides = FindSlides(parsed.GetRequiredValue(folder), policy);
        if (parsed.GetValue(regions) is { } missing && !Directory.Exists(missing))
            throw new LamellaException(ErrorCodes.FileMissing, $"The --regions folder '{missing}' does not exist.", "Check the path.");
        if (parsed.GetValue(truth) is not null && parsed.GetValue(regions) is null)
            throw new LamellaException(ErrorCodes.UsageWrong, "--truth-class requires --regions.",
                "Add --regions FOLDER with the annotations.");
        return new SlidesJob
        {
            Slides = slides,
            Store = FullPath(store),
            Contract = FullPath(parsed.GetValue(contract)),
            Encoders = new EncoderRegistry().Folder,
            MicronsPerPixel = parsed.GetValue(mpp),
            Overrides = FullPath(parsed.GetValue(overrides)),
            Table = FullPath(parsed.GetValue(table)),
            PatientColumn = parsed.GetValue(patientColumn),
            SlideColumn = parsed.GetValue(slideColumn),
            Regions = FullPath(parsed.GetValue(regions)),
            AllowsUnusedRegions = parsed.GetValue(unusedRegions),
            TruthClass = parsed.GetValue(truth),
            Readers = parsed.GetValue(readers),
            Threads = parsed.GetValue(threads),
            Owners = owners.Read(parsed),
        };
    }

    /// <exception cref="LamellaException">The micrometres per pixel are out of range.</exception>
    public static double? RequireResolution(double? given)
    {
        var bounds = new QualityOptions();
        Bound("--mpp", given, bounds.MinMicronsPerPixel, bounds.MaxMicronsPerPixel);
        return given;
    }

    /// <summary>Returns true if a path names a DICOMDIR. Linux may show the names on a disc in lower case.</summary>
    public static bool IsDicomDir(string path) => Path.GetFileName(path).Equals("DICOMDIR", StringComparison.OrdinalIgnoreCase);

    /// <summary>Gets the full path of a folder, or the name of an archive.</summary>
    private static string FindSlides(string slides, string? policy)
    {
        if (ArchivedSlide.IsArchived(slides) || slides.Contains(Uri.SchemeDelimiter) || (policy is not null && !Path.Exists(slides)))
            return policy is not null
                ? ArchivedSlide.Prefix + PolicyArchives.Require(policy, ArchivedSlide.ArchiveOf(slides) ?? slides).Name
                : throw new LamellaException(ErrorCodes.UsageWrong, "Slides are fetched only by 'slides extract', with a policy that names "
                    + "the archive (docs/guides/administrator/archive.md).",
                    "Run: ./lamella slides extract archive:NAME --policy FILE --table FILE --out STORE");

        // Media from an archive name their files in a list; all of them lie beside it or below.
        if (IsDicomDir(slides) && File.Exists(slides))
            slides = Path.GetDirectoryName(Path.GetFullPath(slides))!;
        if (!Directory.Exists(slides))
            throw new LamellaException(ErrorCodes.FileMissing, $"The folder '{slides}' does not exist.", File.Exists(slides) ? "This is a "
                + "file. To examine one slide: ./lamella slides inspect FILE" : "Check the path, and that the network share is mounted.");
        return Path.GetFullPath(slides);
    }

    private static string? FullPath(string? path) => path is null ? null : Path.GetFullPath(path);

    private static void Bound(string option, double? value, double min, double max)
    {
        if (value is { } given && !(given >= min && given <= max))
            throw new LamellaException(ErrorCodes.UsageWrong, $"{option} {given} is out of range.", $"Use a value from {min} to {max}.");
    }
}
