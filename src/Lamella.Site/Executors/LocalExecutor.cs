namespace Lamella.Site;

/// <summary>Runs job folders in child processes, which end with their host.</summary>
/// <param name="confinement">The workers' sandbox.</param>
/// <param name="site">The site's folder, which workers cannot see.</param>
public sealed class LocalExecutor(WorkerCommand command, WorkerSandbox confinement, string site, TimeProvider time) : WorkerExecutor
{
    public Func<JobSpec, WorkerLimits> Limits { get; init; } = WorkerLimits.Of;

    public override string Description => confinement.Describe(AllowsUnconfinedWork());

    protected override WorkerSandbox Sandbox => confinement;

    private protected override async Task<WorkerClient> StartAsync(JobFolder job)
    {
        var (spec, cores) = (job.ReadJob(), Cores());
        var limits = Limits(spec);
        var watch = confinement.IsActive ? new DiskMonitor(job.OutFolder, limits.MaxDiskBytes, DiskCheck.GetFreeBytes) : null;
        var process = await WorkerProcess.StartAsync(confinement.StartOf(command, job, site, cores, limits), watch);
        return new WorkerClient(process, job.FullName, spec.Session, cores, confinement.IsActive ? limits : null, time);
    }
}
