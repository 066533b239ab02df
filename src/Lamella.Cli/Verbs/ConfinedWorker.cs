namespace Lamella.Cli;

/// <summary>Runs a command's job through <see cref="ConfinedJobs"/>, and shows its progress.</summary>
internal static class ConfinedWorker
{
    private const string Unconfined = "files are then read with all permissions of your account, so use only files that you trust.";

    private static readonly Lazy<WorkerSandbox> Sandbox = new(WorkerSandbox.Detect);

    private static bool hasCheckedLimits;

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
    public static Task<T> AskAsync<T>(JobSpec job, JobAnswer<T> answer, string what, bool isUnconfined, CancellationToken cancellation)
        where T : class
    {
        var lack = isUnconfined ? null : DescribeLack($"Lamella continues without it; {Unconfined}");
        if (lack is not null)
            Console.Error.WriteLine(lack);
        return RunAsync(job, answer.Read, what, isUnconfined || lack is not null, cancellation);
    }

    /// <summary>Applies models to patients. The worker sees slides only if it shows some.</summary>
    /// <exception cref="LamellaException">The job failed, or there is no sandbox (<see cref="ErrorCodes.ConfinementMissing"/>).</exception>
    public static Task<ModelApplied> ApplyAsync(ExplainJob job, bool isUnconfined, CancellationToken cancellation) =>
        ApplyAsync(job, policy: null, isUnconfined, cancellation);

    /// <param name="policy">The file that names the archives of the slides; null for none.</param>
    public static Task<ModelApplied> ApplyAsync(ExplainJob job, string? policy, bool isUnconfined, CancellationToken cancellation)
    {
        CaseBook.RequireFolder(job.Output);
        DurableFile.CreateFolder(job.Output);
        return FetcherProcess.RunAsync(policy, job with { Slides = job.Cases > 0 ? SlideFolders.Find(job) : [] },
            (asked, stop) => RunAsync(asked, result => result.Applied, "patients", isUnconfined, stop), cancellation);
    }

    /// <summary>Runs the job and shows its progress.</summary>
    /// <param name="read">Gets the answer from a result; null if it is invalid.</param>
    /// <param name="what">What is counted, for the progress: slides or patients.</param>
    /// <param name="isUnconfined">Whether the worker runs without a sandbox.</param>
    /// <exception cref="LamellaException">The job failed, or there is no sandbox (<see cref="ErrorCodes.ConfinementMissing"/>).</exception>
    public static Task<T> RunAsync<T>(JobSpec job, Func<JobResult, T?> read, string what, bool isUnconfined,
        CancellationToken cancellation)
        where T : class =>
        JobProgressBar.ShowAsync(what, progress => CreateJobs(isUnconfined).AskAsync(job, read, progress, cancellation));

    public static WorkerSandbox ChooseSandbox(bool isUnconfined) =>
        isUnconfined ? WorkerSandbox.None("--unconfined is given.") : Sandbox.Value;

    /// <summary>Creates the service that runs a command's jobs.</summary>
    /// <param name="isUnconfined">Whether workers run without a sandbox.</param>
    public static ConfinedJobs CreateJobs(bool isUnconfined)
    {
        var isFirst = !Interlocked.Exchange(ref hasCheckedLimits, true);
        if (isFirst && MachineLimit.ReadMaxProcessorTime() is { } maxTime)
            Console.Error.WriteLine(MachineLimit.DescribeProcessorTime(maxTime));
        return new(ChooseSandbox(isUnconfined), isUnconfined, $"Or add --unconfined; {Unconfined}", TimeProvider.System);
    }
}
