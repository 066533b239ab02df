namespace Lamella.Cli;

/// <summary>
/// A pilot's folder with its record. The first study lies in the folder itself. Each further outcome or encoder has a folder below it,
/// which is a pilot too, so every command that takes a pilot takes each study. Only who has reserved the project changes it.
/// </summary>
internal sealed class PilotProject
{
    private const string StudiesName = "studies", Remedy = "Replace its content by {}. The pilot then asks again.";

    private PilotProject(string root) => Root = root;

    public string Root { get; }

    public PilotFolder First => new(this, Root, number: 0);

    /// <summary>Gets the folder for what the pages compute, which can be computed again.</summary>
    public string Pages => Path.Combine(Root, "pages");

    public string StudiesFolder => Path.Combine(Root, StudiesName);

    /// <summary>Finds the study in a folder; null if it is neither a project nor one of its further studies.</summary>
    public static PilotFolder? FindStudy(string path)
    {
        var folder = Path.TrimEndingDirectorySeparator(Path.GetFullPath(path));
        if (!File.Exists(RecordIn(folder)))
            return null;

        if (Directory.GetParent(folder) is { Name: StudiesName, Parent.FullName: var root } && File.Exists(RecordIn(root)))
            return new PilotProject(root).List().Find(study => study.FullName == folder);
        return new PilotProject(folder).First;
    }

    /// <summary>Finds the study that a folder is, or in which it lies; null for none.</summary>
    public static PilotFolder? FindStudyAround(string path) =>
        FindStudy(path) ?? (Path.GetDirectoryName(Path.GetFullPath(path)) is { } above ? FindStudyAround(above) : null);

    /// <summary>Finds the study in a folder, or creates the folder of a new project. Only its owner can open that.</summary>
    /// <exception cref="LamellaException">The folder has other files, or the disk is full.</exception>
    public static PilotFolder Open(string path)
    {
        var root = Path.TrimEndingDirectorySeparator(Path.GetFullPath(path));

        // Another command may be creating it, and its record is the first file that counts.
        var isTaken = DurableFile.IsTaken(root);
        if (FindStudy(root) is { } study)
            return study;
        if (isTaken)
            throw new LamellaException(ErrorCodes.OutputNotEmpty, $"'{root}' contains other files.", "Choose a new folder with --out.");

        DurableFile.CreateFolder(root);
        Disk.MakePrivate(root, "output folder", "It will contain patients' data. Name a new folder, which then belongs to you: "
            + $"--out {ShellWord.Quote(Path.Combine(root, "pilot"))}");
        return new PilotProject(root).First;
    }

    public static string RecordIn(string folder) => Path.Combine(folder, SlideStoreFolder.PilotName);

    /// <summary>Waits until no other command works in the project.</summary>
    public async Task<IDisposable> ReserveAsync(TextWriter output, CancellationToken cancellation) =>
        Settle(await FolderLock.TakeAsync(Root, output, cancellation));

    /// <returns>Null if another command works in the project.</returns>
    public IDisposable? TryReserve() => FolderLock.TryTake(Root) is { } held ? Settle(held) : null;

    /// <summary>Reads the record, with the paths that its files have now.</summary>
    /// <exception cref="LamellaException">It is damaged, or a newer Lamella has written it.</exception>
    public ProjectRecord Read()
    {
        var record = ReadFile<ProjectRecord>(Root) ?? new ProjectRecord();
        if (record.Home is null)
            record = new PilotMigration(this).Read();
        return record.WithPaths(new FolderMove(record.Home, Root).Follow);
    }

    public void Update(Func<ProjectRecord, ProjectRecord> change) => WriteFile(Root, change(Read()) with { Home = Root });

    /// <summary>Lists the studies in the order in which they were begun, finished or not.</summary>
    public List<PilotFolder> List()
    {
        var folders = Directory.Exists(StudiesFolder) ? Directory.GetDirectories(StudiesFolder).Order(StringComparer.Ordinal).ToList() : [];
        var marked = folders.Select(folder => (Folder: folder, ReadFile<StudyMark>(folder)?.Number)).Where(own => own.Number is not null);
        var studies = new SortedDictionary<int, PilotFolder> { [0] = First };
        foreach (var (folder, number) in marked.OrderBy(own => own.Number))
        {
            // A copy of a study's folder is a study of its own, of which the record knows nothing yet.
            var free = studies.ContainsKey(number!.Value) ? marked.Max(own => own.Number!.Value) + studies.Count : number.Value;
            studies[free] = new PilotFolder(this, folder, free);
        }

        return [.. studies.Values];
    }

    public List<PilotFolder> ListFinished() => List().FindAll(study => study.IsFinished);

    /// <summary>Gives a further study its folder and its number.</summary>
    public PilotFolder Add(string folder)
    {
        var number = List().Select(study => study.Number).Concat(Read().Studies.Keys).Max() + 1;
        WriteFile(folder, new StudyMark(number));
        return new PilotFolder(this, folder, number);
    }

    /// <summary>Lists every study that was run to its end, also those whose results were replaced.</summary>
    /// <exception cref="LamellaException">A protocol among the results is damaged.</exception>
    public List<ProjectStudy> ListRun() => [.. List().SelectMany(study => study.ListRun(), ProjectStudy.Read)];

    public static T? ReadFile<T>(string folder)
        where T : class => JsonFile.Read<T>(RecordIn(folder), JsonSerializerOptions.Web, Remedy, ProjectRecord.Format);

    public static void WriteFile<T>(string folder, T content) =>
        JsonFile.Replace(RecordIn(folder), content, JsonSerializerOptions.Web, ProjectRecord.Format);

    /// <summary>Saves the record of a project that is new, has moved, or is of an earlier release.</summary>
    private IDisposable Settle(IDisposable held)
    {
        try
        {
            var home = ReadFile<ProjectRecord>(Root)?.Home;
            MovedStores.Follow(this, new FolderMove(Read().Home, Root));
            if (home is null)
                new PilotMigration(this).Apply();
            else if (home != Root)
                Update(record => record);
            return held;
        }
        catch
        {
            held.Dispose();
            throw;
        }
    }
}

/// <summary>The file in a further study's folder, by which the record knows it under any name.</summary>
internal sealed record StudyMark(int Number);

/// <summary>The results of one study of a project.</summary>
internal sealed record ProjectStudy(PilotFolder Folder, string Results, StudyProtocol Protocol)
{
    public bool IsReplaced => Results != Folder.Results;

    /// <summary>A first look and its sequel have the same encoder, and are one study.</summary>
    private string? Features => Protocol.Inputs.Bags?.Extraction?.EncoderSha256 ?? Protocol.Inputs.Bags?.ContractSha256;

    public static ProjectStudy Read(PilotFolder folder, string results) => new(folder, results, ResultsProtocol.Read(results));

    /// <summary>Counts the different studies. New slides for the same question make no further one.</summary>
    public static int CountTried(IEnumerable<ProjectStudy> studies) => studies.DistinctBy(study => study.DescribeQuestion()).Count();

    private string DescribeQuestion() => ProtocolEncoding.EncodeText(
        new { Folder.Number, Protocol.Task, Protocol.Inputs.Clinical, Protocol.Include, Protocol.Primary, Features });
}
