using System.Collections.Concurrent;

namespace Lamella.Site;

/// <summary>Executes the ledger's orders with a worker: prepares the job folder, runs the job, and checks the result.</summary>
/// <param name="cohorts">Describes the hospital's cohorts.</param>
public sealed class SiteWorker(SiteFolder folder, SiteId site, IExecutor executor, CohortService cohorts, TimeProvider time) : IDisposable
{
    /// <summary>Number of consecutive crashes after which the site gives up an order.</summary>
    private const int MaxCrashes = 3;

    private readonly UpdateOrigins origins = new(folder);
    private readonly StudySecrets secrets = new(folder);
    private readonly ReleaseRegister releases = new(folder);
    private readonly SemaphoreSlim turn = new(1);
    private readonly ConcurrentDictionary<RunId, (int Round, int Deaths)> deaths = [];

    /// <summary>Gets the folder of the tensor engine for NVIDIA cards; null: models are trained on the processor.</summary>
    public string? CudaRuntime { get; init; }

    /// <summary>Describes where work runs, and how it is isolated.</summary>
    public string Description => executor.Description;

    /// <summary>Gets a cluster's word for the current job while it does not answer, such as PENDING; null otherwise.</summary>
    public string? QueueState => executor.QueueState;

    /// <summary>Judges how work is isolated; a failure prevents work.</summary>
    public HealthFinding JudgeSandbox() => executor.JudgeSandbox();

    /// <summary>Gets the log of workers' crashes and broken rules.</summary>
    public WorkerIncidentLog Log { get; } = new(folder.WorkerLog);

    /// <summary>Executes a training order; a repeated order creates the same bytes.</summary>
    /// <returns>Information about the update; <see cref="FileOf"/> finds its file.</returns>
    /// <exception cref="LamellaException">The work failed.</exception>
    public async Task<UpdateMade> TrainAsync(RoundOrder order, StudyState study, RoundFiles files, Action<JobProgress> progress,
        CancellationToken cancellation)
    {
        _ = folder.RequirePrivateJobs();
        var protocol = study.Protocol;
        var (cohort, fingerprint) = await RequireApprovedAsync(study, cancellation);
        var made = order.Kind == RoundKind.Preparation
            ? await SumAsync(cohort, fingerprint)
            : (await RunRoundAsync(cohort, fingerprint)).Update;
        await NoteAsync(order.Run, study, cohort, fingerprint, [made.Update], cancellation);
        return made;

        Task<(UpdateMade Update, string Path)> RunRoundAsync(SiteCohort cohort, string fingerprint)
        {
            var spec = new RoundJob
            {
                Order = order,
                Protocol = CohortService.JsonOf(protocol),
                Site = site,
                Run = order.Run,
                Map = cohort.ToMap(),
                MapFile = cohort.MapFile,
                Data = DataOf(cohort, fingerprint),
                Cohort = fingerprint,
                Secret = secrets.Of(order.Run.ProtocolSha256),
                Trained = cohorts.GetTrained(study),
                Inputs = [.. Inputs((JobFolder.Model, order.ModelSha256), (JobFolder.Control, order.ControlSha256),
                    (JobFolder.Aggregates, order.AggregatesSha256))],
            };
            return RunAsync<(UpdateMade, string)>(
                spec, files, order.Round, progress,
                (job, result) => result.Update is { } says && WorkerResultValidator.IsValid(order, says, files.Length)
                    && UpdatesOf(order.Run).Import(job.UpdateOf(order), says) is { } path ? (says, path) : null,
                cancellation);
        }

        // Send the registered sums: they are registered before they can leave, and only once for the same patients, even after exclusions.
        async Task<UpdateMade> SumAsync(SiteCohort cohort, string fingerprint)
        {
            var (map, model) = (cohort.ToMap(), protocol.ForModel(order.Run.Strategy));
            var description = await cohorts.DescribeAsync(cohort, releases.NameKey, cohorts.UseOf(study, site), cancellation);
            var split = description.Splits.Single(s => s.Seed == order.Run.Seed);
            var patients = split.Summed.Select(p => description.Patients[p]).ToList();
            if (releases.Find(model, map, patients) is { } stored)
                return UpdatesOf(order.Run).Save(stored, new UpdateMade("", 0, split.Trained, 0, 0, null, null, 0, files.Length));
            var (says, path) = await RunRoundAsync(cohort, fingerprint);
            using var content = File.OpenRead(path);
            var sums = ColumnSums.Read(content, model, "The worker's file");
            return UpdatesOf(order.Run).Save(releases.Release(model, map, patients, sums), says);
        }
    }

    /// <summary>Gets the file of an update; null when it no longer exists.</summary>
    public string? FileOf(UpdateSubmitted update) => UpdatesOf(update.Run).Find(update.Update);

