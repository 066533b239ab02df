namespace Lamella.Site;

/// <summary>Extracts slides with one worker, or with several that share them, on this machine or on the hospital's cluster.</summary>
/// <param name="count">The number of workers; null for one, or one for each GPU of this machine that the job uses.</param>
/// <param name="cluster">The cluster that runs them; null: this machine.</param>
/// <exception cref="LamellaException">The number is out of range.</exception>
internal sealed class SlideExtraction(ConfinedJobs jobs, int? count, ClusterSettings? cluster, TimeProvider time)
{
    private const int MaxWorkers = 1000;

    private const string RemoveSlide = "One slide may end every worker. Remove it from the folder or the table, then try again.";

    /// <summary>How often in a row a worker is started again although no slide was finished meanwhile.</summary>
    private const int MaxFailures = 3;

    private static readonly TimeSpan QueueInterval = TimeSpan.FromSeconds(2);

    private readonly int? asked = count is null or (>= 1 and <= MaxWorkers) ? count
        : throw new LamellaException(ErrorCodes.UsageWrong, $"--workers {count} is out of range.", $"Use a value from 1 to {MaxWorkers}.");

    /// <summary>Gets what receives the progress of all workers together.</summary>
    public Action<JobProgress> OnProgress { get; init; } = _ => { };

    /// <summary>Gets what receives the error of a worker that has ended early; the extraction may still finish.</summary>
    public Action<LamellaException> OnWorkerFailed { get; init; } = _ => { };

    /// <summary>Gets the file of the policy that names the archives. If it is a site's, that site's withdrawals apply.</summary>
    internal string? Policy { get; init; }

    /// <summary>Gets what receives the estimate before an extraction with a registered encoder; null if nobody reads it.</summary>
    internal Action<ExtractionTrial>? OnTrial { get; init; }

    /// <summary>Gets whether the extraction begins without a trial, whatever its arithmetic.</summary>
    internal bool SkipsTrial { get; init; }

    /// <summary>Extracts the slides of a job into its store.</summary>
    /// <exception cref="LamellaException">The job failed; what was finished is kept.</exception>
    public async Task<SlidesExtracted> ExtractAsync(SlidesJob job, CancellationToken cancellation)
    {
        job = AddWithdrawals(job);
        if (NeedsTrial(job))
            await TryFirstAsync(job, cancellation);
        var started = time.GetTimestamp();
        var report = await (job.Archive is not null ? FetchAsync(job, cancellation)
            : IsShared(job) ? ShareAsync(job, cancellation) : ExtractAloneAsync(job, cancellation));
        return report with { Summary = report.Summary with { Elapsed = time.GetElapsedTime(started) } };
    }

    /// <summary>Reads a few of a job's slides, to estimate the time for those that remain and to compare them with float32.</summary>
    /// <exception cref="LamellaException">The job is invalid, or the cosine is below <see cref="ExtractionTrial.MinCosine"/>.</exception>
    internal async Task<ExtractionTrial> TryAsync(SlidesJob job, CancellationToken cancellation)
    {
        var trial = AddWithdrawals(job) with { IsTrial = true };
        if (job.Archive is not null)
            return await FetcherProcess.RunAsync(Policy, trial,
                (fetching, stop) => jobs.AskAsync(fetching, JobAnswers.Trial.Read, OnProgress, stop), cancellation);
        var found = await jobs.RunAsync(job.Store, cluster,
            workers => workers.AskAsync(trial, JobAnswers.Trial.Read, OnProgress, cancellation));

        // Workers on one machine share its cores, but each job of a cluster has its own.
        return cluster is null ? found : found with { Time = found.Time / Math.Clamp(found.Slides, 1, CountWorkers(job)) };
    }

    /// <summary>Takes the inventory of a job's folder and table, without decoding a picture.</summary>
    /// <param name="sheets">The tables of which one names the slides; null for the job's own.</param>
    /// <exception cref="LamellaException">The folder has no slides, a table is invalid, or no row has a slide.</exception>
    internal Task<SlideLinks> LinkAsync(SlidesJob job, ImmutableArray<TableMap>? sheets, CancellationToken cancellation) =>
        jobs.AskAsync(LinksJob.For(AddWithdrawals(job), sheets), LinksJob.Answer.Read, _ => { }, cancellation);

