namespace Lamella.Pathology;

/// <summary>
/// A hospital's store of features. <c>bags/</c>, <c>overviews/</c> and <c>contract.json</c> contain only pseudonyms. <c>private/</c> and
/// <c>slides.csv</c> contain the hospital's own names and stay there. One program can write at a time.
/// </summary>
internal sealed class SlideStore : IDisposable
{
    private readonly FileStream? held;

    /// <summary>The folder of the store that this is a worker's part of; null for a whole store.</summary>
    private readonly string? whole;

    private SlideStore(string whole, string folder, Pseudonyms pseudonyms, SlideCatalogue catalogue) =>
        (this.whole, Folder, Pseudonyms, Catalogue) = (whole, folder, pseudonyms, catalogue);

    private SlideStore(string folder, FileStream? held)
    {
        (Folder, this.held) = (folder, held);
        var key = KeyIn(folder);
        var catalogue = Path.Combine(PrivateFolder, "catalogue.db");
        if (File.Exists(catalogue) && !File.Exists(key))
            throw new LamellaException(ErrorCodes.StoreUnusable, $"The pseudonym key of '{folder}' is missing.",
                "Restore private/pseudonym.key from a backup. With a new key, all slides would get new pseudonyms.");
        if (!File.Exists(key) && Directory.Exists(BagFolder) && Directory.EnumerateFiles(BagFolder, "*.h5").Any())
            throw new LamellaException(ErrorCodes.StoreUnusable, $"'{folder}' contains bags, but its "
                + "folder 'private' is missing.", "Restore it from a backup, or extract into a new folder.");
        Pseudonyms = Pseudonyms.Open(key);
        Catalogue = SlideCatalogue.Open(catalogue);
    }

    public string Folder { get; }

    /// <summary>Gets the folder of the bags, <c>{slide}.h5</c>.</summary>
    public string BagFolder => Path.Combine(Folder, SlideStoreFolder.BagsName);

    /// <summary>Gets the folder of thumbnails and masks, <c>{slide}.jpg</c> and <c>{slide}.mask.png</c>.</summary>
    public string OverviewFolder => Path.Combine(Folder, "overviews");

    /// <summary>Gets the folder of files that never leave the hospital.</summary>
    public string PrivateFolder => Path.Combine(Folder, "private");

    /// <summary>Gets the table that links slides (pseudonyms) to patients (the hospital's own ids), for a study's map.</summary>
    public string SlideTable => Path.Combine(Folder, SlideStoreFolder.SlidesName);

    /// <summary>Gets the path of the store's contract.</summary>
    public string ContractFile => Path.Combine(Folder, SlideStoreFolder.ContractName);

    public SlideCatalogue Catalogue { get; }

    public Pseudonyms Pseudonyms { get; }

    /// <summary>Gets the list of every row and file of the last extraction.</summary>
    internal string InventoryFile => InventoryIn(Folder);

    internal StoredCorrections Corrections => new(whole ?? Folder);

    /// <summary>Gets the path of a slide's bag.</summary>
    public string BagOf(string slide) => Path.Combine(BagFolder, slide + ".h5");

    /// <summary>Gets the path of a slide's thumbnail.</summary>
    /// <param name="isPrivate">True for a refused plain image, which may show a label.</param>
    public string OverviewOf(string slide, bool isPrivate = false) => Path.Combine(PicturesIn(isPrivate), slide + ".jpg");

    /// <summary>Gets the path of a slide's mask: tissue is white, ink is blue.</summary>
    /// <param name="isPrivate">True for a refused plain image, which may show a label.</param>
    public string MaskOf(string slide, bool isPrivate = false) => Path.Combine(PicturesIn(isPrivate), slide + ".mask.png");

    private string PicturesIn(bool isPrivate) => isPrivate ? Path.Combine(PrivateFolder, "overviews") : OverviewFolder;

    /// <summary>Gets whether the whole store has the bag of a slide with a <see cref="ContentDigest"/>.</summary>
    internal bool HasSlide(string digest) =>
        File.Exists(Path.Combine(whole ?? Folder, Path.GetRelativePath(Folder, BagOf(Pseudonyms.OfSlide(digest)))));

    /// <summary>Compares the slides with each other, saves the findings, and writes <see cref="SlideTable"/>.</summary>
    internal void UpdateSlideTable()
    {
        var stored = Catalogue.Slides();
        var judged = SlideComparison.Judge(stored, Corrections);
        var hasEarlierContract = EarlierTissueRule.IsIn(ReadContract().ToFeatureContract(dimension: 1));
        SlideTableFile.Write(SlideTable, judged, hasEarlierContract);
        foreach (var (before, now) in stored.Zip(judged))
        {
            if (!before.Findings.SequenceEqual(now.Findings))
                Catalogue.Save(now);
        }
    }

    /// <summary>Deletes a slide's bag and, optionally, its images.</summary>
    internal void DeleteFiles(string slide, bool picturesToo)
    {
        File.Delete(BagOf(slide));
        if (picturesToo)
            DeletePictures(slide);
    }

