namespace Lamella.Pathology;

/// <summary>The settings of <c>slides scan</c> and <c>slides extract</c>.</summary>
internal sealed record ExtractionJob
{
    /// <summary>Gets the folder of slides, which is only read.</summary>
    public required string SlideFolder { get; init; }

    public required ExtractionContract Contract { get; init; }

    /// <summary>Gets the contract's encoder.</summary>
    public required ITileEncoder Encoder { get; init; }

    /// <summary>Gets the um/px for slides that do not state it; null to refuse such slides.</summary>
    public double? MicronsPerPixel { get; init; }

    /// <summary>Gets the hospital's settings for single slides.</summary>
    public OverrideTable Overrides { get; init; } = OverrideTable.Empty;

    /// <summary>Gets the table that links slides to patients; null without one.</summary>
    public SlidePatients? Patients { get; init; }

    /// <summary>Gets the folder of region files, such as <c>{slide}.geojson</c>; null without one.</summary>
    public string? RegionFolder { get; init; }

    /// <summary>Gets a value indicating whether that folder may contain files that match no slide.</summary>
    public bool AllowsUnusedRegions { get; init; }

    /// <summary>Gets the class of annotations that label tiles (1 if at least half of the tile is inside); null for no labels.</summary>
    public string? TruthClass { get; init; }

    /// <summary>Gets the thresholds for verdicts.</summary>
    public QualityOptions Quality { get; init; } = new();

    /// <summary>Gets how long to wait for a network share.</summary>
    public ShareRetryOptions Retry { get; init; } = new();

    /// <summary>Gets the number of threads that read tiles, 1 to 64. Default: one for each core.</summary>
    public int? Readers { get; init; }

    /// <summary>Gets the clock.</summary>
    public TimeProvider Time { get; init; } = TimeProvider.System;

    /// <summary>Gets the receiver of progress; called from one thread at a time.</summary>
    public IProgress<ExtractionProgress>? Progress { get; init; }

    /// <summary>Gets the archive that has the slides; null for a folder.</summary>
    internal ArchiveSource? Archive { get; init; }

    /// <summary>Gets other stores, from which the features of the same tiles are copied.</summary>
    internal IReadOnlyList<string> ReusedStores { get; init; } = [];

    /// <summary>Gets the ids of the patients who have withdrawn consent, whose slides are not encoded.</summary>
    internal IReadOnlySet<string> Withdrawn { get; init; } = ImmutableHashSet<string>.Empty;

    /// <summary>Gets whether slides without a patient are not encoded.</summary>
    internal bool SkipsUnlinked { get; init; }

    /// <summary>Gets the patients that the store has for slides, by their full paths.</summary>
    internal IReadOnlyDictionary<string, string> StoredPatients { get; init; } = ImmutableDictionary<string, string>.Empty;

    /// <summary>Finds a slide in the table of patients; null if it is not there, or without a table.</summary>
    /// <param name="file">Path relative to the folder of slides.</param>
    internal SlideMatch? FindInTable(string file) => Archive is not null ? Archive.FindInTable(file) : Match(file).Link;

    /// <summary>Matches a slide of the folder with the table. One that two patients could own stays with her who has it.</summary>
    /// <param name="file">Path relative to the folder of slides.</param>
    internal FileMatch Match(string file)
    {
        if (Patients is null)
            return FileMatch.None;

        var slide = NamedFile.OfSlide(SlideFolder, file);
        var match = Patients.Match(slide);

        // A DICOM slide that names another patient itself is no matter of spelling.
        var isKept = StoredPatients.TryGetValue(slide.FullName, out var stored) && match.Rivals.Contains(stored) && slide.Ids.Count == 0;
        return isKept ? match with { Link = match.Claims.First(claim => claim.Patient == stored) } : match;
    }

    /// <summary>Reads what the table, the archive and the file say of a slide; null if its file is needed and was not fetched.</summary>
    /// <param name="known">The description in the catalogue, for what this run cannot read.</param>
    internal SlideDescription? Describe(string file, SlideDescription? known)
    {
        var path = Archive is null ? GetFullName(file) : Archive.Locate(file);
        if (path is null && known is null)
            return null;
        known ??= new SlideDescription();
        var header = path is not null && DicomSeries.IsCandidate(path) ? DicomSeries.Find(path) : null;
        var stated = header is null ? known : SlideDescription.Of(header);
        return stated with
        {
            Name = FindInTable(file)?.Cell ?? known.Name,
            PatientId = Archive?.FindPatientId(file) ?? stated.PatientId,
        };
    }

