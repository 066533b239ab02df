namespace Lamella.Viewer;

/// <summary>
/// Asks confined workers that stay alive between questions. A study has one for pictures and one for models, so that a slide moves while
/// a result is computed. Workers that are not asked for a while end, and with them what they have read. Thread-safe.
/// </summary>
internal sealed class ViewerWorkers : IAsyncDisposable
{
    /// <summary>Number of idle workers that are kept.</summary>
    private const int MaxIdle = 6;

    private static readonly TimeSpan MaxIdleTime = TimeSpan.FromMinutes(20);

    private readonly Dictionary<string, Lane> lanes = [];
    private readonly string site;
    private readonly WorkerSandbox sandbox;
    private readonly TimeProvider time;
    private readonly ITimer sweeping;

    /// <param name="site">The folder of which workers see only what a job names.</param>
    public ViewerWorkers(string site, WorkerSandbox sandbox, TimeProvider time)
    {
        (this.site, this.sandbox, this.time) = (site, sandbox, time);
        sweeping = time.CreateTimer(_ => _ = EndAsync(keep: MaxIdle), null, TimeSpan.FromSeconds(30), TimeSpan.FromSeconds(30));
    }

    /// <summary>Gets a worker's answer as data.</summary>
    /// <param name="waiting">Ends the wait for a turn. A question that was asked is answered, because stopping it would end the
    /// worker.</param>
    /// <exception cref="LamellaException">The worker refused the question, or crashed.</exception>
    public async Task<JsonElement> AskAsync(ViewerWork work, ViewerQuestion question, CancellationToken waiting,
        Action<JobProgress>? progress = null) =>
        (await RunAsync(work, question is RenderSlide or RenderTile ? "pictures" : "models", work.Job with { Question = question },
            result => result.Slides is null ? null : result, progress, waiting)).Slides!.Value;

    /// <summary>Runs a job in its turn.</summary>
    /// <param name="name">The worker, among those of the study.</param>
    public async Task<T> RunAsync<T>(ViewerWork work, string name, JobSpec job, Func<JobResult, T?> read, Action<JobProgress>? progress,
        CancellationToken waiting)
        where T : class
    {
        var (folder, lane) = (Path.Combine(work.Job.Output, name), default(Lane));
        lock (lanes)
        {
            if (!lanes.TryGetValue(folder, out lane))
                lanes[folder] = lane = new Lane(sandbox, Path.GetFullPath(site), time);
            (lane.AllowsUnconfinedWork, lane.Askers) = (work.AllowsUnconfinedWork, lane.Askers + 1);
        }

        try
        {
            await lane.Turn.WaitAsync(waiting);
            try
            {
                return await WorkerQuestions.AskAsync(lane.Executor, new JobFolder(folder), job, read, progress, CancellationToken.None);
            }
            finally
            {
                lane.Turn.Release();
            }
        }
        finally
        {
            lock (lanes)
                (lane.Askers, lane.Asked) = (lane.Askers - 1, time.GetTimestamp());
        }
    }

    /// <summary>Runs a job in a worker of its own, whose files are deleted afterwards.</summary>
    /// <exception cref="LamellaException">The worker refused the job, or crashed.</exception>
    public async Task<T> RunOnceAsync<TJob, T>(ViewerErrand<TJob> work, JobAnswer<T> answer, CancellationToken cancellation)
        where TJob : JobSpec
        where T : class
    {
        var lane = new Lane(sandbox, Path.GetFullPath(site), time) { AllowsUnconfinedWork = work.AllowsUnconfinedWork };
        await using var executor = lane.Executor;
        return await new WorkerQuestions(executor, work.Folder).AskAsync(work.Job, answer.Read, progress: null, cancellation);
    }

    public async ValueTask DisposeAsync()
    {
        await sweeping.DisposeAsync();
        await EndAsync(keep: null);
    }

    /// <param name="keep">Number of idle workers that stay if they were asked lately; null ends all, also busy ones.</param>
    private async Task EndAsync(int? keep)
    {
        List<KeyValuePair<string, Lane>> ended;
        lock (lanes)
        {
            ended = keep is null ? [.. lanes] : [.. lanes.Where(l => l.Value.Askers == 0).OrderByDescending(l => l.Value.Asked)
                .Where((l, place) => place >= keep || time.GetElapsedTime(l.Value.Asked) > MaxIdleTime || !Directory.Exists(l.Key))];
            ended.ForEach(l => lanes.Remove(l.Key));
        }

        foreach (var (_, lane) in ended)
            await lane.Executor.DisposeAsync();
    }

    private sealed class Lane
    {
        public Lane(WorkerSandbox sandbox, string site, TimeProvider time) =>
            Executor = new LocalExecutor(WorkerCommand.Find(), sandbox, site, time) { AllowsUnconfinedWork = () => AllowsUnconfinedWork };

        public LocalExecutor Executor { get; }

        public SemaphoreSlim Turn { get; } = new(1);

        public bool AllowsUnconfinedWork { get; set; }

        /// <summary>Gets or sets the number of questions that run or wait.</summary>
        public int Askers { get; set; }

        /// <summary>Gets or sets when the last question ended.</summary>
        public long Asked { get; set; }
    }
}
