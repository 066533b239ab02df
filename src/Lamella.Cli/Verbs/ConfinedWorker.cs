namespace Lamella.Cli;

/// <summary>Runs a job on slides in a confined worker process, which has no network access and sees only what the job names.</summary>
internal static class ConfinedWorker
{
    private const string Unconfined = "files are then read with all permissions of your account, so use only files that you trust.";

    private static readonly Lazy<WorkerSandbox> Sandbox = new(WorkerSandbox.Detect);

    /// <summary>Gets whether this machine has a sandbox.</summary>
    public static bool HasSandbox => Sandbox.Value.IsActive;

    /// <summary>Describes why this machine has no sandbox, with the remedy; null if it has one.</summary>
    /// <param name="consequence">What happens without it.</param>
    public static string? DescribeLack(string consequence) =>
        Sandbox.Value.GetBlockingFault(false, consequence) is { } lack ? $"{Sandbox.Value.Description} {lack.Remedy}" : null;

    /// <summary>Creates the option that switches the sandbox off.</summary>
    public static Option<bool> CreateOption() => new("--unconfined") { Description = $"Use no sandbox; {Unconfined}" };

    /// <summary>Runs a job of a verb that also works where this machine has no sandbox, and then says so.</summary>
    /// <param name="what">What is counted, for the progress.</param>
    /// <exception cref="LamellaException">The job failed.</exception>
    public static Task<T> AskAsync<T>(JobSpec job, string what, bool isUnconfined, CancellationToken cancellation)
        where T : class
    {
        var lack = isUnconfined ? null : DescribeLack($"Lamella continues without it; {Unconfined}");
        if (lack is not null)
            Console.Error.WriteLine(lack);
        return RunAsync(job, result => result.Slides?.Deserialize<T>(), what, isUnconfined || lack is not null, cancellation);
    }

    /// <summary>Applies models to patients. The worker sees slides only if it shows some.</summary>
    /// <exception cref="LamellaException">The job failed, or there is no sandbox (<see cref="ErrorCodes.ConfinementMissing"/>).</exception>
    public static Task<ModelApplied> ApplyAsync(CasesJob job, bool isUnconfined, CancellationToken cancellation)
    {
        CaseBook.RequireFolder(job.Output);
        DurableFile.CreatePrivateFolder(job.Output);
        return RunAsync(job with { Slides = job.Cases > 0 ? SlideFolders.Find(job) : [] }, result => result.Applied, "patients",
            isUnconfined, cancellation);
    }

    /// <summary>Runs the job and shows its progress.</summary>
    /// <param name="read">Gets the answer from a result; null if it is invalid.</param>
    /// <param name="what">What is counted, for the progress: slides or patients.</param>
    /// <param name="isUnconfined">Whether the worker runs without a sandbox.</param>
    /// <exception cref="LamellaException">The job failed, or there is no sandbox (<see cref="ErrorCodes.ConfinementMissing"/>).</exception>
    public static Task<T> RunAsync<T>(JobSpec job, Func<JobResult, T?> read, string what, bool isUnconfined,
        CancellationToken cancellation)
        where T : class =>
        RunAsync(job.Writes, what, isUnconfined, cluster: null,
            (worker, progress) => worker.AskAsync(job, read, progress, cancellation));

    /// <summary>Runs several jobs and shows their progress.</summary>
    /// <param name="output">The folder that the jobs write; null for none.</param>
    /// <param name="what">What is counted, for the progress: slides or patients.</param>
    /// <param name="isUnconfined">Whether workers run without a sandbox.</param>
    /// <param name="cluster">The cluster that runs the jobs; null: this machine.</param>
    /// <param name="work">Asks the workers and reports progress.</param>
    /// <exception cref="LamellaException">A job failed, or there is no sandbox (<see cref="ErrorCodes.ConfinementMissing"/>).</exception>
    public static async Task<T> RunAsync<T>(string? output, string what, bool isUnconfined, ClusterSettings? cluster,
        Func<WorkerQuestions, Action<JobProgress>, Task<T>> work)
    {
        var confinement = isUnconfined ? WorkerSandbox.None("--unconfined is given.") : Sandbox.Value;
        if (confinement.GetBlockingFault(isUnconfined, $"Or add --unconfined; {Unconfined}") is { } fault)
            throw fault;
        var isNew = output is not null && !Directory.Exists(output);
        if (output is not null)
            DurableFile.CreateFolder(output);

        // Nodes of a cluster see the disk of the output, but not this machine's temporary folder. Workers must not write each other's jobs.
        var folder = cluster is null ? Directory.CreateTempSubdirectory("lamella-job-").FullName
            : output + $".jobs-{RandomNumberGenerator.GetHexString(12, lowercase: true)}";
        DurableFile.CreatePrivateFolder(folder);
        try
        {
            await using IExecutor executor = cluster is null
                ? new LocalExecutor(WorkerCommand.Find(), confinement, folder, TimeProvider.System)
                {
                    AllowsUnconfinedWork = () => isUnconfined,
                }
                : new ClusterExecutor(cluster, WorkerCommand.Find(), confinement, folder, TimeProvider.System)
                {
                    AllowsUnconfinedWork = () => isUnconfined,
                };
            return await JobProgressBar.ShowAsync(what, progress => work(new WorkerQuestions(executor, folder), progress));
        }
        finally
        {
            Directory.Delete(folder, recursive: true);
            if (isNew && !Directory.EnumerateFileSystemEntries(output!).Any())
                Directory.Delete(output!);
        }
    }
}
