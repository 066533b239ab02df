namespace Lamella.Cli;

/// <summary>The folder of a pilot, which one process uses at a time. Only its owner can open it.</summary>
internal sealed class PilotFolder : IDisposable
{
    private const string ResultsName = ResultsPassport.ResultsFolderName, StudyName = "study";

    private readonly FileStream? reservation;

    /// <exception cref="LamellaException">The folder has other files or is in use, or the disk is full.</exception>
    public PilotFolder(string path)
        : this(path, reserves: true)
    {
    }

    private PilotFolder(string path, bool reserves)
    {
        FullName = Path.TrimEndingDirectorySeparator(Path.GetFullPath(path));
        if (!reserves)
            return;
        if (!File.Exists(RecordFile))
            Create();

        try
        {
            reservation = new FileStream(PathOf(".lock"), FileMode.OpenOrCreate, FileAccess.ReadWrite, FileShare.None);
        }
        catch (IOException fault) when (FileLocks.IsHeld(fault))
        {
            throw new LamellaException(ErrorCodes.AlreadyRunning, $"A pilot is already running in '{FullName}'.",
                "Stop it with Ctrl-C, or choose another folder with --out.", fault);
        }
    }

    public string FullName { get; }

    public string Protocol => PathOf($"{StudyName}.yaml");

    public string Maps => PathOf(StudyName);

    /// <summary>Gets the contract with which a new store begins.</summary>
    public string Contract => PathOf(PassportFolder.Extraction);

    /// <summary>Gets the store that its study reads, which another study of the project may own.</summary>
    public string Store => Read().IsFirstLook ? FirstLookStore : FullStore;

    public string FullStore => Path.GetFullPath(Read().Store ?? PilotMap.StoreName, FullName);

    public string FirstLookStore => $"{FullStore}-{TileBudget.Quick.Name}";

    public string Results => PathOf(ResultsName);

    public string Heatmaps => PathOf("heatmaps");

    public string Tissue => PathOf("tissue");

    public string Predictions => PathOf("predictions");

    /// <summary>Gets the folder with a validation for each external cohort.</summary>
    public string Cohorts => PathOf("cohorts");

    public bool IsFinished => File.Exists(Path.Combine(Results, ResultsFile.ResultsName));

    /// <summary>Gets the folder for what the pages compute, which can be computed again.</summary>
    public string Pages => PathOf("pages");

    private string RecordFile => PathOf(SlideStoreFolder.PilotName);

    /// <summary>Opens a pilot's folder without reserving it; null if the path is no such folder.</summary>
    public static PilotFolder? Find(string path) =>
        File.Exists(Path.Combine(path, SlideStoreFolder.PilotName)) ? new PilotFolder(path, reserves: false) : null;

    /// <summary>Gets the folder at which the paths of a finished study's maps start.</summary>
    /// <exception cref="LamellaException">Its table has been moved.</exception>
    public string FindData()
    {
        var answers = Read().Answers;
        if (answers is not null && answers.Tables.All(File.Exists))
            return StudyDrafter.DataFolder(answers);

        throw new LamellaException(ErrorCodes.FileMissing, $"The table of the pilot in '{FullName}' is no longer where it was.",
            "Repeat the pilot's command with the table's new path.");
    }

    /// <summary>Lists the results that later ones have replaced, the oldest first.</summary>
    public IEnumerable<string> ListReplaced() =>
        Enumerable.Range(1, int.MaxValue).Select(number => Path.Combine(EarlierOf(number), ResultsName)).TakeWhile(Directory.Exists);

    public string PathOf(string name) => Path.Combine(FullName, name);

    public PilotRecord Read() =>
        JsonFile.Read<PilotRecord>(RecordFile, JsonSerializerOptions.Web, "Replace its content by {}. The pilot then asks again.")!;

    public void Save(PilotRecord record) => JsonFile.Replace(RecordFile, record, JsonSerializerOptions.Web);

    /// <summary>Moves the results, and all that rests on them, to a new folder.</summary>
    /// <returns>That folder.</returns>
    public string SetAside()
    {
        var place = EarlierOf(ListReplaced().Count() + 1);
        DurableFile.CreateFolder(place);
        DurableFile.Delete(Pages);

        // The results go last, so that an interrupted move is repeated.
        foreach (var part in new[] { Heatmaps, Tissue, Predictions, Results }.Where(Directory.Exists))
            DurableFile.PlaceFolder(part, Path.Combine(place, Path.GetFileName(part)));
        return place;
    }

    /// <summary>Deletes the pages that show other slides than those that are now known.</summary>
    public void ForgetPictures()
    {
        DurableFile.Delete(Heatmaps);
        DurableFile.Delete(Pages);
    }

    public void Dispose() => reservation?.Dispose();

    private string EarlierOf(int number) => PathOf($"earlier/{number}");

    private void Create()
    {
        if (File.Exists(FullName) || (Directory.Exists(FullName) && Directory.EnumerateFileSystemEntries(FullName).Any()))
            throw new LamellaException(ErrorCodes.OutputNotEmpty, $"'{FullName}' contains other files.", "Choose a new folder with --out.");

        DurableFile.CreateFolder(FullName);
        Disk.MakePrivate(FullName, "output folder", "It will contain patients' data. Name a new folder, which then belongs to you: "
            + $"--out {ShellWord.Quote(PathOf("pilot"))}");
        Save(new PilotRecord());
    }
}
