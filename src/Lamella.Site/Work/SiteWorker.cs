namespace Lamella.Site;

/// <summary>A hospital's parts for executing orders: its pipeline, and the workers that see its patients.</summary>
internal sealed class SiteWorker : IDisposable
{
    private readonly SiteFolder folder;
    private readonly SiteId site;
    private readonly IExecutor executor;
    private readonly CohortService cohorts;
    private readonly UpdateStore updates;
    private readonly WorkerJobs jobs;

    /// <param name="cohorts">Describes the hospital's cohorts.</param>
    public SiteWorker(SiteFolder folder, SiteId site, IExecutor executor, CohortService cohorts, TimeProvider time)
    {
        (this.folder, this.site, this.executor, this.cohorts) = (folder, site, executor, cohorts);
        updates = new UpdateStore(folder);
        jobs = new WorkerJobs(folder, executor, time);
        Pipeline = new UpdatePipeline(new ReleaseRegister(folder), updates, new SiteMasks(site, new MaskFiles(folder)))
        {
            Budget = new PrivacyBudget(folder),
        };
    }

    /// <summary>Gets the folder of the tensor engine for NVIDIA cards; null: models are trained on the processor.</summary>
    public string? CudaRuntime { get; init; }

    /// <summary>Describes where work runs, and how it is isolated.</summary>
    public string Description => executor.Description;

    /// <summary>Gets a cluster's word for the current job while it does not answer, such as PENDING; null otherwise.</summary>
    public string? QueueState => executor.QueueState;

    /// <summary>Gets the log of workers' crashes and broken rules.</summary>
    public WorkerIncidentLog Log => jobs.Log;

    internal UpdatePipeline Pipeline { get; }

    /// <summary>Judges how work is isolated; a failure prevents work.</summary>
    public HealthFinding JudgeSandbox() => executor.JudgeSandbox();

    /// <summary>Gets the file of an update, or of an encrypted own model; null when it no longer exists.</summary>
    public string? FileOf(RunId run, string sha256) => updates.Find(run, sha256);

    /// <summary>Ends the worker that still uses a study's files, which are about to be deleted.</summary>
    public Task ReleaseStudyAsync(string study)
    {
        cohorts.ForgetDescriptions();
        return jobs.ReleaseAsync(study);
    }

    public void Dispose() => jobs.Dispose();

    /// <inheritdoc cref="WorkerJobs.ReleaseFinishedAsync"/>
    internal Task ReleaseFinishedAsync(Func<Task<List<string>>> listUnfinished) => jobs.ReleaseFinishedAsync(listUnfinished);

    /// <summary>Gets the work of an order whose files were checked.</summary>
    internal IOrderWork Prepare(SiteOrder order, StudyState study, RoundFiles files) =>
        new HospitalWork(folder, site, cohorts, jobs, order, study, files) { CudaRuntime = CudaRuntime };
}
