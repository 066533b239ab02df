namespace Lamella.Simulation;

/// <summary>
/// The output folder of a study. It must be empty, or contain the same study on the same data, which then continues. One process at a time.
/// </summary>
internal sealed class OutputFolder : IDisposable
{
    private const string IdentityFile = "lamella-run.json", ChooseEmpty = "Choose an empty folder with --out.";
    private readonly FileStream? lockFile;

    private OutputFolder(string path, FileStream? lockFile)
    {
        FullName = path;
        this.lockFile = lockFile;
    }

    /// <summary>Gets the full path.</summary>
    public string FullName { get; }

    /// <summary>Identifies a study's folder.</summary>
    /// <param name="ProtocolSha256">Hash of the protocol.</param>
    public sealed record Identity(string Study, string ProtocolSha256)
    {
        /// <summary>Gets the hash of its <see cref="StudyContent"/>; null up to 0.6.0.</summary>
        public string? ContentSha256 { get; init; }

        /// <summary>Gets the <see cref="EarlierFingerprint"/>; null after 0.6.0.</summary>
        public string? DataSha256 { get; init; }

        /// <summary>Gets the release that started the folder; null for 0.3.0 or earlier.</summary>
        public string? Release { get; init; }

        /// <summary>Gets whether the folder has a <see cref="LocalStudy"/>. It stays as it was started.</summary>
        public bool IsLocal { get; init; }
    }

    /// <inheritdoc cref="Identity.IsLocal"/>
    public bool IsLocal { get; private init; }

    private static string ThisRelease => typeof(OutputFolder).Assembly.GetName().Version!.ToString(3);

    /// <summary>Opens and locks the folder, or rejects it.</summary>
    /// <param name="isLocal">Whether a new folder gets a <see cref="LocalStudy"/>.</param>
    public static OutputFolder Open(string path, Study study, StudyContent content, bool isLocal = false)
    {
        path = Path.GetFullPath(path);
        if (File.Exists(path))
            throw new LamellaException(ErrorCodes.OutputNotEmpty, $"The output folder {path} is a file.", "Choose a folder with --out.");
        var begun = Path.Combine(path, IdentityFile);
        if (File.Exists(begun))
            RequireSame(path, study, content);
        else if (DurableFile.IsTaken(path))
            throw new LamellaException(ErrorCodes.OutputNotEmpty, $"The output folder {path} contains other files.", ChooseEmpty);

        // It has patients' ids and outcomes.
        DurableFile.CreateFolder(path);
        FileStream held;
        try
        {
            held = new FileStream(Path.Combine(path, DurableFile.LockName), FileMode.OpenOrCreate, FileAccess.ReadWrite, FileShare.None,
                bufferSize: 1, FileOptions.DeleteOnClose);
        }
        catch (IOException e) when (FileLocks.IsHeld(e))
        {
            throw new LamellaException(ErrorCodes.OutputNotEmpty, $"Another run is using the output folder {path}.",
                "Wait for it to finish, or choose another folder with --out.", e);
        }

        var started = ReadIdentity(path) ?? new Identity(study.Protocol.Study, study.ProtocolSha256)
        {
            ContentSha256 = content.Sha256,
            Release = ThisRelease,
            IsLocal = isLocal,
        };
        var folder = new OutputFolder(path, held) { IsLocal = started.IsLocal };
        if (!File.Exists(begun))
            folder.Write(IdentityFile, stream => JsonSerializer.Serialize(stream, started));
        return folder;
    }

    public static bool IsStarted(string path) => File.Exists(Path.Combine(path, IdentityFile));

    /// <summary>Finds a simulation's folder from itself or from that of one of its models; null for other results.</summary>
    public static string? FindResults(string folder)
    {
        if (IsStarted(folder))
            return folder;

        var parent = new DirectoryInfo(folder).Parent;
        return parent is { Name: StudyFiles.ByModelName } ? FindResults(parent.Parent!.FullName) : null;
    }

    /// <returns>Null if the folder was not started.</returns>
    public static Identity? ReadIdentity(string path) => IsStarted(path) ? Read(Path.Combine(path, IdentityFile)) : null;

