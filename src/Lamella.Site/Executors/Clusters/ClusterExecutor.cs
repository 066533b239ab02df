namespace Lamella.Site;

/// <summary>
/// Runs job folders on the hospital's cluster. A run keeps one job of the cluster, so that its rounds do not queue. The sandbox is the same
/// as on this machine. Job folders and data must have the same paths on the nodes.
/// </summary>
/// <remarks>
/// A job's name is saved before it is submitted, so a restart submits nothing twice. Results are files, because many schedulers
/// keep no accounts of ended jobs.
/// </remarks>
/// <param name="confinement">The workers' sandbox.</param>
/// <param name="site">The site's folder, which workers cannot see.</param>
/// <exception cref="LamellaException">The settings are invalid.</exception>
internal sealed class ClusterExecutor(ClusterSettings settings, WorkerCommand command, WorkerSandbox confinement, string site,
    TimeProvider time) : WorkerExecutor
{
    /// <summary>Where the site does not know how much memory the scheduler gives to a job, only the scheduler limits it.</summary>
    private const long AnyMemory = 1L << 40;

    private static readonly TimeSpan QueueInterval = TimeSpan.FromSeconds(0.5);

    private readonly Scheduler scheduler = new(settings, time);
    private readonly ClusterPlaces places = new();
    private volatile ClusterWorker? latest;

    public override string Description => $"Jobs run on the cluster. {confinement.Describe(AllowsUnconfinedWork())}";

    public override string? QueueState => latest?.State;

    public override string CrashRemedy => "If the cluster has refused the job, correct 'cluster' in site.json and restart the "
        + "site. Then try again.";

    /// <summary>Otherwise a study would go back into the queue whenever another one has had its turn.</summary>
    protected override bool KeepsWorkers => true;

    protected override WorkerSandbox Sandbox => confinement;

    private protected override Task<WorkerClient> StartAsync(JobFolder job)
    {
        var spec = job.ReadJob();
        var data = spec.Session;
        var limits = WorkerLimits.Of(spec) with { MaxMemoryBytes = settings.Slurm?.GetMemoryBytes() ?? AnyMemory };
        var start = confinement.StartOf(command, job, site, cores: null, limits);
        var disk = confinement.IsActive ? new DiskMonitor(job.OutFolder, limits.MaxDiskBytes, DiskCheck.GetFreeBytes) : null;
        var worker = new ClusterWorker(scheduler, job, data, ClusterScript.Write(start, settings.Modules), disk, time);
        latest = worker;
        places.Register(job, isKept: data is not null);
        return Task.FromResult(new WorkerClient(worker, job.FullName, data, Cores(), confinement.IsActive ? limits : null, time));
    }

    private protected override async Task<JobOutcome> RunInAsync(WorkerClient worker, JobFolder job, Action<JobProgress> progress,
        WhileIdle whileIdle, CancellationToken cancellation)
    {
        using var stop = CancellationTokenSource.CreateLinkedTokenSource(cancellation);
        var makingWay = MakeWayAsync(job, whileIdle, stop.Token);
        try
        {
            return await worker.RunAsync(job, progress, cancellation);
        }
        finally
        {
            // The job's outcome counts, whatever became of the attempt to hasten it.
            await stop.CancelAsync();
            await makingWay.ConfigureAwait(ConfigureAwaitOptions.SuppressThrowing);
        }
    }

    /// <summary>Ends the site's idle workers, one after another, for as long as a job stays in the queue.</summary>
    private async Task MakeWayAsync(JobFolder job, WhileIdle whileIdle, CancellationToken cancellation)
    {
        var since = time.GetTimestamp();
        while (true)
        {
            await Task.Delay(QueueInterval, time, cancellation);
            if (FindObstacle() is not null)
                await whileIdle(EndObstacleAsync, cancellation);
        }

        JobFolder? FindObstacle() => places.FindObstacle(job, time.GetElapsedTime(since));

        async Task EndObstacleAsync()
        {
            // The job may have started while a round was finishing.
            if (FindObstacle() is not { } idle)
                return;
            ClusterWorker.FindFiles(job)?.RecordWayMade();
            await ReleaseAsync(idle);
            await ClusterWorker.EndRecordedAsync(scheduler, idle);
            since = time.GetTimestamp();
        }
    }
}
