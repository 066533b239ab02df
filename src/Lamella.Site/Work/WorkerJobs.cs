using System.Collections.Concurrent;

namespace Lamella.Site;

/// <summary>Runs the jobs of runs in workers, one at a time, and counts the workers' crashes.</summary>
internal sealed class WorkerJobs(SiteFolder folder, IExecutor executor, TimeProvider time) : IDisposable
{
    /// <summary>Number of consecutive crashes after which the site gives up an order.</summary>
    private const int MaxCrashes = 3;

    private readonly SemaphoreSlim turn = new(1);
    private readonly ConcurrentDictionary<RunId, (int Round, int Deaths)> deaths = [];
    private readonly HashSet<string> served = [];
    private JobFolder? last;

    public WorkerIncidentLog Log { get; } = new(folder.WorkerLog);

    /// <summary>Runs the job of an order; its result is unchecked.</summary>
    /// <exception cref="LamellaException">The worker refused the job, or crashed.</exception>
    public async Task<JobResult> RunAsync(SiteOrder order, RunJob spec, IReadOnlyDictionary<string, string> files,
        Action<JobProgress> progress, CancellationToken cancellation)
    {
        var place = Path.GetFullPath(folder.JobsOf(spec.Run.ProtocolSha256));
        await turn.WaitAsync(cancellation);
        try
        {
            // U3 work
            var job = last = last?.FullName == place ? last : new JobFolder(place);
            served.Add(spec.Run.ProtocolSha256);
            job.LinkJob(spec, files);
            return await executor.RunAsync(job, progress, cancellation) switch
            {
                JobCompleted done => done.Result,
                JobRejected { Reason: var why } => throw why.ToException(),
                var end => throw RecordCrash(order, spec.ReadProtocol(), (WorkerCrashed)end),
            };
        }
        finally
        {
            turn.Release();
        }
    }

    /// <summary>Forgets a run's crashes.</summary>
    public void RecordSuccess(RunId run) => deaths.TryRemove(run, out _);

    /// <summary>
    /// Records a crash. The order may be repeated, unless there were too many consecutive crashes. Ends for a reason of the cluster are not
    /// counted.
    /// </summary>
    public LamellaException RecordCrash(SiteOrder order, StudyProtocol protocol, WorkerCrashed died)
    {
        var (run, round) = (order.Run, (order as RoundOrder)?.Round ?? int.MaxValue);
        Log.Add(new WorkerIncident(time.GetUtcNow(), run, died.Cause, died.Last, died.ErrorTail));
        var counted = died.IsByCluster ? 0 : 1;
        var (_, times) = deaths.AddOrUpdate(run, (round, counted),
            (_, before) => before.Round == round ? (round, before.Deaths + counted) : (round, counted));
        var fault = $"The worker of study {protocol.Study} ({Readable.Run(run)}) did not finish: {died.Cause}.";
        return times < MaxCrashes
            ? new LamellaException(ErrorCodes.WorkerDied, fault,
                "The site repeats the job from what was committed. Details: worker.log in the site's folder.")
            : new LamellaException(
                ErrorCodes.WorkerGivenUp,
                $"{fault} This was the last of {times} consecutive failures.",
                "Read worker.log in the site's folder, remove the cause, and restart the site.");
    }

    /// <summary>Ends the worker of a study.</summary>
    public async Task ReleaseAsync(string study)
    {
        foreach (var run in deaths.Keys.Where(r => r.ProtocolSha256 == study))
            RecordSuccess(run);
        await executor.ReleaseAsync(new JobFolder(folder.JobsOf(study)));
    }

    /// <summary>Ends the workers of the studies that have no work left. While a job runs, this waits for the next call.</summary>
    /// <param name="listUnfinished">Lists the other studies.</param>
    public async Task ReleaseFinishedAsync(Func<Task<List<string>>> listUnfinished)
    {
        if (!await turn.WaitAsync(TimeSpan.Zero))
            return;
        try
        {
            if (served.Count == 0)
                return;
            foreach (var study in served.Except(await listUnfinished()).ToList())
            {
                await ReleaseAsync(study);
                served.Remove(study);
            }
        }
        finally
        {
            turn.Release();
        }
    }

    public void Dispose() => turn.Dispose();
}