    /// <summary>Gets the hash of the protocol with which a folder was started; null if it was not.</summary>
    public static string? ReadProtocolHash(string path) => ReadIdentity(path)?.ProtocolSha256;

    /// <summary>Gets the seeds with finished arms or unfinished runs in a folder; none if it does not exist.</summary>
    public static IEnumerable<ulong> SeedsIn(string path)
    {
        IEnumerable<string> Find(string folder, string pattern) =>
            Path.Combine(path, "state", folder) is var place && Directory.Exists(place)
                ? Directory.GetFileSystemEntries(place, pattern) : [];
        return Find("arms", "*-seed*.json").Concat(Find("runs", "*-seed*")).Select(f => f.Split("-seed")[^1].Split('.')[0])
            .Select(s => ulong.TryParse(s, out var seed) ? seed : (ulong?)null).OfType<ulong>();
    }

    /// <summary>Gets a folder inside, for a part of the study; this folder's lock holds for it.</summary>
    public OutputFolder Enter(params string[] parts) => new(Path.Combine([FullName, .. parts]), null) { IsLocal = IsLocal };

    /// <summary>Gets a path inside the folder, and creates its parent folder.</summary>
    public string PathOf(params string[] parts)
    {
        var path = Path.Combine([FullName, .. parts]);
        Directory.CreateDirectory(Path.GetDirectoryName(path)!);
        return path;
    }

    /// <summary>Reads the predictions of an arm.</summary>
    public PredictionTable ReadPredictions(ArmKey key) =>
        PredictionsCsv.Read(PathOf(PredictionsCsv.FolderName, key.FileName + ".csv"), key.Strategy);

    /// <summary>Replaces models, predictions, passport and maps with those of one model's folder. The user's own files stay.</summary>
    public void CopyModel(string from, string study)
    {
        (string Folder, string Pattern)[] written =
        [
            ("models", "*-seed*.safetensors"), ("models", StartSpec.ScalingName), (PredictionsCsv.FolderName, "*-seed*.csv"),
            (study, "*.map.yaml"), ("", ResultsPassport.ReasonName),
            .. PassportFolder.FileNames.Select(name => (ResultsPassport.FolderName, name)),
        ];
        foreach (var (folder, pattern) in written)
        {
            Array.ForEach(Find(""), File.Delete);
            foreach (var file in Find(from))
                File.Copy(file, PathOf(folder, Path.GetFileName(file)));

            string[] Find(string part) =>
                Path.Combine(FullName, part, folder) is var place && Directory.Exists(place) ? Directory.GetFiles(place, pattern) : [];
        }
    }

    /// <summary>Writes a file completely or not at all.</summary>
    public void Write(string relative, Action<Stream> write) => DurableFile.Replace(PathOf(relative), write);

    public void Dispose() => lockFile?.Dispose();

    private static Identity Read(string file)
    {
        try
        {
            return FormatVersion.Deserialize<Identity>(file, File.ReadAllBytes(file));
        }
        catch (JsonException e)
        {
            throw new LamellaException(ErrorCodes.OutputNotEmpty, $"{file} is unreadable.", ChooseEmpty, e);
        }
    }

    private static void RequireSame(string path, Study study, StudyContent content)
    {
        var begun = ReadIdentity(path)!;
        if (begun.ProtocolSha256 != study.ProtocolSha256)
        {
            var hashes = $"study {begun.Study}, {Readable.Hash(begun.ProtocolSha256)}; this is {Readable.Hash(study.ProtocolSha256)}";
            var upgrade = begun.Release == ThisRelease ? ""
                : " An earlier release started it, in which omitted keys may have had other defaults.";
            var fault = $"The output folder {path} was started with another protocol ({hashes}).{upgrade}";
            throw new LamellaException(ErrorCodes.OutputNotEmpty, fault, ChooseEmpty);
        }

        if (!content.IsOf(path))
        {
            var fault = $"The output folder {path} was started on other data: a patient, a value or a slide has changed since.";
            throw new LamellaException(ErrorCodes.OutputNotEmpty, fault, ChooseEmpty);
        }
    }
}