    /// <summary>Moves a slide's bag and images from a worker's part into this store. What was moved before stays.</summary>
    internal void MoveFilesFrom(SlideStore part, string slide)
    {
        if (File.Exists(part.OverviewOf(slide)) || File.Exists(part.OverviewOf(slide, isPrivate: true)))
            DeletePictures(slide);
        foreach (var file in (Func<SlideStore, string>[])[s => s.BagOf(slide), s => s.OverviewOf(slide), s => s.MaskOf(slide),
            s => s.OverviewOf(slide, isPrivate: true), s => s.MaskOf(slide, isPrivate: true)])
        {
            if (File.Exists(file(part)))
                File.Move(file(part), file(this), overwrite: true);
        }
    }

    /// <summary>Deletes a slide's images.</summary>
    internal void DeletePictures(string slide)
    {
        foreach (var isPrivate in new[] { false, true })
        {
            File.Delete(OverviewOf(slide, isPrivate));
            File.Delete(MaskOf(slide, isPrivate));
        }
    }

    /// <summary>Opens or creates a store for writing, and deletes incomplete files of interrupted runs.</summary>
    /// <param name="folder">A new or empty folder, or a store.</param>
    /// <param name="contract">The contract of its bags; must match that of an existing store.</param>
    /// <param name="wait">Waits a moment while another program writes to the store; null: that is a fault.</param>
    /// <param name="arithmetic">That of the encoder which will add bags; null if none will, or the contract allows only one.</param>
    /// <exception cref="LamellaException">The folder contains other files or bags with another contract, or another program is writing to
    /// it.</exception>
    public static SlideStore OpenForWriting(string folder, ExtractionContract contract, Action? wait = null, Arithmetic? arithmetic = null)
    {
        if (File.Exists(folder))
            throw new LamellaException(ErrorCodes.OutputNotEmpty, $"'{folder}' is a file.", AskForOther("Choose a folder with --out."));
        var contractFile = Path.Combine(folder, SlideStoreFolder.ContractName);
        if (!File.Exists(contractFile) && Directory.Exists(folder)
            && Directory.EnumerateFileSystemEntries(folder).Any(e => Path.GetFileName(e) is not "private" && !IsHalfContract(e)))
            throw new LamellaException(ErrorCodes.OutputNotEmpty, $"'{folder}' contains other "
                + "files; nothing was changed.", AskForOther("Choose an empty folder or a store with --out."));
        var inner = Path.Combine(folder, "private");
        Directory.CreateDirectory(inner);
        Disk.MakePrivate(inner, "store's folder", "Run the command as the store's owner, or extract into a folder on another disk.");
        var held = Hold(folder, Path.Combine(inner, "lock"), wait);
        try
        {
            FileLocks.Require(held, $"the store '{folder}'");
            if (!File.Exists(contractFile))
                contract.Write(contractFile);
            else if (Difference(ExtractionContract.Read(contractFile), contract) is { } difference)
                throw new LamellaException(ErrorCodes.ContractMismatch, $"The bags in '{folder}' have another contract. {difference}",
                    AskForOther("Choose another folder with --out. To copy the features that fit, add: "
                        + $"--reuse {ShellWord.Quote(folder)}"));
            if (arithmetic is { } chosen)
                StoreArithmetic.Settle(folder, chosen);
            var store = new SlideStore(folder, held);
            foreach (var half in store.CreateFolders().Append(store.PrivateFolder).Append(store.Folder)
                .SelectMany(f => Directory.EnumerateFiles(f, "*" + DurableFile.TemporaryExtension)))
                File.Delete(half);
            return store;
        }
        catch
        {
            held.Dispose();
            throw;
        }
    }

    /// <summary>
    /// Opens a worker's part of a store: a folder with files of its own, the store's pseudonyms, and a catalogue in memory.
    /// </summary>
    internal static SlideStore OpenPart(string store, string folder)
    {
        var part = new SlideStore(store, folder, Pseudonyms.Open(KeyIn(store)),
            SlideCatalogue.Open(":memory:"));
        _ = part.CreateFolders();
        return part;
    }

    /// <summary>Creates the folders of bags and images.</summary>
    private string[] CreateFolders() =>
        Array.ConvertAll([BagFolder, OverviewFolder, PicturesIn(isPrivate: true)], folder => Directory.CreateDirectory(folder).FullName);

    /// <summary>Gets the file with the key of a store's pseudonyms.</summary>
    internal static string KeyIn(string store) => Path.Combine(store, "private", "pseudonym.key");

    /// <inheritdoc cref="InventoryFile"/>
    internal static string InventoryIn(string store) => Path.Combine(store, "private", Inventory.FileName);

    /// <summary>Gets whether a folder has a store's catalogue, which its first extraction creates.</summary>
    internal static bool HasCatalogue(string folder) => File.Exists(Path.Combine(folder, "private", "catalogue.db"));

