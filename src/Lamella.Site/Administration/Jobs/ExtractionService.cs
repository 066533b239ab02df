using Microsoft.Extensions.Logging;
using static Lamella.Federation.Readable;

namespace Lamella.Site;

/// <summary>Extracts slides of the data folder or an archive into a store of the site, for the console.</summary>
internal sealed class ExtractionService(DataFolder data, SiteFolder folder, SitePolicies policies, SiteJobs jobs, TimeProvider time,
    ILogger<SiteAdministration> log)
{
    private readonly SavedJobs<SavedExtraction> saved = new(folder.Stores, ".extraction", log);

    /// <summary>Starts an extraction; one into an existing store resumes it.</summary>
    /// <exception cref="LamellaException">The name is invalid, or a choice is not in the data folder.</exception>
    public SiteJob Extract(ExtractionRequest request, string account)
    {
        if (!SiteId.IsValid(request.Store))
            throw new LamellaException(ErrorCodes.UsageWrong, $"Invalid name: '{request.Store}'.",
                "Use lower-case letters, digits and hyphens.");
        return Start(Plan(request) with { Store = Path.Combine(folder.Stores, request.Store) }, account, isTried: false);
    }

    /// <summary>Starts a planned extraction into a store of the site.</summary>
    /// <param name="isTried">Whether it has just passed <see cref="TryAsync"/>.</param>
    public SiteJob Start(SlidesJob slides, string account, bool isTried)
    {
        var source = slides.Archive is { } archive ? $"from the archive '{archive}'" : $"the folder '{Path.GetFileName(slides.Slides)}'";
        var job = jobs.Create($"Extract {source} as '{Path.GetFileName(slides.Store)}'", account);
        return Add(new SavedExtraction(job, slides), isTried);
    }

    /// <summary>Starts to extract one slide of a store again.</summary>
    /// <param name="store">The store's path.</param>
    /// <param name="slide">The slide's pseudonym.</param>
    /// <param name="source">Its folder or archive; null if the console does not offer that.</param>
    public void StartSlide(string store, string slide, string? source, string account)
    {
        var name = Path.GetFileName(store);
        jobs.Start(SubjectOf(name), $"Extract slide {slide} of '{name}' again", account, ExtractAsync);

        async Task<(string, object?)> ExtractAsync(Action<JobProgress> progress, CancellationToken cancellation)
        {
            if (source is null)
                throw new LamellaException(ErrorCodes.FileMissing, "The slide's folder is not in the data folder.",
                    "Ask the administrator to repeat its extraction. It uses your outlines.");

            // With the settings of the last extraction, its repetition keeps the new bag.
            var last = saved.List(name).FirstOrDefault()?.Slides ?? new SlidesJob { Slides = source, Encoders = LamellaHome.Encoders };
            var job = Equip(last with { Slides = source, Store = store, OnlySlide = slide, Table = null, Contract = null });
            var done = await FetcherProcess.RunAsync(job.Archive is null ? null : folder.Policy, job,
                (fetching, stop) => CreateWorkers().AskAsync(fetching, JobAnswers.Extraction.Read, progress, stop), cancellation);
            return (done.Summary.Refused > 0 ? "The slide is refused." : "The slide is ready.", null);
        }
    }

    /// <summary>Finds the last job that has extracted into a store; null for none.</summary>
    public SiteJob? FindJob(string store) => jobs.Find<object>(SubjectOf(store))?.Job;

    /// <summary>Lists the last extraction of each store, with its progress.</summary>
    public List<SavedExtraction> List()
    {
        var current = jobs.List();
        return saved.List().ConvertAll(last => last with { Job = current.Find(job => job.Id == last.Job.Id) ?? last.Job });
    }

    /// <summary>Lists the last extraction of each store, and resumes those that were interrupted.</summary>
    public void Resume() => saved.List().ForEach(extraction => Add(extraction));

    /// <summary>Stops the extraction into a store, and forgets it.</summary>
    public async Task RemoveAsync(string store)
    {
        foreach (var extraction in saved.List(store))
            await jobs.RemoveAsync(extraction.Job.Id);
        if (FindJob(store) is { } ofOneSlide)
            await jobs.RemoveAsync(ofOneSlide.Id);
        saved.Delete(store);
    }

    /// <summary>Creates the job of a request; the caller adds the store.</summary>
    /// <exception cref="LamellaException">A choice is not in the data folder.</exception>
    public SlidesJob Plan(ExtractionRequest request) => new()
    {
        Slides = data.Require(request.Slides, choices => choices.Folders),
        Table = request.Table is { } table ? data.Require(table, choices => choices.Tables) : null,
        Contract = request.Contract is { } contract ? data.Require(contract, choices => choices.Contracts) : null,
        Encoders = LamellaHome.Encoders,
        PatientColumn = request.PatientColumn,
        SlideColumn = request.SlideColumn,
        MicronsPerPixel = request.MicronsPerPixel,
    };

    /// <summary>Creates workers on this machine, as confined as the policy demands.</summary>
    public ConfinedJobs CreateWorkers() => new(WorkerSandbox.Detect(), policies.AllowsUnconfinedWork(), null, time);

    /// <inheritdoc cref="SlideExtraction.TryAsync"/>
    public Task<ExtractionTrial> TryAsync(SlidesJob job, CancellationToken cancellation) =>
        new SlideExtraction(CreateWorkers(), 1, null, time) { Policy = folder.Policy }.TryAsync(Equip(job), cancellation);

    /// <summary>Extracts slides, and returns a sentence about the outcome.</summary>
    public async Task<string> RunAsync(SlidesJob job, Action<JobProgress> progress, bool skipsTrial, CancellationToken cancellation)
    {
        var extraction = new SlideExtraction(CreateWorkers(), count: null, cluster: null, time)
        {
            OnProgress = progress,
            Policy = folder.Policy,
            SkipsTrial = skipsTrial,
        };
        var done = (await extraction.ExtractAsync(Equip(job), cancellation)).Summary;
        return $"{Counted(done.Made + done.Kept, "slide")} ready ({done.Made:N0} new), {done.Refused:N0} refused."
            + (done is { Made: > 0, Tiles: 0 } ? " No tile had to be encoded." : "")
            + (done.Unreachable > 0 ? $" Start it again for {Counted(done.Unreachable, "unreachable slide")}." : "");
    }

    private static string SubjectOf(string store) => $"store {store}";

    /// <summary>Gives a job the cores that the policy allows, the GPU, a study's encoder, and the features that exist.</summary>
    private SlidesJob Equip(SlidesJob job)
    {
        var contract = job.ContractFile is { } file ? SlideStoreFolder.ReadContract(file, dimension: 0) : null;
        var registry = contract is null ? null : folder.FindRegistry(contract);
        var cores = policies.GetMaxCores();
        var others = data.List().Bags.Select(data.PathOf).Where(store => store != job.Store);
        var reused = others.Where(store => SlideStoreFolder.CanReuse(store, contract ?? StudyExtraction.BuiltIn));
        var usesGpu = contract is { IsBuiltIn: false } && CardLibraries.HasNvidiaCard;
        return job with
        {
            Readers = cores,
            Threads = cores,
            CudaRuntime = usesGpu ? CardLibraries.CudaEncoders.Find(LamellaHome.Folder()) : null,
            Encoders = registry ?? job.Encoders,
            ReusedStores = [.. reused],
        };
    }

    private SiteJob Add(SavedExtraction extraction, bool isTried = false)
    {
        var store = Path.GetFileName(extraction.Slides.Store)!;
        return jobs.Add(SubjectOf(store), extraction.Job,
            async (progress, stop) => (await RunAsync(extraction.Slides, progress, skipsTrial: isTried, stop), null),
            job => saved.Save(store, extraction with { Job = job }));
    }
}

/// <summary>Contains all that resumes an extraction.</summary>
internal sealed record SavedExtraction(SiteJob Job, SlidesJob Slides);

/// <summary>
/// Requests an extraction. Slides, table and contract are <see cref="DataChoices"/>; what is null is detected or built in.
/// </summary>
/// <param name="Store">The name of the store.</param>
internal sealed record ExtractionRequest(string Slides, string Store, string? Table, string? Contract, string? PatientColumn,
    string? SlideColumn, double? MicronsPerPixel);
