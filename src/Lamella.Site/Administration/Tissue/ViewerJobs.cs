namespace Lamella.Site;

/// <summary>
/// Creates the jobs that the viewer gives to its own workers, and puts a study's models into the viewer's folder. A job contains the
/// study's secret, so only the viewer's socket reaches it.
/// </summary>
internal sealed class ViewerJobs(SiteHost host, SiteIdentity identity, SiteFolder folder, CohortService cohorts, DataFolder data,
    SitePolicies policies, SiteAdministration administration) : IDisposable
{
    private readonly SemaphoreSlim downloading = new(1);

    /// <summary>Gets the finished run whose model the viewer shows: the primary one if it reads tiles; null for none.</summary>
    public static RunState? FindRun(FederationState view, StudyState study, SiteFolder folder)
    {
        if (!FinishedStudy.IsFinished(view, study, folder))
            return null;
        var run = TissueQuestion.FindRun(view, study);
        return run is not null && TissueQuestion.ReadsTiles(study.Protocol.ForModel(run.Run.Strategy)) ? run : null;
    }

    /// <summary>Creates the job for a study's cases, without the patients who have withdrawn consent until now.</summary>
    /// <param name="name">The study's hash, or its first digits.</param>
    /// <exception cref="LamellaException">The study has no finished model of tiles here, or the model cannot be downloaded.</exception>
    public async Task<ViewerWork> CreateAsync(string name, CancellationToken cancellation)
    {
        var (study, run, tissue) = await host.RunAsync(agent =>
        {
            var found = SiteStudy.Find(agent.View, identity.Site, name);
            return (found, FindRun(agent.View, found, folder), TissueTask.Of(agent, found, folder, identity.Site));
        });
        if (run is null || new StudyCohorts(folder).Find(study.Study) is not { } binding)
            throw new LamellaException(ErrorCodes.RequestRefused, $"Study {study.Protocol.Study} has no cases to show at this hospital.",
                "Choose a finished study with slides that the hospital took part in, and whose data were not deleted.");
        var (cohort, place) = (new CohortStore(folder).Require(binding.Cohort), folder.ViewerOf(study.Study));
        var own = Path.Combine(new JobFolder(folder.JobsOf(study.Study)).LocalOf(study.Protocol, run.Run), JobFolder.LocalModel);
        var job = new ViewerJob
        {
            Study = cohorts.RecordedUseOf(study, identity.Site) with { Model = study.Protocol.Models is null ? null : run.Run.Strategy },
            Map = cohort.ToMap(),
            MapFile = cohort.MapFile,
            Slides = data.Root is { } root ? [root] : [],
            Output = place,
            Seed = run.Run.Seed,
            Model = await PlaceAsync(place, JobFolder.Model, to => host.DownloadAsync(run.Model, to, study.Protocol, cancellation)),
            Totals = run.Aggregates is not { } totals ? null
                : await PlaceAsync(place, JobFolder.Aggregates, to => host.DownloadAsync(totals, to, study.Protocol, cancellation)),
            OwnModel = File.Exists(own) ? await PlaceAsync(place, "own.safetensors", to => Task.Run(() => Copy(own, to))) : null,
        };
        return new ViewerWork(study.Study, job, policies.AllowsUnconfinedWork()) { Tissue = tissue };
    }

    /// <summary>Creates the job that draws or tests the tiles of a study's blinded review.</summary>
    /// <exception cref="LamellaException">As for <see cref="CreateAsync"/>, or the study's tiles cannot be reviewed.</exception>
    public async Task<TilesJob> CreateTilesJobAsync(string name, CancellationToken cancellation)
    {
        var (study, cases, _) = await CreateAsync(name, cancellation);
        await using var totals = cases.Totals is { } file ? File.OpenRead(file) : null;
        var job = await administration.CreateTilesJobAsync(new TileReviewRequest(study, cases.Study.Model, cases.Model,
            totals is null ? null : ColumnSums.Read(totals, cases.Study.ReadModelProtocol(), "The totals"), ReviewOf(study)));
        return job with { Slides = cases.Slides, Patients = TilesJob.DefaultPatients, TilesPerPatient = TilesJob.DefaultTiles };
    }

    /// <summary>Gets the folder of a study's blinded review.</summary>
    public string ReviewOf(string study) => ViewerWork.ReviewIn(folder.ViewerOf(study));

    public void Dispose() => downloading.Dispose();

    /// <summary>Copies a file that a worker wrote, unless it is a link.</summary>
    private static void Copy(string from, string to)
    {
        using var file = JobFolder.OpenRegularFile(from)
            ?? throw new LamellaException(ErrorCodes.FileMissing, "The hospital's own model is invalid.", "Check the site's health.");
        DurableFile.Replace(to, file.CopyTo);
    }

    private async Task<string> PlaceAsync(string place, string name, Func<string, Task> write)
    {
        var path = Path.Combine(place, name);
        await downloading.WaitAsync();
        try
        {
            if (!File.Exists(path))
            {
                DurableFile.CreateFolder(place);
                await write(path);
            }

            return path;
        }
        finally
        {
            downloading.Release();
        }
    }
}