    /// <summary>Gets whether one slide can cause a trial's error. The extraction then names it, and extracts the others.</summary>
    internal static bool MayBeOfOneSlide(LamellaException fault) => fault.Code is ErrorCodes.WorkerDied or ErrorCodes.FeatureNotFinite;

    private int CountWorkers(SlidesJob job) =>
        asked ?? (job is { UsesCuda: true, Archive: null } && cluster is null ? CardView.Count() : 1);

    private bool IsShared(SlidesJob job) => CountWorkers(job) > 1 || cluster is not null;

    private SlidesJob AddWithdrawals(SlidesJob job)
    {
        if (Path.GetDirectoryName(Policy) is not { } folder || !Directory.Exists(Path.Combine(folder, SiteFolder.IdentityName)))
            return job;
        var withdrawn = new CohortStore(new SiteFolder(folder)).ListExcluded();
        return withdrawn.IsEmpty ? job : job with { Withdrawn = [.. withdrawn.Order(StringComparer.Ordinal)] };
    }

    /// <summary>The built-in encoder is so fast that its progress gives an estimate sooner than a trial.</summary>
    private bool NeedsTrial(SlidesJob job)
    {
        if (SkipsTrial || job.ContractFile is not { } file)
            return false;

        // The user's own file may be a link. If the contract is invalid, the extraction's worker says why.
        var contract = SlideStoreFolder.ReadContract(job.Contract is null ? file : RealPath.Of(file), dimension: 1);
        return contract is { IsBuiltIn: false } && (contract.Precision != StudyExtraction.Float32 || OnTrial is not null);
    }

    private async Task TryFirstAsync(SlidesJob job, CancellationToken cancellation)
    {
        try
        {
            var trial = await TryAsync(job, cancellation);
            OnTrial?.Invoke(trial);
        }
        catch (LamellaException fault) when (MayBeOfOneSlide(fault))
        {
            OnWorkerFailed(fault);
        }
    }

    /// <summary>Extracts from an archive, and starts again when the worker or the fetcher was killed.</summary>
    private async Task<SlidesExtracted> FetchAsync(SlidesJob job, CancellationToken cancellation)
    {
        if (IsShared(job))
            throw new LamellaException(ErrorCodes.UsageWrong, "One worker extracts the slides of an archive; it uses all cores.",
                "Remove --workers and --cluster.");
        for (var failures = 0; ; failures++)
        {
            try
            {
                return await FetcherProcess.RunAsync(Policy, job, RunAsync, cancellation);
            }
            catch (LamellaException fault) when (fault.Code == ErrorCodes.WorkerDied)
            {
                if (failures == MaxFailures && fault is MachineLimitException)
                    throw;
                if (failures == MaxFailures)
                    throw new LamellaException(fault.Code, fault.Fault, new NextStep(
                        "One slide may end every worker. Exclude it with --overrides. It is 'unreachable' in this report", "slides report",
                        $"{ShellWord.Quote(job.Store!)} --with-names")
                    {
                        OnPage = RemoveSlide,
                    });
                OnWorkerFailed(fault);
            }
        }
    }

    private async Task<SlidesExtracted> ExtractAloneAsync(SlidesJob job, CancellationToken cancellation)
    {
        try
        {
            return await RunAsync(job, cancellation);
        }
        catch (LamellaException fault) when (fault.Code == ErrorCodes.WorkerDied)
        {
            // As for several workers: the others are extracted first, and a slide that ends its worker again and again is named.
            OnWorkerFailed(fault);
            return await ShareAsync(job, cancellation);
        }
    }

    private Task<SlidesExtracted> RunAsync(JobSpec job, CancellationToken cancellation) =>
        jobs.AskAsync(job, JobAnswers.Extraction.Read, OnProgress, cancellation);

    /// <summary>Gets the queue of a command. However many threads a worker has, the same slides are the same queue.</summary>
    private static string NameQueue(SlidesJob job) => Convert.ToHexStringLower(
        SHA256.HashData(JsonSerializer.SerializeToUtf8Bytes(job with { Readers = null, Threads = 1 })))[..16];

