using System.Text.Json.Serialization;
using System.Text.Json.Serialization.Metadata;
using System.Text.RegularExpressions;

namespace Lamella.Storage;

/// <summary>
/// A job's folder (docs/development/job-folder.md): the site writes <c>in</c> and the worker reads it; the worker writes <c>out</c>, which
/// the site
/// does not trust. A site has one folder per study; the committed state in it outlives the jobs.
/// </summary>
internal sealed partial class JobFolder(string folder)
{
    /// <summary>Name of the published model among the inputs.</summary>
    public const string Model = "model.safetensors";

    /// <summary>Name of the strategy's control among the inputs.</summary>
    public const string Control = "control.safetensors";

    /// <summary>Name of the preparation round's totals among the inputs.</summary>
    public const string Aggregates = "aggregates.json";

    /// <summary>Name of the folder for updates that wait to be sent.</summary>
    public const string Updates = "updates";

    /// <summary>Names of the inputs with which an update scores the earlier study's model.</summary>
    internal const string EarlierWeights = "earlier.safetensors", EarlierScaling = "earlier-scaling.json";

    /// <summary>Name of the update in the folder of a committed round.</summary>
    public const string Update = "update.safetensors";

    /// <summary>Name of the test patients' scores in a run's folder, for the comparison over all seeds.</summary>
    public const string Tested = "tested.json";

    /// <summary>Name of the site's own model of a seed in its folder.</summary>
    public const string LocalModel = "model.safetensors";

    /// <summary>Name of that model with its folds, if it goes to the study's hospitals.</summary>
    public const string SentModel = "sent.bin";

    /// <summary>Name of the hospitals' own models among the inputs, one after another.</summary>
    public const string ReceivedModels = "own-models.bin";

    /// <summary>Name of an unfinished training of that model.</summary>
    public const string LocalCheckpoint = "checkpoint";

    /// <summary>Name of an empty file that earlier releases left beside such a model.</summary>
    public const string LocalUnfinished = "unfinished";

    private const string SpecName = "job.json", ResultName = "result.json", SumsName = "sums", StateName = "state", LocalName = "local";

    /// <summary>Maximum size of a result, in bytes: the patients of a large cohort under 100 seeds.</summary>
    private const int MaxResultBytes = 64 << 20;

    /// <summary>How site and worker write to each other.</summary>
    internal static readonly JsonSerializerOptions Json = new()
    {
        PropertyNamingPolicy = JsonNamingPolicy.CamelCase,
        DefaultIgnoreCondition = JsonIgnoreCondition.WhenWritingNull,
        UnmappedMemberHandling = JsonUnmappedMemberHandling.Disallow,
        RespectNullableAnnotations = true,
        Converters = { new JsonStringEnumConverter(JsonNamingPolicy.CamelCase) },
        TypeInfoResolver = new DefaultJsonTypeInfoResolver { Modifiers = { JobEncoding.DeferParts } },
    };

    private WrittenJob? written;

    /// <summary>Gets the folder's full path.</summary>
    public string FullName { get; } = Path.GetFullPath(folder);

    /// <summary>Gets the folder of the study whose jobs this one's worker may run afterwards; null if the worker ends.</summary>
    internal JobFolder? Successor { get; init; }

    /// <summary>Gets the folder that the site writes.</summary>
    public string InFolder => Path.Combine(FullName, "in");

    /// <summary>Gets the folder that the worker writes.</summary>
    public string OutFolder => Path.Combine(FullName, "out");

    /// <summary>Gets the folder of the committed rounds of all runs.</summary>
    public string StateFolder => Path.Combine(OutFolder, StateName);

    /// <summary>Gets the folder of the site's own models of all seeds.</summary>
    public string LocalFolder => Path.Combine(OutFolder, LocalName);

    private string SpecFile => Path.Combine(InFolder, SpecName);

    private string ResultFile => Path.Combine(OutFolder, ResultName);

    /// <summary>Gets a run's folder name: a hash, because a strategy's name is free text.</summary>
    public static string NameOf(RunId run) =>
        $"{Convert.ToHexStringLower(SHA256.HashData(Encoding.UTF8.GetBytes(run.Strategy)))[..8]}-{run.Seed}";

    /// <summary>Gets the folder of a run's committed rounds.</summary>
    public string StateOf(RunId run) => Path.Combine(StateFolder, NameOf(run));

    /// <summary>Gets the folder name of an order's result. Mere sums replace each other.</summary>
    public static string NameOf(RoundOrder order) =>
        order.Attempt.KeepsState ? $"round-{order.Round}-{order.ModelSha256[..16]}-{order.Attempt.Number}" : SumsName;