    /// <summary>Gets a slide's name in the catalogue, which for a file is its full path.</summary>
    internal string GetFullName(string file) => Archive?.GetFullName(file) ?? Path.GetFullPath(Path.Combine(SlideFolder, file));

    /// <summary>Gets the path from which a slide is read.</summary>
    internal string Locate(string file) => Archive?.Locate(file) ?? GetFullName(file);

    /// <summary>Finds a slide's region file; null without one. If the contract names classes, it may lie beside the slide.</summary>
    internal string? FindRegions(string file)
    {
        if (RegionFolder is not null)
            return RegionFiles.Find(RegionFolder, file);

        // Scanners leave XML and JSON files of their own beside slides.
        var namesClasses = (Contract.Outlines ?? Contract.IgnoreOutlines) is not null;
        return namesClasses && Archive is null ? RegionFiles.FindGeoJson(SlideFolder, file) : null;
    }

    /// <summary>Checks that the table, if there is one, lists any of the slides.</summary>
    /// <param name="slides">Paths relative to the folder of slides.</param>
    /// <exception cref="LamellaException"><see cref="ErrorCodes.SlideTableInvalid"/>: it lists none, so that all links would be
    /// lost.</exception>
    public void RequirePatients(IReadOnlyList<string> slides)
    {
        const int Tried = 200;
        if (Patients is null || slides.Select(Match).Any(match => match.Link is not null || !match.Claims.IsEmpty))
            return;

        throw SlideTableAdvice.CreateMismatchException(Patients, [.. slides.Take(Tried).Select(Name)]);

        NamedFile Name(string file) => NamedFile.OfSlide(SlideFolder, file);
    }

    /// <summary>Gets the number of reading threads in use.</summary>
    internal int ReaderCount => Math.Clamp(Readers ?? Environment.ProcessorCount, 1, 64);

    /// <summary>
    /// Gets the number of slides that are under way at once. An ONNX encoder takes most of a processor's time, so a few slides keep it
    /// busy, and the others stay free for further workers. With a faster encoder, every core must be able to examine one.
    /// </summary>
    internal int SlidesAtOnce =>
        Encoder is OnnxEncoder { IsOnGpu: false } ? 3 + (ReaderCount / 8) : Math.Min(ReaderCount + 2, SlidesJob.MaxSlidesAtOnce);

    /// <summary>Gets the encoder's arithmetic; null if the contract allows only float32.</summary>
    internal Arithmetic? Arithmetic => Contract.Precision == EncoderPrecision.Float32 ? null : (Encoder as OnnxEncoder)?.Arithmetic;

    /// <summary>Gets what the tiles are encoded on.</summary>
    internal string Device => Encoder is BuiltInEncoder ? Readable.Counted(ReaderCount, "processor thread") : Encoder.Device;

    /// <summary>Gets the way in which tiles reach the encoder.</summary>
    internal EncoderFeed Feed => new(Encoder);
}

/// <param name="SlidesDone">Slides with a verdict and, if usable, a bag.</param>
/// <param name="TilesDone">Tiles encoded in this run.</param>
/// <param name="TilesPerSecond">Average since the first tile.</param>
/// <param name="Left">Estimated time left; null at the start.</param>
internal readonly record struct ExtractionProgress(int SlidesDone, int SlidesTotal, long TilesDone, double TilesPerSecond, TimeSpan? Left)
{
    /// <summary>Gets what encodes, and what limits the speed; null before the first tile.</summary>
    public ExtractionPace? Pace { get; init; }
}

/// <summary>The result of an extraction.</summary>
/// <param name="Made">Bags written.</param>
/// <param name="Kept">Existing bags of the same slide and settings.</param>
/// <param name="Refused">Slides without a bag.</param>
/// <param name="Unreachable">Number of these that were unreachable; the next run tries them again.</param>
/// <param name="Tiles">Tiles encoded in this run.</param>
/// <param name="Elapsed">Time it took.</param>
/// <param name="UnreadableFolders">Folders without read permission.</param>
/// <param name="UnusedOverrides">Slides in the table of overrides that are not in the folder.</param>
/// <param name="UnusedRegions">Region files without a matching slide.</param>
/// <param name="Gone">Slides in the catalogue whose file is missing; their bags are kept.</param>
public sealed record ExtractionSummary(
    int Made, int Kept, int Refused, int Unreachable, long Tiles, TimeSpan Elapsed, int OtherFiles, IReadOnlyList<string> UnreadableFolders,
    IReadOnlyList<string> UnusedOverrides,
    IReadOnlyList<string> UnusedRegions, int Gone)
{
    /// <inheritdoc cref="ExtractionProgress.Pace"/>
    internal ExtractionPace? Pace { get; init; }
}
