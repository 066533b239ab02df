namespace Lamella.Site;

/// <summary>Runs job folders in child processes, which end with their host.</summary>
/// <param name="confinement">The workers' sandbox.</param>
/// <param name="site">The site's folder, which workers cannot see.</param>
internal sealed class LocalExecutor(WorkerCommand command, WorkerSandbox confinement, string site, TimeProvider time) : WorkerExecutor
{
    /// <summary>Days may pass until the last hospital approves, so a review's worker holds its memory only for this long.</summary>
    internal static readonly TimeSpan MaxWait = TimeSpan.FromMinutes(15);

    /// <summary>The worker of the latest review; null for none. Whoever exchanges it owns it.</summary>
    private ReviewWorker? kept;

    public Func<JobSpec, WorkerLimits> Limits { get; init; } = WorkerLimits.Of;

    public override string Description => confinement.Describe(AllowsUnconfinedWork());

    protected override WorkerSandbox Sandbox => confinement;

    private protected override async Task<WorkerClient> StartAsync(JobFolder job)
    {
        var spec = job.ReadJob();
        var cores = Cores();
        var limits = Limits(spec);
        var process = await TakeKeptAsync(job, cores, limits) ?? await StartProcessAsync(job, cores, limits, WatchDisk(job, limits));
        return new WorkerClient(process, job.FullName, spec.Session, cores, confinement.IsActive ? limits : null, time);
    }

    private protected override async Task<JobOutcome> RunAloneAsync(JobFolder job, Action<JobProgress> progress,
        CancellationToken cancellation)
    {
        var limits = Limits(job.ReadJob());
        if (job.Successor is null || WatchDisk(job, limits) is not { } disk)
            return await base.RunAloneAsync(job, progress, cancellation);

        var cores = Cores();
        var view = ReviewWorker.DescribeView(job.ReadJob(), cores, limits);
        ReviewWorker? unused = new(await StartProcessAsync(job, cores, limits, disk), disk, job, view);
        try
        {
            var client = new WorkerClient(unused.Process, job.FullName, data: null, cores, limits, time);
            var end = await client.RunAsync(job, progress, cancellation);
            if (end is not JobCompleted)
                return end;

            unused.Wait(limits);
            unused = Keep(unused);
            return end;
        }
        finally
        {
            if (unused is not null)
                await unused.DisposeAsync();
        }
    }

    private protected override async Task EndKeptAsync()
    {
        if (Interlocked.Exchange(ref kept, null) is { } worker)
            await worker.DisposeAsync();
    }

    private DiskMonitor? WatchDisk(JobFolder job, WorkerLimits limits) =>
        confinement.IsActive ? new DiskMonitor(job.OutFolder, limits.MaxDiskBytes, DiskCheck.GetFreeBytes) : null;

    private async Task<WorkerProcess> StartProcessAsync(JobFolder job, int? cores, WorkerLimits limits, DiskMonitor? disk)
    {
        await CardView.LoadModuleAsync(job.ReadJob());
        return await WorkerProcess.StartAsync(confinement.StartOf(command, job, site, cores, limits), disk);
    }

    /// <returns>The worker that was kept so far.</returns>
    private ReviewWorker? Keep(ReviewWorker worker)
    {
        var earlier = Interlocked.Exchange(ref kept, worker);
        _ = EndLaterAsync(worker);
        return earlier;
    }

    private async Task EndLaterAsync(ReviewWorker worker)
    {
        await Task.Delay(MaxWait, time, CancellationToken.None);
        if (TryClaim(worker))
            await worker.DisposeAsync();
    }

    private bool TryClaim(ReviewWorker worker) => Interlocked.CompareExchange(ref kept, null, worker) == worker;

    /// <returns>The process of the study's review; null unless it can run this job.</returns>
    private async Task<WorkerProcess?> TakeKeptAsync(JobFolder job, int? cores, WorkerLimits limits)
    {
        if (kept is not { } worker || !worker.IsFor(job) || !TryClaim(worker))
            return null;

        var isTaken = false;
        try
        {
            isTaken = worker.TryTakeOver(job, ReviewWorker.DescribeView(job.ReadJob(), cores, limits), limits);
            return isTaken ? worker.Process : null;
        }
        finally
        {
            if (!isTaken)
                await worker.DisposeAsync();
        }
    }
}
