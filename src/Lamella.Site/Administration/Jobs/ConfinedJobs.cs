namespace Lamella.Site;

/// <summary>Runs jobs that belong to no study, in workers that have no network access and see only what a job names.</summary>
/// <param name="allowsUnconfinedWork">Whether workers may run if the sandbox is not active.</param>
/// <param name="alternative">How a person can allow that, for the error; null: in the hospital's policy.</param>
internal sealed class ConfinedJobs(WorkerSandbox sandbox, bool allowsUnconfinedWork, string? alternative, TimeProvider time)
{
    /// <summary>Runs a job on this machine.</summary>
    /// <param name="read">Gets the answer from a result; null if it is invalid.</param>
    /// <exception cref="LamellaException">The job failed, or there is no sandbox (<see cref="ErrorCodes.ConfinementMissing"/>).</exception>
    public Task<T> AskAsync<T>(JobSpec job, Func<JobResult, T?> read, Action<JobProgress> progress, CancellationToken cancellation)
        where T : class => RunAsync(job.Writes, cluster: null, workers => workers.AskAsync(job, read, progress, cancellation));

    /// <summary>Runs several jobs.</summary>
    /// <param name="output">The folder that the jobs write; null for none.</param>
    /// <param name="cluster">The cluster that runs the jobs; null: this machine.</param>
    /// <param name="work">Asks the workers.</param>
    internal async Task<T> RunAsync<T>(string? output, ClusterSettings? cluster, Func<WorkerQuestions, Task<T>> work)
    {
        if (sandbox.GetBlockingFault(allowsUnconfinedWork, alternative) is { } fault)
            throw fault;
        var isNew = output is not null && !Directory.Exists(output);
        if (output is not null)
            DurableFile.CreateFolder(output);

        // Nodes of a cluster see the disk of the output, but not this machine's temporary folder. Workers must not write each other's jobs.
        var folder = cluster is null ? TemporarySpace.CreateFolder()
            : output + $".jobs-{RandomNumberGenerator.GetHexString(12, lowercase: true)}";
        DurableFile.CreateFolder(folder);
        try
        {
            await using IExecutor executor = cluster is null
                ? new LocalExecutor(WorkerCommand.Find(), sandbox, folder, time)
                {
                    AllowsUnconfinedWork = () => allowsUnconfinedWork,
                }
                : new ClusterExecutor(cluster, WorkerCommand.Find(), sandbox, folder, time)
                {
                    AllowsUnconfinedWork = () => allowsUnconfinedWork,
                };
            return await work(new WorkerQuestions(executor, folder));
        }
        finally
        {
            Directory.Delete(folder, recursive: true);
            if (isNew && !Directory.EnumerateFileSystemEntries(output!).Any())
                Directory.Delete(output!);
        }
    }
}
