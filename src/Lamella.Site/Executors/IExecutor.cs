namespace Lamella.Site;

/// <summary>
/// Runs job folders: in a child process, or through a cluster's scheduler. Jobs of runs take turns; other jobs start at once in their own
/// worker.
/// </summary>
internal interface IExecutor : IAsyncDisposable
{
    /// <summary>Describes where jobs run, and how they are isolated.</summary>
    string Description { get; }

    /// <summary>Gets a cluster's word for the current job while it does not answer, such as PENDING; null otherwise.</summary>
    string? QueueState => null;

    /// <summary>Gets what a person can do whose request has failed because the worker crashed.</summary>
    string CrashRemedy => "Try again.";

    /// <summary>Judges how jobs are isolated; a failure prevents work.</summary>
    HealthFinding JudgeSandbox() => new("sandbox", HealthVerdict.Pass, Description);

    /// <summary>Runs the job in a folder. After a crash, a repeated job continues from its last committed state.</summary>
    Task<JobOutcome> RunAsync(JobFolder job, Action<JobProgress> progress, CancellationToken cancellation);

    /// <summary>Ends the worker that still uses a folder, which is about to be deleted.</summary>
    Task ReleaseAsync(JobFolder job);
}