    /// <summary>Gets the path of the update for an order, which may not exist yet.</summary>
    public string UpdateOf(RoundOrder order) => Path.Combine(StateOf(order.Run), NameOf(order), Update);

    /// <summary>Gets the folder of the site's own model of a seed.</summary>
    public string LocalOf(ulong seed) => Path.Combine(LocalFolder, seed.ToString());

    /// <summary>Gets the folder of the site's own model that a run is compared with; each model of a study has its own.</summary>
    public string LocalOf(StudyProtocol study, RunId run) =>
        study.Models is null ? LocalOf(run.Seed) : Path.Combine(LocalFolder, NameOf(run));

    /// <summary>Gets the path of an input.</summary>
    public string GetInputFile(string name) => Path.Combine(InFolder, name);

    /// <summary>Replaces the current job and its files.</summary>
    /// <param name="files">Current path of each input.</param>
    public void WriteJob(JobSpec spec, IReadOnlyDictionary<string, string> files) => WriteJob(spec, files, File.Copy);

    /// <summary>Replaces the current job, and links its files instead of copying them where the disk allows it.</summary>
    /// <param name="files">Current path of each input; nobody may change it in place.</param>
    public void LinkJob(JobSpec spec, IReadOnlyDictionary<string, string> files) => WriteJob(spec, files, HardLink.CreateOrCopy);

    private void WriteJob(JobSpec spec, IReadOnlyDictionary<string, string> files, Action<string, string> place)
    {
        DurableFile.CreateFolder(InFolder);
        DurableFile.CreateFolder(OutFolder);

        // A worker on a cluster outlives its site, and may be reading this very job.
        var json = JobEncoding.Encode(spec);
        if (HasHash(SpecFile, Convert.ToHexStringLower(SHA256.HashData(json)))
            && spec.Inputs.All(input => HasHash(GetInputFile(input.Name), input.Sha256)))
            return;

        // The site's own model was trained on the previous patients. With another cohort, nothing learned from them is kept.
        if (spec is RunJob now && File.Exists(SpecFile) && ReadJob() is RunJob before)
        {
            if (before.Data != now.Data && Directory.Exists(LocalFolder))
                Directory.Delete(LocalFolder, recursive: true);
            if (before.Cohort != now.Cohort && Directory.Exists(StateFolder))
                Directory.Delete(StateFolder, recursive: true);
        }

        foreach (var old in Directory.EnumerateFiles(InFolder))
            File.Delete(old);
        foreach (var input in spec.Inputs)
            place(files[input.Name], GetInputFile(input.Name));

        // It contains the site's secret for the study.
        DurableFile.Replace(SpecFile, stream => stream.Write(json));
        written = new WrittenJob(json, spec);
    }

    /// <summary>Gets the current job's id: SHA-256 of its <c>job.json</c>.</summary>
    public string GetJobId() => Convert.ToHexStringLower(SHA256.HashData(File.ReadAllBytes(SpecFile)));

    /// <summary>Reads the current job.</summary>
    public JobSpec ReadJob()
    {
        var json = File.ReadAllBytes(SpecFile);
        return written is { } own && own.Json.AsSpan().SequenceEqual(json) ? own.Spec : JobEncoding.Decode(SpecFile, json);
    }

    /// <summary>Writes the worker's result of a job. It needs no flush: without it, the job is repeated.</summary>
    public void WriteResult(JobResult result) => Disk.RunGuarded(ResultFile, () =>
    {
        File.WriteAllBytes(ResultFile + DurableFile.TemporaryExtension, JsonSerializer.SerializeToUtf8Bytes(result, Json));
        File.Move(ResultFile + DurableFile.TemporaryExtension, ResultFile, overwrite: true);
    });

    /// <summary>Reads the result of a job; null if there is no valid one.</summary>
    public JobResult? ReadResult(string job)
    {
        try
        {
            if (OpenRegularFile(ResultFile) is not { } file)
                return null;
            using (file)
            {
                if (file.Length > MaxResultBytes)
                    return null;
                var bytes = new byte[file.Length];
                file.ReadExactly(bytes);
                return JsonSerializer.Deserialize<JobResult>(bytes, Json) is { } result && result.Job == job ? result : null;
            }
        }
        catch (Exception fault) when (fault is JsonException or IOException or UnauthorizedAccessException or NotSupportedException)
        {
            return null;
        }
    }

