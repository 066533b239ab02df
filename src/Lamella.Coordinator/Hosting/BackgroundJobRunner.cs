using System.Collections.Concurrent;
using System.Threading.Channels;
using Microsoft.Extensions.Hosting;

namespace Lamella.Coordinator;

/// <summary>Runs the coordinator's jobs (preparing models, checking updates, aggregating) in the background.</summary>
/// <param name="meters">Counts failed jobs.</param>
/// <param name="faults">Reports bugs.</param>
/// <param name="lifetime">Signals when the program stops.</param>
internal sealed class BackgroundJobRunner(IBlobStore blobs, CoordinatorMetrics meters, CoordinatorFaults faults,
    IHostApplicationLifetime lifetime,
    TimeProvider time) : IJobRunner
{
    /// <summary>Maximum number of values in a model whose updates are checked and summed on the coordinator's thread.</summary>
    private const int MaxShortCount = 16 << 10;

    /// <summary>How long jobs may take to end when the program stops; the next start repeats unfinished ones.</summary>
    private static readonly TimeSpan Grace = TimeSpan.FromSeconds(10);

    private readonly RoundJobExecutor jobs = new(blobs);
    private readonly ConcurrentDictionary<Task, bool> running = [];
    private readonly Channel<(CoordinatorJob Job, CoordinatorJobResult Result)> results =
        Channel.CreateUnbounded<(CoordinatorJob, CoordinatorJobResult)>();

    /// <summary>Reads the result of each job, until the runner is stopped.</summary>
    public IAsyncEnumerable<(CoordinatorJob Job, CoordinatorJobResult Result)> ReadResultsAsync() => results.Reader.ReadAllAsync();

    public void Start(CoordinatorJob job, RunPlan plan, RunState run)
    {
        // The next start runs the job.
        if (lifetime.ApplicationStopping.IsCancellationRequested)
            return;
        var work = Task.Run(() => Run(job, plan, run));
        running[work] = true;
        _ = work.ContinueWith(done => running.TryRemove(done, out _), TaskScheduler.Default);
    }

    public CoordinatorJobResult? RunIfShort(CoordinatorJob job, RunPlan plan, RunState run) =>
        job is not PrepareRun && (long)plan.Manifest.TotalCount * FoldFits.Count(plan.Protocol) <= MaxShortCount
            ? Execute(job, plan, run) : null;

    /// <summary>Waits up to 10 seconds for running jobs, and accepts no more results.</summary>
    public async Task StopAsync()
    {
        await Task.WhenAll(running.Keys).WaitAsync(Grace, time).ConfigureAwait(ConfigureAwaitOptions.SuppressThrowing);
        results.Writer.TryComplete();
    }

    private void Run(CoordinatorJob job, RunPlan plan, RunState run)
    {
        var result = Execute(job, plan, run);
        meters.Ended(result);
        results.Writer.TryWrite((job, result));
    }

    private CoordinatorJobResult Execute(CoordinatorJob job, RunPlan plan, RunState run)
    {
        try
        {
            return jobs.Execute(job, plan, run);
        }
        catch (Exception fault)
        {
            // A job without a result would block its run forever.
            faults.Report(fault);
            return new JobFailed(ErrorCodes.ProgramFault, fault.GetType().Name);
        }
    }
}