    /// <summary>
    /// Scores a run's final model on the site's own test patients, and the site's local model if the study requires it. The local model is
    /// trained the first time and never leaves. External sites score too.
    /// </summary>
    /// <param name="files">The final federated model, and the totals of the preparation round.</param>
    /// <exception cref="LamellaException">Scoring failed.</exception>
    public async Task<ImmutableArray<SiteScore>> ScoreAsync(ScoreOrder order, StudyState study, RoundFiles files,
        CancellationToken cancellation)
    {
        var protocol = study.Protocol;
        if (releases.ScoresOf(order.Run, order.ModelSha256) is { } told)
            return told;
        _ = folder.RequirePrivateJobs();
        var (cohort, fingerprint) = await RequireApprovedAsync(study, cancellation);
        var spec = new ScoreJob
        {
            Protocol = CohortService.JsonOf(protocol),
            Site = site,
            Run = order.Run,
            Map = cohort.ToMap(),
            MapFile = cohort.MapFile,
            Data = DataOf(cohort, fingerprint),
            Cohort = fingerprint,
            Secret = secrets.Of(order.Run.ProtocolSha256),
            Trained = cohorts.GetTrained(study),
            Inputs = [.. Inputs((JobFolder.Model, order.ModelSha256), (JobFolder.Aggregates, order.AggregatesSha256))],
        };
        var made = await RunAsync<ImmutableArray<SiteScore>>(
            spec, files, int.MaxValue, _ => { },
            (_, result) => result.Scores is { IsDefault: false } scores
                && WorkerResultValidator.IsValid(protocol, order.Run.Seed, scores, order.ModelSha256) ? scores : null,
            cancellation);
        await NoteAsync(order.Run, study, cohort, fingerprint, made.Select(s => s.Model), cancellation);
        releases.Record(order.Run, made);
        return made;
    }

    /// <summary>Ends the worker that still uses a study's files, which are about to be deleted.</summary>
    public async Task ReleaseStudyAsync(string study)
    {
        foreach (var run in deaths.Keys.Where(r => r.ProtocolSha256 == study))
            deaths.TryRemove(run, out _);
        await executor.ReleaseAsync(new JobFolder(folder.JobsOf(study)));
    }

    public void Dispose() => turn.Dispose();

    private static IEnumerable<JobInput> Inputs(params IEnumerable<(string Name, string? Sha256)> files) =>
        files.Where(f => f.Sha256 is not null).Select(f => new JobInput(f.Name, f.Sha256!));

    /// <summary>Identifies a worker's data: the cohort and its exclusions.</summary>
    private static string DataOf(SiteCohort cohort, string fingerprint) =>
        Convert.ToHexStringLower(
            SHA256.HashData(Encoding.UTF8.GetBytes(string.Join('\n', cohort.Exclusions.Select(e => e.Patient).Prepend(fingerprint)))));

    private Task<(SiteCohort Cohort, string Fingerprint)> RequireApprovedAsync(StudyState study, CancellationToken cancellation) =>
        cohorts.ApprovedAsync(study, (study.Answers.GetValueOrDefault(site) as StudyApproved)?.Cohort, cancellation);

    /// <summary>Records which patients an update or score is based on, before it can leave.</summary>
    private async Task NoteAsync(RunId run, StudyState study, SiteCohort cohort, string fingerprint, IEnumerable<string> made,
        CancellationToken cancellation)
    {
        if (!origins.HasDrawnPatients(run, fingerprint))
        {
            var description = await cohorts.DescribeAsync(cohort, cohort.NameKey, cohorts.UseOf(study, site), cancellation);
            if (description.Fingerprint != fingerprint)
                throw new LamellaException(ErrorCodes.CohortChanged, $"Cohort '{cohort.Name}' changed while the worker read it.",
                    "Restore the earlier files, or approve the study again.");
            origins.NoteDrawn(run.ProtocolSha256, description);
        }

        foreach (var what in made)
            origins.Note(run.ProtocolSha256, new UpdateOrigin(what, cohort.Name, fingerprint, cohort.Exclusions.Length));
    }

    private async Task<T> RunAsync<T>(RunJob spec, RoundFiles files, int round, Action<JobProgress> progress,
        Func<JobFolder, JobResult, T?> check, CancellationToken cancellation)
        where T : struct
    {
        var job = new JobFolder(folder.JobsOf(spec.Run.ProtocolSha256));
        await turn.WaitAsync(cancellation);
        try
        {
            job.WriteJob(spec with { CudaRuntime = CudaRuntime }, files.ByName());
            switch (await executor.RunAsync(job, progress, cancellation))
            {
                case JobCompleted done when check(job, done.Result) is { } answer:
                    deaths.TryRemove(spec.Run, out _);
                    return answer;
                case JobRejected { Reason: var why }:
                    throw new LamellaException(why.Code, why.Fault, why.Remedy);
                case var end:
                    throw Died(spec, round, end as WorkerCrashed ?? new WorkerCrashed("it returned an invalid result", null, ""));
            }
        }
        finally
        {
            turn.Release();
        }
    }

    /// <summary>
    /// Records a crash. The order may be repeated, unless there were too many consecutive crashes. Ends for a reason of the cluster are not
    /// counted.
    /// </summary>
    private LamellaException Died(RunJob job, int round, WorkerCrashed died)
    {
        var run = job.Run;
        Log.Add(new WorkerIncident(time.GetUtcNow(), run, died.Cause, died.Last, died.ErrorTail));
        var counted = died.IsByCluster ? 0 : 1;
        var (_, times) = deaths.AddOrUpdate(run, (round, counted),
            (_, before) => before.Round == round ? (round, before.Deaths + counted) : (round, counted));
        var fault = $"The worker of study {job.ReadProtocol().Study} ({Readable.Run(run)}) did not finish: {died.Cause}.";
        return times < MaxCrashes
            ? new LamellaException(ErrorCodes.WorkerDied, fault,
                "The site repeats the job from what was committed. Details: worker.log in the site's folder.")
            : new LamellaException(
                ErrorCodes.WorkerGivenUp,
                $"{fault} This was the last of {times} consecutive failures.",
                "Read worker.log in the site's folder, remove the cause, and restart the site.");
    }

    private UpdateStore UpdatesOf(RunId run) =>
        new(Path.Combine(folder.JobsOf(run.ProtocolSha256), JobFolder.Updates, JobFolder.NameOf(run)));
}