    /// <summary>Reads the rows of the bags in a folder, by slide; none if it is in no store, or the catalogue is unreadable.</summary>
    internal static Dictionary<string, SlideRecord> ReadRowsOf(string bags)
    {
        if (SlideStoreFolder.FindStoreOf(Path.GetFullPath(bags)) is not { } folder)
            return [];
        return ReadRows(folder).Where(row => row.BagSha256.Length > 0).DistinctBy(row => row.Slide).ToDictionary(row => row.Slide);
    }

    /// <summary>Reads the rows of a store; none if it does not exist yet, or its catalogue is unreadable.</summary>
    internal static IReadOnlyList<SlideRecord> ReadRows(string folder)
    {
        if (!HasCatalogue(folder))
            return [];

        try
        {
            using var catalogue = SlideCatalogue.Open(Path.Combine(folder, "private", "catalogue.db"));
            return catalogue.Slides();
        }
        catch (Exception fault) when (fault is LamellaException or System.Data.Common.DbException)
        {
            // A study needs only the bags, and its check says what it could not try. An extraction reports this when it opens the store.
            return [];
        }
    }

    /// <summary>Returns true for an incomplete contract left by an interrupted run.</summary>
    private static bool IsHalfContract(string path) =>
        Path.GetFileName(path) == SlideStoreFolder.ContractName + DurableFile.TemporaryExtension;

    /// <exception cref="LamellaException">The folder is not a store.</exception>
    public static SlideStore OpenForReading(string folder)
    {
        if (!File.Exists(Path.Combine(folder, SlideStoreFolder.ContractName))
            || !HasCatalogue(folder))
            throw new LamellaException(ErrorCodes.StoreUnusable, $"'{folder}' is not a store of slides.", "Check the path, or create a "
                + "store: ./lamella slides extract SLIDES --out STORE");
        return new SlideStore(folder, held: null);
    }

    public ExtractionContract ReadContract() => ExtractionContract.Read(ContractFile);

    /// <summary>Creates a fixed cohort from the slides that are usable now.</summary>
    /// <param name="name">Its display name.</param>
    /// <param name="withWarnings">True to include slides with a warning.</param>
    /// <exception cref="LamellaException">A bag is missing or has changed since it was written.</exception>
    public CohortSnapshot Freeze(string name, bool withWarnings, TimeProvider time)
    {
        if (string.IsNullOrWhiteSpace(name))
            throw new LamellaException(ErrorCodes.UsageWrong, "The cohort's name is missing.", "Add --name NAME.");
        var slides = Catalogue.Slides();
        foreach (var slide in slides.Where(slide => slide.BagSha256.Length > 0))
        {
            if (!File.Exists(BagOf(slide.Slide)) || FileDigest.Sha256(BagOf(slide.Slide)) != slide.BagSha256)
                throw new LamellaException(ErrorCodes.StoreUnusable, $"The bag of slide {slide.Slide} is "
                    + "missing or has been changed.", $"Delete {BagOf(slide.Slide)} if it exists, then repeat the extraction: "
                    + $"./lamella slides extract SLIDES --out {ShellWord.Quote(Folder)}");
        }

        var contract = slides.Where(slide => slide.BagSha256.Length > 0)
            .Select(slide => BagFile.ReadHeader(BagOf(slide.Slide)).Contract?.Hash()).FirstOrDefault() ?? "";
        var cohort = CohortSnapshot.Of(name, contract, time.GetUtcNow(), slides, withWarnings);
        if (cohort.Slides.Count > 0)
            Catalogue.Save(cohort);
        return cohort;
    }

    public void Dispose()
    {
        Catalogue.Dispose();
        held?.Dispose();
    }

    private static FileStream Hold(string folder, string path, Action? wait)
    {
        while (true)
        {
            try
            {
                return new FileStream(path, FileMode.OpenOrCreate, FileAccess.ReadWrite, FileShare.None, 1);
            }
            catch (IOException fault) when (FileLocks.IsHeld(fault))
            {
                if (wait is null)
                    throw new LamellaException(ErrorCodes.StoreUnusable, $"Another program is writing to '{folder}'.",
                        "Wait until it has finished, then try again.", fault);
                wait();
            }
        }
    }

    /// <summary>Gets whether a folder is a store that cannot take the bags of a contract.</summary>
    internal static bool HasOtherContract(string folder, ExtractionContract asked)
    {
        var file = Path.Combine(folder, SlideStoreFolder.ContractName);
        return File.Exists(file) && Difference(ExtractionContract.Read(file), asked) is not null;
    }

    private static string? Difference(ExtractionContract stored, ExtractionContract asked)
    {
        var found = stored.ToFeatureContract(dimension: 1);
        var wanted = asked.ToFeatureContract(dimension: 1);
        return found == wanted ? null : ContractDifference.Describe(found, wanted);
    }

    private static NextStep AskForOther(string advice) => new(advice) { OnPage = $"Enter another name under “{FieldLabels.StoreName}”." };
}
