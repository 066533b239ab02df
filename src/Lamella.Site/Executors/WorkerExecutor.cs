using System.Collections.Concurrent;

namespace Lamella.Site;

/// <summary>
/// Runs job folders in workers. The worker for a study's runs stays alive until another study has its turn, because starting one takes
/// time.
/// </summary>
internal abstract class WorkerExecutor : IExecutor
{
    private readonly SemaphoreSlim turn = new(1);
    private readonly CancellationTokenSource closing = new();
    private readonly ConcurrentDictionary<string, WorkerClient> workers = [];

    /// <summary>Does something at a moment when the workers of all other studies are idle, and keeps them so meanwhile.</summary>
    private protected delegate Task WhileIdle(Func<Task> act, CancellationToken cancellation);

    /// <summary>Gets the maximum number of processors of a new worker; null for all.</summary>
    public Func<int?> Cores { get; init; } = () => null;

    /// <summary>Gets whether the hospital's policy allows workers without a sandbox.</summary>
    public Func<bool> AllowsUnconfinedWork { get; init; } = () => false;

    public abstract string Description { get; }

    public virtual string? QueueState => null;

    public virtual string CrashRemedy => "Try again.";

    /// <summary>Gets the workers' sandbox.</summary>
    protected abstract WorkerSandbox Sandbox { get; }

    /// <summary>Gets whether a study's worker stays alive while other studies have their turn.</summary>
    protected virtual bool KeepsWorkers => false;

    public HealthFinding JudgeSandbox() => SandboxCheck.Judge(Sandbox, AllowsUnconfinedWork());

    public async Task<JobOutcome> RunAsync(JobFolder job, Action<JobProgress> progress, CancellationToken cancellation)
    {
        using var either = CancellationTokenSource.CreateLinkedTokenSource(cancellation, closing.Token);
        cancellation = either.Token;
        if (Sandbox.GetBlockingFault(AllowsUnconfinedWork()) is { } fault)
            throw fault;
        if (job.ReadJob().Session is not { } session)
            return await RunAloneAsync(job, progress, cancellation);

        await turn.WaitAsync(cancellation);
        try
        {
            // A worker sees only the files of its cohort, and keeps the processors that it was started with.
            if (workers.GetValueOrDefault(job.FullName) is not { } worker || !worker.CanRun(job, session, Cores()))
            {
                await EndWorkersAsync(KeepsWorkers ? job : null);
                workers[job.FullName] = worker = await StartAsync(job);
            }

            var end = await RunInAsync(worker, job, progress, (act, _) => act(), cancellation);
            if (end is WorkerCrashed)
            {
                await EndWorkersAsync(job);
                job.DeleteUnexpectedFiles();
            }

            return end;
        }
        catch
        {
            // The job was cancelled, or the progress handler failed: stop the work.
            await EndWorkersAsync(job);
            throw;
        }
        finally
        {
            turn.Release();
        }
    }

    public Task ReleaseAsync(JobFolder job) => EndWorkersAsync(job);

    /// <summary>Ends the worker, also while it does a job.</summary>
    public async ValueTask DisposeAsync()
    {
        await closing.CancelAsync();
        await turn.WaitAsync();
        await EndWorkersAsync(null);
        await EndKeptAsync();
        turn.Dispose();
        closing.Dispose();
        GC.SuppressFinalize(this);
    }

    /// <summary>Starts a worker for a job.</summary>
    private protected abstract Task<WorkerClient> StartAsync(JobFolder job);

    /// <summary>Runs a job that belongs to no run, in a worker of its own.</summary>
    private protected virtual async Task<JobOutcome> RunAloneAsync(JobFolder job, Action<JobProgress> progress,
        CancellationToken cancellation)
    {
        await using var alone = await StartAsync(job);
        return await RunInAsync(alone, job, progress, BetweenTurnsAsync, cancellation);
    }

    /// <summary>Ends a worker that waits for a study's first job.</summary>
    private protected virtual Task EndKeptAsync() => Task.CompletedTask;

    /// <summary>Runs a job in its worker.</summary>
    private protected virtual Task<JobOutcome> RunInAsync(WorkerClient worker, JobFolder job, Action<JobProgress> progress,
        WhileIdle whileIdle, CancellationToken cancellation) => worker.RunAsync(job, progress, cancellation);

    private async Task BetweenTurnsAsync(Func<Task> act, CancellationToken cancellation)
    {
        await turn.WaitAsync(cancellation);
        try
        {
            await act();
        }
        finally
        {
            turn.Release();
        }
    }

    /// <summary>Ends the worker for a job folder; null: all workers.</summary>
    private async Task EndWorkersAsync(JobFolder? job)
    {
        foreach (var worker in workers.Where(w => job is null || w.Key == job.FullName))
        {
            try
            {
                await worker.Value.DisposeAsync();
            }
            finally
            {
                // Also if it could not be ended: on a cluster, the next worker finds its job on record.
                workers.TryRemove(worker);
            }
        }
    }
}
