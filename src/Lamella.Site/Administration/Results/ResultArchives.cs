using System.IO.Compression;

namespace Lamella.Site;

/// <summary>
/// Keeps the report and the passports of finished studies as zip files, beside their job folders: no worker sees them, and a purge deletes
/// them. The report is written from the site's own ledger; passports come from the coordinator, which signs them.
/// </summary>
internal sealed class ResultArchives(SiteHost host, SiteIdentity identity, SiteFolder folder) : IDisposable
{
    /// <summary>A report takes memory, so studies take turns.</summary>
    private readonly SemaphoreSlim writing = new(1);

    /// <inheritdoc cref="FinishedStudy.Find"/>
    public Task<FinishedStudy> FindAsync(string name) => host.RunAsync(agent => FinishedStudy.Find(agent, identity.Site, folder, name));

    /// <summary>Gets the archive of the files that <c>ledger report</c> writes.</summary>
    /// <exception cref="LamellaException">The ledger is invalid.</exception>
    public async Task<string> GetReportAsync(FinishedStudy study)
    {
        await writing.WaitAsync();
        try
        {
            return await GetAsync(study, PlaceOf(study, "report"), (archive, scratch) => WriteReportAsync(study.State, archive, scratch));
        }
        finally
        {
            writing.Release();
        }
    }

    /// <summary>Gets the archive of a model's passport; an earlier one if the coordinator sends none now.</summary>
    /// <exception cref="LamellaException">There is neither.</exception>
    public async Task<string> GetPassportAsync(FinishedStudy study, string model, CancellationToken cancellation)
    {
        var named = study.State.Protocol.Models is null ? null : model;
        var place = PlaceOfPassport(study, model);
        try
        {
            return await GetAsync(study, place, (archive, scratch) => DownloadAsync(study.State, named, archive, scratch, cancellation));
        }
        catch (LamellaException) when (ListArchives(place) is [var earlier, ..])
        {
            return earlier;
        }
        catch (LamellaException fault) when (fault.Code == ErrorCodes.CallerRefused)
        {
            throw new LamellaException(ErrorCodes.RequestRefused, "The coordinator refuses to send the model's passport.",
                "It needs an approval of this hospital that is in force.", fault);
        }
    }

    public bool HasPassport(FinishedStudy study, string model) => ListArchives(PlaceOfPassport(study, model)).Length > 0;

    public void Dispose() => writing.Dispose();

    private static string[] ListArchives(string place) => Directory.Exists(place) ? Directory.GetFiles(place, "*.zip") : [];

    private string PlaceOfPassport(FinishedStudy study, string model) =>
        PlaceOf(study, study.State.Protocol.Models is null ? "passport" : $"passport-{model}");

    private string PlaceOf(FinishedStudy study, string name) => Path.Combine(folder.JobsOf(study.State.Study), "results", name);

    /// <param name="write">Writes a missing archive, with an empty folder to work in.</param>
    private async Task<string> GetAsync(FinishedStudy study, string place, Func<string, string, Task> write)
    {
        // Another release writes other files about the same study.
        var release = typeof(ResultArchives).Assembly.GetName().Version!.ToString(3);
        var path = Path.Combine(place, $"{study.Edition}-{release}.zip");
        if (File.Exists(path))
            return path;
        var scratch = new DirectoryInfo(TemporarySpace.CreateFolder());
        try
        {
            var archive = Path.Combine(scratch.FullName, "archive");
            await write(archive, scratch.CreateSubdirectory("files").FullName);

            // A purge begins on the same thread, so it either finds the file or prevents it.
            return await host.RunAsync(agent =>
            {
                _ = FinishedStudy.Find(agent, identity.Site, folder, study.State.Study);
                using var content = File.OpenRead(archive);
                DurableFile.CreateFolder(place);
                DurableFile.Replace(path, content.CopyTo);
                foreach (var earlier in ListArchives(place).Except([path]))
                    DurableFile.Delete(earlier);
                return path;
            });
        }
        finally
        {
            scratch.Delete(recursive: true);
        }
    }

    private async Task WriteReportAsync(StudyState study, string archive, string scratch)
    {
        var (copy, report) = (Path.Combine(scratch, "ledger"), Path.Combine(scratch, "report"));
        await using (var exported = await host.ExportLedgerAsync())
            DurableFile.WriteUnflushed(copy, exported.CopyTo);
        using var ledger = LedgerSource.Open(copy);
        DeployedStudy.Write(ledger, study.Study, report, $"./lamella ledger report FILE --study {study.Protocol.Study} --out DIR");
        await ZipFile.CreateFromDirectoryAsync(report, archive);
    }

    private async Task DownloadAsync(StudyState study, string? model, string archive, string scratch, CancellationToken cancellation)
    {
        if (!host.IsConnected)
            throw new LamellaException(ErrorCodes.RequestRefused, "The model comes from the coordinator, and the site is not connected.",
                new NextStep("Find the cause", "site health"));
        await host.DownloadPassportAsync(study, model, archive, cancellation);
        if (new FileInfo(archive).Length == 0)
            throw new LamellaException(ErrorCodes.RequestRefused, "The model gets its passport when the hospitals have tested it.",
                "Try again when the report has their results.");
        var opened = PassportArchive.Extract(archive, scratch, study.Protocol);
        if (opened.Key != identity.LedgerKey || !opened.ProvesIdentity || opened.Passport.ProtocolSha256 != study.Study
            || (model is not null && opened.Passport.Strategy != model))
            throw new LamellaException(ErrorCodes.PassportInvalid, "The coordinator has sent a passport of another model or signer.",
                "Ask the coordinator's administrator what was sent.");
    }
}