    private async Task<SlidesExtracted> ShareAsync(SlidesJob job, CancellationToken cancellation)
    {
        job = job with { WaitsForStore = true };
        await WorkAsync(job with { Queue = NameQueue(job) }, cancellation);
        return await RunAsync(cluster is null ? job : job.WithoutCard(), cancellation);
    }

    private async Task WorkAsync(SlidesJob job, CancellationToken cancellation)
    {
        // Filling the queue encodes nothing, and a cluster's login node has no GPU.
        _ = await jobs.AskAsync(job.WithoutCard(), JobAnswers.Queue.Read, OnProgress, cancellation);
        var queue = new SlideQueueFolder(job.Store!, job.Queue!);
        if (queue.CountSlides() is not (> 0 and var total))
            return;
        var count = CountWorkers(job);
        if (cluster is null)
            job = job with { Readers = job.Readers ?? Math.Max(1, Environment.ProcessorCount / count) };
        var faults = await jobs.RunAsync(job.Store, cluster, async workers =>
        {
            var all = new SharedProgress(total, OnProgress);
            using var stop = CancellationTokenSource.CreateLinkedTokenSource(cancellation);
            var running = Task.WhenAll(Enumerable.Range(0, Math.Min(count, total)).Select(place =>
                RunWorkerAsync(job with { Place = place }, queue, workers, all, stop.Token)));
            while (!running.IsCompleted && queue.CountSlides() > 0)
                await running.EndsWithinAsync(QueueInterval, time);

            // Jobs that still wait for a node have nothing left to do.
            await stop.CancelAsync();
            return await running;
        });
        cancellation.ThrowIfCancellationRequested();
        foreach (var fault in faults.OfType<LamellaException>())
            OnWorkerFailed(fault);
        if (queue.CountSlides() > 0 && faults.OfType<LamellaException>().FirstOrDefault() is { } first)
            throw first;
    }

    /// <summary>Runs a worker until all slides are finished, and starts it again when it was killed.</summary>
    /// <returns>Why it has failed; null if it has finished or was cancelled.</returns>
    private static async Task<LamellaException?> RunWorkerAsync(SlidesJob job, SlideQueueFolder queue, WorkerQuestions workers,
        SharedProgress progress, CancellationToken cancellation)
    {
        var failures = 0;
        while (queue.CountSlides() is > 0 and var left)
        {
            var name = RandomNumberGenerator.GetHexString(12, lowercase: true);

            // One reader opens few slides at once, so that a slide which ends its worker takes few others with it.
            var attempt = job with { Worker = name, Readers = failures > 0 ? 1 : job.Readers };
            try
            {
                _ = await workers.AskAsync(attempt, JobAnswers.Queue.Read, step => progress.Report(name, step), cancellation);
            }
            catch (OperationCanceledException) when (cancellation.IsCancellationRequested)
            {
                break;
            }
            catch (LamellaException fault)
            {
                failures = queue.CountSlides() < left ? 0 : failures + 1;
                if (fault.Code != ErrorCodes.WorkerDied)
                    return fault;
                if (failures == MaxFailures && fault is MachineLimitException)
                    return fault;
                if (failures == MaxFailures)
                    return queue.ListTaken(name) is { Count: > 0 } slides ? WithSlides(fault, slides) : fault;
            }
            finally
            {
                progress.Remove(name);
                queue.End(name);
            }
        }

        return null;
    }

    private static LamellaException WithSlides(LamellaException fault, IReadOnlyList<string> slides) =>
        new(fault.Code, $"{fault.Fault} It was reading {string.Join(", ", slides)}.",
            new NextStep("One of these slides may end every worker. Exclude it with --overrides, then try again.")
            {
                OnPage = RemoveSlide,
            });

    /// <summary>Adds up the progress of all workers.</summary>
    private sealed class SharedProgress(int total, Action<JobProgress> report)
    {
        private readonly Dictionary<string, JobProgress> latest = [];
        private int done;

        public void Report(string worker, JobProgress step)
        {
            lock (latest)
            {
                latest[worker] = step;
                done = Math.Max(done, total - (step.Steps - step.Done));
                report(step with { Done = done, Steps = total, TilesPerSecond = latest.Values.Sum(other => other.TilesPerSecond) });
            }
        }

        public void Remove(string worker)
        {
            lock (latest)
                latest.Remove(worker);
        }
    }
}
