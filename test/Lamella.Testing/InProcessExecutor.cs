namespace Lamella.Testing;

/// <summary>Does a site's jobs with the worker's own code, in the test's process.</summary>
internal sealed class InProcessExecutor : IExecutor
{
    private readonly JobRunner runner = new();

    public string Description => "in the test's own process";

    public Task<JobOutcome> RunAsync(JobFolder job, Action<JobProgress> progress, CancellationToken cancellation) => Task.Run(
        () =>
        {
            var id = runner.Run(job, progress, cancellation);
            var result = job.ReadResult(id)!;
            return result.Refusal is { } refusal ? new JobRejected(refusal) : (JobOutcome)new JobCompleted(result);
        },
        cancellation);

    public Task ReleaseAsync(JobFolder job) => Task.CompletedTask;

    public ValueTask DisposeAsync()
    {
        runner.Dispose();
        return ValueTask.CompletedTask;
    }
}
