namespace Lamella.Cli;

/// <summary>The folder of a pilot, which one process uses at a time. Only its owner can open it.</summary>
internal sealed class PilotFolder : IDisposable
{
    private const string ResultsName = "results", StudyName = "study";

    private readonly FileStream reservation;

    /// <exception cref="LamellaException">The folder has other files or is in use, or the disk is full.</exception>
    public PilotFolder(string path)
    {
        FullName = Path.TrimEndingDirectorySeparator(Path.GetFullPath(path));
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

    public string Store => PathOf("store");

    public string Results => PathOf(ResultsName);

    public string Heatmaps => PathOf("heatmaps");

    public string Tissue => PathOf("tissue");

    public string Predictions => PathOf("predictions");

    /// <summary>Gets the folder for what the pages compute, which can be computed again.</summary>
    public string Pages => PathOf("pages");

    private string RecordFile => PathOf(SlideStoreFolder.PilotName);

    /// <summary>Gets the results of a pilot's folder, and any other folder as it is.</summary>
    public static string FindResults(string folder) =>
        File.Exists(Path.Combine(folder, SlideStoreFolder.PilotName)) ? Path.Combine(folder, ResultsName) : folder;

    public string PathOf(string name) => Path.Combine(FullName, name);

    public PilotRecord Read() =>
        JsonFile.Read<PilotRecord>(RecordFile, JsonSerializerOptions.Web, "Replace its content by {}. The pilot then asks again.")!;

    public void Save(PilotRecord record) => JsonFile.Replace(RecordFile, record, JsonSerializerOptions.Web);

    /// <summary>Moves the results, and all that rests on them, to a new folder.</summary>
    /// <returns>That folder.</returns>
    public string SetAside()
    {
        var place = Enumerable.Range(1, int.MaxValue).Select(number => PathOf($"earlier/{number}"))
            .First(earlier => !Directory.Exists(Path.Combine(earlier, ResultsName)));
        DurableFile.CreateFolder(place);
        DurableFile.Delete(Pages);

        // The results go last, so that an interrupted move is repeated.
        foreach (var part in new[] { Heatmaps, Tissue, Predictions, Results }.Where(Directory.Exists))
            DurableFile.PlaceFolder(part, Path.Combine(place, Path.GetFileName(part)));
        return place;
    }

    public void Dispose() => reservation.Dispose();

    private void Create()
    {
        if (File.Exists(FullName) || (Directory.Exists(FullName) && Directory.EnumerateFileSystemEntries(FullName).Any()))
            throw new LamellaException(ErrorCodes.OutputNotEmpty, $"'{FullName}' contains other files.", "Choose a new folder with --out.");

        DurableFile.CreatePrivateFolder(FullName);
        Disk.MakePrivate(FullName, "output folder", "It will contain patients' data. Name a new folder, which then belongs to you: "
            + $"--out {ShellWord.Quote(PathOf("pilot"))}");
        Save(new PilotRecord());
    }
}