    /// <summary>Opens a file that a worker wrote; null if it is missing, empty, a link or a pipe.</summary>
    public static FileStream? OpenRegularFile(string path) =>
        new FileInfo(path) is { Exists: true, LinkTarget: null, Length: > 0 }
            ? new FileStream(path, FileMode.Open, FileAccess.Read, FileShare.Read | FileShare.Delete) : null;

    /// <summary>Gets whether a regular file exists and has a hash.</summary>
    public static bool HasHash(string path, string sha256)
    {
        using var file = OpenRegularFile(path);
        return file is not null && Convert.ToHexStringLower(SHA256.HashData(file)) == sha256;
    }

    /// <summary>Gets unexpected files in <c>out</c>: links, names that no job writes, and unreadable folders.</summary>
    public IReadOnlyList<FileSystemInfo> FindUnexpectedFiles() =>
        Directory.Exists(OutFolder) ? [.. FindUnexpectedIn(new DirectoryInfo(OutFolder))] : [];

    /// <summary>Deletes unexpected files; no worker may run meanwhile.</summary>
    public void DeleteUnexpectedFiles()
    {
        OpenFolders();
        foreach (var stray in FindUnexpectedFiles())
        {
            if (stray is DirectoryInfo { LinkTarget: null } folder)
                folder.Delete(recursive: true);
            else
                stray.Delete();
        }
    }

    /// <summary>Restores the site's permission to list and delete files in <c>out</c>, which a worker may have removed.</summary>
    private void OpenFolders()
    {
        if (OperatingSystem.IsWindows() || !Directory.Exists(OutFolder))
            return;
        var closed = new Stack<DirectoryInfo>([new DirectoryInfo(OutFolder)]);
        while (closed.TryPop(out var folder))
        {
            folder.UnixFileMode |= UnixFileMode.UserRead | UnixFileMode.UserWrite | UnixFileMode.UserExecute;
            foreach (var inner in folder.EnumerateDirectories().Where(d => d.LinkTarget is null))
                closed.Push(inner);
        }
    }

    private IEnumerable<FileSystemInfo> FindUnexpectedIn(DirectoryInfo folder)
    {
        FileSystemInfo[]? entries = null;
        try
        {
            entries = folder.GetFileSystemInfos();
        }
        catch (UnauthorizedAccessException)
        {
            // A worker has removed the site's permission.
        }

        if (entries is null)
            yield return folder;
        foreach (var entry in entries ?? [])
        {
            var path = Path.GetRelativePath(OutFolder, entry.FullName).Split(Path.DirectorySeparatorChar);
            if (entry.LinkTarget is not null || !IsDeclared(path, entry is DirectoryInfo))
                yield return entry;
            else if (entry is DirectoryInfo inner)
            {
                foreach (var stray in FindUnexpectedIn(inner))
                    yield return stray;
            }
        }
    }

    /// <summary>Gets whether a name belongs to a job's files, including temporary ones that a crash leaves.</summary>
    private static bool IsDeclared(string[] path, bool isFolder) => path switch
    {
        [ResultName or ResultName + DurableFile.TemporaryExtension] => !isFolder,
        [StateName or LocalName] => isFolder,
        [StateName, var run] => isFolder && RunName().IsMatch(run),
        [LocalName, var seed] => isFolder
            && (RunName().IsMatch(seed) || ulong.TryParse(seed, NumberStyles.None, CultureInfo.InvariantCulture, out _)),
        [StateName, _, Tested or Tested + DurableFile.TemporaryExtension] => !isFolder,
        [StateName, _, OwnFigures.FileName or OwnFigures.FileName + DurableFile.TemporaryExtension] => !isFolder,
        [StateName, _, var round] =>
            isFolder && (round is "committing" or SumsName || round.StartsWith("round-", StringComparison.Ordinal)),
        [StateName, _, _, Update or "state.bin" or "report.json"] => !isFolder,
        [LocalName, _, StartSpec.ScalingName or StartSpec.ScalingName + DurableFile.TemporaryExtension] => !isFolder,
        [LocalName, _, SentModel or SentModel + DurableFile.TemporaryExtension] => !isFolder,
        [LocalName, _, LocalModel or LocalCheckpoint or LocalUnfinished or LocalModel + DurableFile.TemporaryExtension
            or LocalCheckpoint + DurableFile.TemporaryExtension or LocalUnfinished + DurableFile.TemporaryExtension] => !isFolder,
        _ => false,
    };

    [GeneratedRegex(@"\A[0-9a-f]{8}-[0-9]{1,20}\z")]
    private static partial Regex RunName();

    /// <summary>The last job that was written here. A round reads it several times, and it need not be parsed again.</summary>
    private sealed record WrittenJob(byte[] Json, JobSpec Spec);
}
