namespace Lamella.Pathology;

/// <summary>Decides which files of a folder an extraction reads, and whose they are. Every command that reads slides asks here.</summary>
internal sealed class FolderOfSlides
{
    private readonly List<FoundFile> walked;
    private readonly IReadOnlyList<SlideRecord> stored;

    /// <summary>The patient that the store has for a slide with a bag, by its full path.</summary>
    private readonly Dictionary<string, string> storedPatients;

    /// <param name="store">The store's folder, which may not exist yet; null for none.</param>
    /// <param name="sheets">The tables of which one names the slides; null for the job's own.</param>
    /// <exception cref="LamellaException">The folder is missing or unreadable, or contains no slides.</exception>
    public FolderOfSlides(ExtractionJob job, string? store, CancellationToken cancellation, IReadOnlyList<SlidePatients>? sheets = null)
    {
        Job = job;
        stored = store is null ? [] : SlideStore.ReadRows(store);
        storedPatients = stored.Where(row => row is { BagSha256.Length: > 0, Patient.Length: > 0 })
            .ToDictionary(row => row.File, row => row.Patient);
        sheets ??= job.Patients is null ? [] : [job.Patients];
        var found = SlideSearch.Walk(job.SlideFolder, store, job.Retry, cancellation);
        walked = found.ConvertAll(file => IsWanted(file, sheets) ? file with { Reason = "" } : file);
        KeptInBins = [.. found.Where(file => file.Reason == InventoryReasons.InBin && IsInUse(file)).Select(file => file.Path)];

        var content = SlideSearch.Summarise(job.SlideFolder, walked);
        if (sheets.Count > 0)
        {
            var slides = content.Slides.Select(file => NamedFile.OfSlide(job.SlideFolder, file)).ToList();
            var links = SlideColumnChoice.ForSlides(sheets, slides, storedPatients);
            links.RequireKnownOwners(slides);
            Job = job with { Patients = links, StoredPatients = storedPatients };

            var overviews = ListOverviews(slides, links);
            walked = walked.ConvertAll(file => overviews.Contains(file.Path) ? file with { Reason = InventoryReasons.SmallPicture } : file);
            content = SlideSearch.Summarise(job.SlideFolder, walked);
        }

        Slides = content.Slides;
        Content = job.SkipsUnlinked ? content with { Slides = ListNeeded() } : content;
    }

    /// <summary>Gets the job with the way of linking that fits this folder.</summary>
    public ExtractionJob Job { get; }

    /// <summary>Gets all slides of the folder.</summary>
    public IReadOnlyList<string> Slides { get; }

    /// <summary>Gets the slides that the job reads, and what it skips.</summary>
    public SlideFolderContent Content { get; }

    /// <summary>Gets the slides in a bin that are read because the store offers them to studies already.</summary>
    public List<string> KeptInBins { get; }

    /// <summary>Gets whether the store has given patients their slides already.</summary>
    public bool HasStoredPatients => storedPatients.Count > 0;

    /// <summary>Lists every file as far as names and headers tell, and then the store's slides from elsewhere.</summary>
    public ImmutableArray<FoundFile> ListFiles()
    {
        var namesakes = new DuplicateNameCheck(Job, Slides, stored);
        var rows = stored.ToDictionary(row => row.File);
        var files = walked.ConvertAll(file => file.IsUsedSlide ? DescribeSlide(file.Path, namesakes, rows) : AddPatient(file));
        var present = walked.Select(file => Job.GetFullName(file.Path)).ToHashSet();
        var elsewhere = stored.Where(row => row.IsForStudies && !present.Contains(row.File));

        // Namesakes with different contents get no patient, so a stored slide that has one here was moved or copied.
        var arrived = files.Where(file => file.IsUsedSlide && file.Patient.Length > 0 && !rows.ContainsKey(Job.GetFullName(file.Path)))
            .Select(file => (file.Patient, Path.GetFileName(file.Path))).ToHashSet();
        var deleted = (Job.SkipsUnlinked ? DeletedSlides.List(stored, Job.SlideFolder) : []).Select(row => row.File).ToHashSet();
        foreach (var row in elsewhere.Where(row => !arrived.Contains((row.Patient, Path.GetFileName(row.File)))))
        {
            var file = StoredFiles.Describe(row);
            files.Add(deleted.Contains(row.File) ? file with { Reason = DeletedSlides.Reason, Slide = null } : file);
        }

        return FoundFile.CompleteParts(files);
    }

