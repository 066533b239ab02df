using System.IO.Compression;
using System.Xml.Linq;

namespace Lamella.Coordinator.Console;

/// <summary>Fetches the results of ended studies as <c>study fetch</c> does, in the background, and serves their files.</summary>
internal sealed class FetchedResults : IDisposable
{
    /// <summary>Number of studies whose files are kept; each has a copy of the ledger.</summary>
    private const int MaxKept = 12;

    private const string Archive = ".zip";

    private readonly Preparations<FetchedStudy> fetched = new(MaxKept, study => Directory.Delete(study.Folder, recursive: true));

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

    /// <summary>Gets the work that ends in a study's current results.</summary>
    public Task<FetchedStudy> Fetch(StudyProgress progress) => fetched.Get($"{progress.Study.Study} {progress.Edition}", async _ =>
    {
        await turn.WaitAsync();
        try
        {
            var folder = CreatePath();
            await StudyDownload.FetchAsync(client, progress.Study, folder, CancellationToken.None);
            if (progress.Study.Retired is { } notice)
                return new FetchedStudy(progress.Study, folder, new ReportAnswers([], [notice])) { Summary = "" };

            var findings = ResultsFile.Read<ReportFindings>(Path.Combine(folder, ReportFindings.FileName));
            var view = new ReportView(ProtocolReader.ReadFinished(Path.Combine(folder, ProtocolYaml.FileName)), findings);
            var address = $"{StudyPage.AddressOf(progress.Study.Study)}/results/{ReportWriter.FileName}";
            return new FetchedStudy(progress.Study, folder, ReportAnswers.Of(findings))
            {
                Summary = SummarySection.BuildForPage(view, address).ToString(SaveOptions.DisableFormatting),
            };
        }
        finally
        {
            turn.Release();
        }
    }).Work;

    /// <summary>Waits for a study's current results.</summary>
    /// <exception cref="LamellaException">The study has not ended.</exception>
    public async Task<FetchedStudy> RequireAsync(HttpContext call, string study)
    {
        var progress = await call.GetClient().GetProgressAsync(study, call.RequestAborted);
        return progress.Study.IsOver ? await Fetch(progress)
            : throw new LamellaException(ErrorCodes.RequestRefused, $"Study {progress.Study.Name} has no results yet.",
                "Wait until it ends.");
    }

    /// <summary>Serves a file of a study's results: a page as a page, another as a download, and <c>FOLDER.zip</c> as an archive.</summary>
    /// <exception cref="LamellaException">The study has not ended, or has no such file.</exception>
    public async Task<IResult> OpenAsync(HttpContext call, string study, string name)
    {
        var (view, folder, _) = await RequireAsync(call, study);
        var files = Directory.EnumerateFiles(folder, "*", SearchOption.AllDirectories)
            .Select(file => Path.GetRelativePath(folder, file).Replace('\\', '/')).ToList();
        if (name.EndsWith(Archive, StringComparison.Ordinal))
        {
            var prefix = name == "all" + Archive ? "" : name[..^Archive.Length] + "/";
            var packed = files.FindAll(file => file.StartsWith(prefix, StringComparison.Ordinal));
            if (packed.Count == 0)
                throw Problems.CreateNotFound();

            // Others than the proposer get the results without the models.
            if (!ModelDownloads.IsAllowed(call, view) && !ModelDownloads.HasModel(prefix))
                packed.RemoveAll(ModelDownloads.HasModel);
            if (packed.Exists(ModelDownloads.HasModel))
                await ModelDownloads.RecordAsync(call, view);
            return Results.File(await PackAsync(folder, prefix, packed), "application/zip", $"{view.Name}-{name.Replace('/', '-')}");
        }

        if (!files.Contains(name))
            throw Problems.CreateNotFound();
        if (ModelDownloads.HasModel(name))
            await ModelDownloads.RecordAsync(call, view);
        var path = Path.Combine(folder, name);
        if (Path.GetExtension(path) == ".html")
            return DocumentResult.Read(path, StudyPage.AddressOf(view.Study));
        return Results.File(path, "application/octet-stream", Path.GetFileName(path));
    }

    public void Dispose() => turn.Dispose();

    /// <param name="prefix">What the files' paths lose in the archive.</param>
    private async Task<Stream> PackAsync(string folder, string prefix, List<string> files)
    {
        var packed = File.Create(CreatePath(), 1 << 16, FileOptions.DeleteOnClose);
        await using (var zip = new ZipArchive(packed, ZipArchiveMode.Create, leaveOpen: true))
        {
            foreach (var file in files)
                await zip.CreateEntryFromFileAsync(Path.Combine(folder, file), file[prefix.Length..]);
        }

        packed.Position = 0;
        return packed;
    }
}
