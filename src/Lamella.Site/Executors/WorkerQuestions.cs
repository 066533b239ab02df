namespace Lamella.Site;

/// <summary>Runs short jobs for people's requests. Each has its own job folder, which is deleted afterwards.</summary>
internal sealed class WorkerQuestions(IExecutor executor, string folder)
{
    /// <summary>Start of the names of these job folders.</summary>
    public const string Prefix = "question-";

    /// <inheritdoc cref="JobFolder.Successor"/>
    internal JobFolder? Successor { get; init; }

    /// <param name="read">Gets the answer from a result; null if it is invalid.</param>
    /// <param name="progress">Receives all progress; may be null.</param>
    /// <exception cref="LamellaException">The job failed, or the worker crashed.</exception>
    public async Task<T> AskAsync<T>(JobSpec question, Func<JobResult, T?> read, Action<JobProgress>? progress,
        CancellationToken cancellation)
        where T : class
    {
        var name = Prefix + RandomNumberGenerator.GetHexString(16, lowercase: true);
        var job = new JobFolder(Path.Combine(folder, name)) { Successor = Successor };
        try
        {
            return await AskAsync(executor, job, question, read, progress, cancellation);
        }
        finally
        {
            job.DeleteUnexpectedFiles();
            DurableFile.Delete(job.FullName);
        }
    }

    /// <summary>Runs a job in a folder that stays, so that its worker can stay too. One call at a time for a folder.</summary>
    internal static async Task<T> AskAsync<T>(IExecutor executor, JobFolder job, JobSpec question, Func<JobResult, T?> read,
        Action<JobProgress>? progress, CancellationToken cancellation)
        where T : class
    {
        job.WriteJob(question, ImmutableDictionary<string, string>.Empty);
        return await executor.RunAsync(job, progress ?? (_ => { }), cancellation) switch
        {
            JobCompleted done when read(done.Result) is { } answer => answer,
            JobRejected { Reason: var why } => throw why.ToException(),
            WorkerCrashed { ReachedLimit: { } limit } => throw new MachineLimitException(limit),
            var other => throw new LamellaException(
                ErrorCodes.WorkerDied, "The worker did not answer: "
                    + $"{(other is WorkerCrashed died ? died.Cause : "it returned an invalid result")}.", executor.CrashRemedy),
        };
    }
}
