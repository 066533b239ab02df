using System.IO.Compression;

namespace Lamella.Coordinator.Console;

/// <summary>Fetches the results of ended studies as <c>study fetch</c> does, in the background, and serves their files.</summary>
internal sealed class FetchedResults : IDisposable
{
    /// <summary>Number of studies whose files are kept; each has a copy of the ledger.</summary>
    private const int MaxKept = 12;

    private const string Archive = ".zip";

    private readonly Preparations<string> fetched = new(MaxKept, folder => Directory.Delete(folder, recursive: true));

    /// <summary>Fetching takes memory, so studies take turns.</summary>
    private readonly SemaphoreSlim turn = new(1);
    private readonly LocalClient client;
    private readonly string root;

    public FetchedResults(ConsoleOptions options, LocalClient client)
    {
        (root, this.client) = (Path.Combine(options.State, "results"), client);
        DurableFile.Delete(root);
        Directory.CreateDirectory(root);
    }

    /// <summary>Gets a new path for a file or folder that the next start deletes.</summary>
    public string CreatePath() => Path.Combine(root, RandomNumberGenerator.GetHexString(16));

    /// <summary>Gets the work that ends in the folder of a study's current results.</summary>
    public Task<string> Fetch(StudyProgress progress) => fetched.Get($"{progress.Study.Study} {progress.Edition}", async _ =>
    {
        await turn.WaitAsync();
        try
        {
            return (await StudyDownload.FetchAsync(client, progress.Study, CreatePath(), CancellationToken.None)).Outcome.Folder;
        }
        finally
        {
            turn.Release();
        }
    }).Work;

    /// <summary>Serves a file of a study's results: a page as a page, another as a download, and <c>FOLDER.zip</c> as an archive.</summary>
    /// <exception cref="LamellaException">The study has not ended, or has no such file.</exception>
    public async Task<IResult> OpenAsync(HttpContext call, string study, string name)
    {
        var progress = await call.GetClient().GetProgressAsync(study, call.RequestAborted);
        var folder = progress.Study.IsOver ? await Fetch(progress) : throw Problems.CreateNotFound();
        var isArchive = name.EndsWith(Archive, StringComparison.Ordinal);
        var path = name == "all" + Archive ? folder : Directory.EnumerateFileSystemEntries(folder, "*", SearchOption.AllDirectories)
            .FirstOrDefault(found =>
                Path.GetRelativePath(folder, found).Replace('\\', '/') == (isArchive ? name[..^Archive.Length] : name));
        if (isArchive && Directory.Exists(path))
        {
            var zip = File.Create(CreatePath(), 1 << 16, FileOptions.DeleteOnClose);
            await ZipFile.CreateFromDirectoryAsync(path, zip, call.RequestAborted);
            zip.Position = 0;
            return Results.File(zip, "application/zip", $"{progress.Study.Name}-{name.Replace('/', '-')}");
        }

        return !File.Exists(path) ? throw Problems.CreateNotFound()
            : Path.GetExtension(path) == ".html" ? DocumentResult.Read(path, StudyPage.AddressOf(progress.Study.Study))
            : Results.File(path, "application/octet-stream", Path.GetFileName(path));
    }

    public void Dispose() => turn.Dispose();
}
