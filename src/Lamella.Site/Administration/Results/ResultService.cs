using System.IO.Compression;
using Microsoft.Extensions.Logging;

namespace Lamella.Site;

/// <summary>Gives a hospital the result of a finished study: the consortium's answers, its own figures, report and passports.</summary>
internal sealed class ResultService(ResultArchives archives, SiteIdentity identity, SiteFolder folder, ILogger<SiteAdministration> log)
{
    /// <summary>Stands for all files of a report, as an archive.</summary>
    public const string AllFiles = "all.zip";

    private readonly Dictionary<string, (string Edition, Task<ReportAnswers> Work)> reports = [];

    /// <summary>Gets the result at once. Its answers are missing while the report is written.</summary>
    /// <exception cref="LamellaException">The study is not finished.</exception>
    public async Task<HospitalResult> PreviewAsync(string name)
    {
        var study = await archives.FindAsync(name);
        var report = Prepare(study);
        return Describe(study, report.IsCompletedSuccessfully ? await report : null) with
        {
            Fault = report.Exception?.InnerException is { } fault ? LocalFaults.Describe(fault, log) : null,
        };
    }

    /// <summary>Gets the result when the report is written.</summary>
    /// <exception cref="LamellaException">The study is not finished, or the ledger is invalid.</exception>
    public async Task<HospitalResult> GetAsync(string name)
    {
        var study = await archives.FindAsync(name);
        return Describe(study, await ReadAnswersAsync(study));
    }

    /// <summary>Opens a file of the report by its path among them.</summary>
    /// <exception cref="LamellaException">The study is not finished, or has no such file.</exception>
    public async Task<Stream> OpenFileAsync(string name, string path) => await OpenFileAsync(await archives.FindAsync(name), path);

    /// <summary>Opens the archive of a model (null: the primary one) with its passport.</summary>
    /// <exception cref="LamellaException">The study has no such model, or the coordinator does not send it.</exception>
    public async Task<Stream> OpenPassportAsync(string name, string? model, CancellationToken cancellation)
    {
        var study = await archives.FindAsync(name);
        return File.OpenRead(await archives.GetPassportAsync(study, study.RequireModel(model), cancellation));
    }

    private HospitalResult Describe(FinishedStudy study, ReportAnswers? answers) =>
        new(answers, OwnResult.List(study, identity.Site, new JobFolder(folder.JobsOf(study.State.Study))), ListModels(study))
        {
            IsRetired = study.State.IsRetired,
            IsModelProtected = !study.State.IsRetired && study.State.Plan.Recipe.CoversModels,
        };

    /// <summary>The coordinator sends no model after a revocation. One that the hospital already has stays usable.</summary>
    private List<string> ListModels(FinishedStudy study) =>
        [.. study.Released.Where(model => !study.State.HasDeclined(identity.Site) || archives.HasPassport(study, model))];

    /// <summary>Starts to write the report, unless it is current or being written. A failure is returned once.</summary>
    private Task<ReportAnswers> Prepare(FinishedStudy study)
    {
        lock (reports)
        {
            if (!reports.Remove(study.State.Study, out var last) || (last.Work.IsCompleted && last.Edition != study.Edition))
                last = (study.Edition, Task.Run(() => ReadAnswersAsync(study)));
            if (!last.Work.IsFaulted)
                reports.Add(study.State.Study, last);
            return last.Work;
        }
    }

    private async Task<ReportAnswers> ReadAnswersAsync(FinishedStudy study) => study.State.IsRetired
        ? new ReportAnswers([], [RetiredStudies.Describe(study.State.Protocol)])
        : ReportAnswers.Read(await ReadFileAsync(study, ReportFindings.FileName));

    private async Task<Stream> OpenFileAsync(FinishedStudy study, string path)
    {
        if (path == AllFiles)
            return File.OpenRead(await archives.GetReportAsync(study));
        return new MemoryStream(await ReadFileAsync(study, path));
    }

    private async Task<byte[]> ReadFileAsync(FinishedStudy study, string path)
    {
        await using var archive = new ZipArchive(File.OpenRead(await archives.GetReportAsync(study)));
        var entry = archive.GetEntry(path)
            ?? throw new LamellaException(ErrorCodes.FileMissing, $"The report has no file '{path}'.", "Check the address.");
        await using var content = await entry.OpenAsync();
        var bytes = new byte[entry.Length];
        await content.ReadExactlyAsync(bytes);
        return bytes;
    }
}

/// <summary>Contains what a finished study has found.</summary>
/// <param name="Consortium">The report's answers; null while it is written.</param>
/// <param name="Own">The hospital's own figures, which stay here.</param>
/// <param name="Models">The models that have a passport, the primary one first.</param>
internal sealed record HospitalResult(ReportAnswers? Consortium, IReadOnlyList<OwnResult> Own, IReadOnlyList<string> Models)
{
    /// <summary>Says why <see cref="Own"/> may be empty.</summary>
    public const string NoFigures = "No figures are stored here. They appear when the site tests the model, which needs an approval "
        + "that allows accuracy figures.";

    /// <summary>Gets whether the study has signed scores in place of a report.</summary>
    public bool IsRetired { get; init; }

    /// <summary>Gets whether differential privacy covers the study's models.</summary>
    public bool IsModelProtected { get; init; }

    /// <summary>Gets why writing the report failed; null unless it did.</summary>
    public LocalFault? Fault { get; init; }
}