    /// <summary>Writes the inventory of a finished extraction into its store.</summary>
    public void WriteInventory(SlideStore store)
    {
        var files = StoredFiles.Complete(ListFiles(), Job.SlideFolder, store.Catalogue.Slides());
        TableInventory.Take(Job.Patients, files, Job.Withdrawn).Write(store.InventoryFile);
    }

    private bool IsInUse(FoundFile file) => storedPatients.ContainsKey(Job.GetFullName(file.Path));

    /// <summary>Gets whether a skipped file is a slide after all: studies use it already, or a table names the picture in full.</summary>
    private bool IsWanted(FoundFile file, IReadOnlyList<SlidePatients> sheets)
    {
        if (file.Reason is not (InventoryReasons.InBin or InventoryReasons.SmallPicture))
            return false;
        if (IsInUse(file))
            return true;
        return file.Reason == InventoryReasons.SmallPicture
            && (Job.Overrides.NamesInFull(file.Path) || sheets.Any(sheet => sheet.NamesInFull(file.Path)));
    }

    /// <summary>Lists the small pictures that only the id in their names gives to a patient who has a scanner's slide.</summary>
    private HashSet<string> ListOverviews(List<NamedFile> slides, SlidePatients links)
    {
        var byKind = slides.ToLookup(slide => SmallPictures.IsPlain(slide.Path));
        if (!byKind.Contains(true))
            return [];

        var scanned = byKind[false].Select(slide => links.Match(slide).Link?.Patient).OfType<string>().ToHashSet();
        var ofScanned = byKind[true]
            .Where(picture => !links.IsListed(picture) && scanned.Contains(links.Match(picture).Link?.Patient ?? ""));
        var skipped = ofScanned.Select(picture => new FoundFile(picture.Path) { Reason = InventoryReasons.SmallPicture });
        var unwanted = skipped.Where(file => !IsWanted(file, [links])).Select(file => file.Path);
        return [.. unwanted.Where(path => SmallPictures.IsSmall(Job.SlideFolder, path))];
    }

    /// <summary>Lists the slides that have a patient. One that has lost hers is needed too, so that the store drops the link.</summary>
    private List<string> ListNeeded()
    {
        var namesakes = new DuplicateNameCheck(Job, Slides, stored);
        var copies = stored.Where(row => row.Has(FindingCodes.Duplicate) && row.Patient.Length > 0).Select(row => row.File);
        var linked = storedPatients.Keys.Concat(copies).ToHashSet();
        return [.. Slides.Where(file => namesakes.FindPatient(file).Length > 0 || linked.Contains(Job.GetFullName(file)))];
    }

    private FoundFile DescribeSlide(string path, DuplicateNameCheck namesakes, Dictionary<string, SlideRecord> rows)
    {
        var row = rows.GetValueOrDefault(Job.GetFullName(path));
        var file = Job.Patients is null ? new FoundFile(path) { Patient = row?.Patient ?? "" } : Job.Match(path).Describe(path);
        if (row is { IsForStudies: true })
            file = file with { Slide = row.Slide };

        var isExcluded = Job.Overrides.Find(path)?.Exclude ?? row?.Has(FindingCodes.Excluded) ?? false;
        if (isExcluded)
            return file with { Reason = InventoryReasons.Excluded, Rivals = [] };
        if (UnsupportedFormats.Contains(path))
            return file with { Reason = InventoryReasons.OfFormat(Path.GetExtension(path)), Rivals = [] };
        if (PictureNames.ShowsLabel(path))
            return file with { Reason = InventoryReasons.LabelPicture, Rivals = [] };
        return namesakes.IsAmbiguous(path) ? file with { Reason = InventoryReasons.Namesake } : file;
    }

    /// <summary>Names the patient of a file that may be her only slide, but cannot be read.</summary>
    private FoundFile AddPatient(FoundFile file)
    {
        var isNoSlide = file.Reason is InventoryReasons.Hidden or InventoryReasons.InBin or InventoryReasons.SmallPicture
            or InventoryReasons.NoSlide;
        if (isNoSlide || file.PartOf is not null)
            return file;
        return file with { Patient = Job.Patients?.Of(file.Path, []) ?? "" };
    }
}
