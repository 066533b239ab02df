namespace Lamella.Site;

/// <summary>Sends jobs to one worker, and ends it when it breaks a rule.</summary>
/// <param name="process">The worker; this object disposes it.</param>
/// <param name="folder">The job folder that it was started for.</param>
/// <param name="data">The <see cref="JobSpec.Session"/> of its first job.</param>
/// <param name="cores">Maximum number of processors; null for all.</param>
/// <param name="limits">The worker's limits; null without a sandbox.</param>
internal sealed class WorkerClient(IWorkerProcess process, string folder, string? data, int? cores, WorkerLimits? limits, TimeProvider time)
    : IAsyncDisposable
{
    /// <summary>How long a worker may take to end after it has closed its output.</summary>
    private static readonly TimeSpan Ending = TimeSpan.FromSeconds(5);

    private readonly Lazy<Task> end = new(() => process.DisposeAsync().AsTask());

    public bool CanRun(JobFolder job, string session, int? allowedCores) =>
        process.IsRunning && (job.FullName, session, allowedCores) == (folder, data, cores);

    public async Task<JobOutcome> RunAsync(JobFolder job, Action<JobProgress> progress, CancellationToken cancellation)
    {
        JobProgress? last = null;
        WorkerCrashed Died(string cause) =>
            new(limits is null ? cause : limits.DescribeCause(cause, process.ErrorText), last, process.ErrorText)
            {
                IsByCluster = process.IsEndedByCluster,
                ReachedLimit = process.ReachedLimit,
            };
        var id = job.GetJobId();
        try
        {
            await process.SendAsync(job.FullName, cancellation);
        }
        catch (IOException)
        {
            return Died(await process.GetExitReasonAsync(Ending, time));
        }

        while (true)
        {
            if (await process.ReadLineAsync(cancellation) is not { } text)
            {
                var cause = await process.GetExitReasonAsync(Ending, time);
                cancellation.ThrowIfCancellationRequested();
                return Died(cause);
            }

            switch (WorkerMessage.Parse(text))
            {
                case { Progress: { } step } when Follows(step, last):
                    last = step;
                    progress(step);
                    break;
                case { Done: null, Steps: null, Loss: null, End: { } end } when end == id:
                    return EndOf(job, id, Died);
                default:
                    return Died("it wrote invalid output");
            }
        }
    }

    /// <summary>Ends the worker. Who comes second waits too.</summary>
    public ValueTask DisposeAsync() => new(end.Value);

    /// <summary>
    /// Checks that progress is valid. Training steps count up to a fixed number, so a worker that repeats itself is detected. A slide takes
    /// a while, and reports its speed meanwhile.
    /// </summary>
    private static bool Follows(JobProgress step, JobProgress? last) =>
        step.Done <= step.Steps && step.Steps == (last?.Steps ?? step.Steps)
            && (step.Loss is null ? step.Done >= (last?.Done ?? 0) : step.Done > (last?.Done ?? 0));

    private static JobOutcome EndOf(JobFolder job, string id, Func<string, WorkerCrashed> died)
    {
        if (job.FindUnexpectedFiles().Count > 0)
            return died("it left unexpected files in its folder");
        return job.ReadResult(id) switch
        {
            { IsComplete: true, Refusal: null } result => new JobCompleted(result),
            { IsComplete: true, Refusal: { } refusal } when KnownCodes.Contains(refusal.Code) => new JobRejected(refusal),
            _ => died("it returned an invalid result"),
        };
    }
}
