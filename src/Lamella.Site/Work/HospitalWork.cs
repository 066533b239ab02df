namespace Lamella.Site;

/// <summary>The work of an order at a hospital: a job for a worker, on the cohort that the study was approved with.</summary>
internal sealed class HospitalWork(SiteFolder folder, SiteId site, CohortService cohorts, WorkerJobs jobs, SiteOrder asked,
    StudyState study, RoundFiles files) : IOrderWork
{
    private (SiteCohort Cohort, string Fingerprint)? approved;

    /// <summary>Gets the folder of the tensor engine for NVIDIA cards; null: the processor.</summary>
    public string? CudaRuntime { get; init; }

    public long ReceivedBytes => files.Length;

    public async Task<SummedPatients> DescribeSumsAsync(byte[] nameKey, CancellationToken cancellation)
    {
        var (cohort, _) = await RequireApprovedAsync(cancellation);
        var description = await cohorts.DescribeAsync(cohort, nameKey, study, site, cancellation);
        var split = description.Splits.Single(s => s.Seed == asked.Run.Seed);
        return new SummedPatients(cohort.ToMap(), [.. split.Summed.Select(p => description.Patients[p])], split.Trained)
        {
            Contract = description.Contract,
        };
    }

    public async Task<string> DescribeDataAsync(CancellationToken cancellation)
    {
        var (cohort, fingerprint) = await RequireApprovedAsync(cancellation);
        List<string> parts = [fingerprint, .. cohort.Exclusions.Select(e => e.Patient)];

        // Stored training states are named by this hash, so its parts cannot change.
        if ((await RequireRosterAsync(cancellation))?.Roster.CountLeftOut() > 0)
            parts.Add("selected slides");
        return Convert.ToHexStringLower(SHA256.HashData(Encoding.UTF8.GetBytes(string.Join('\n', parts))));
    }

    public Stream OpenPrevious(string sha256) => File.OpenRead(files.Unread[sha256]);

    public async Task<(UpdateMade? Report, Stream? File)> TrainAsync(RoundOrder order, Action<JobProgress> progress,
        CancellationToken cancellation)
    {
        if (order.Attempt is { Exact: { } exact } attempt)
        {
            var (cohort, _) = await RequireApprovedAsync(cancellation);
            var guard = cohorts.CreateGuard(attempt.View!, study, site, cohort, cancellation);
            order = order with { Attempt = attempt with { Exact = await guard.DecideAsync(exact, attempt.Run!) } };
        }

        var result = await RunAsync(order, new RoundJob(await CreateJobAsync(cancellation), order), progress, cancellation);
        return (result.Update, JobFolder.OpenRegularFile(new JobFolder(folder.JobsOf(study.Study)).UpdateOf(order)));
    }

    public async Task<ImmutableArray<SiteScore>> ScoreAsync(ScoreOrder order, CancellationToken cancellation) =>
        (await RunAsync(order, await CreateJobAsync(cancellation), _ => { }, cancellation)).Scores ?? default;

    public async Task<Stream?> OpenOwnModelAsync(ScoreOrder order, CancellationToken cancellation)
    {
        await RunAsync(order, new OwnModelJob(await CreateJobAsync(cancellation)), _ => { }, cancellation);
        var own = new JobFolder(folder.JobsOf(study.Study)).LocalOf(study.Protocol, order.Run);
        return JobFolder.OpenRegularFile(Path.Combine(own, JobFolder.SentModel));
    }

    public async Task<RivalFigure[]?> TestRivalsAsync(ScoreOrder order, CancellationToken cancellation)
    {
        var job = new RivalsJob(await CreateJobAsync(cancellation), order);
        using var received = new ReceivedModels(new JobFolder(folder.JobsOf(study.Study)), order, files);

        // With other patients than those of the signed figure, the difference would describe a patient who has withdrawn.
        var (cohort, fingerprint) = await RequireApprovedAsync(cancellation);
        var scored = new UpdateOrigins(folder).Of(study.Study)[order.ModelSha256].FirstOrDefault();
        if (scored != new UpdateOrigin(order.ModelSha256, cohort.Name, fingerprint, cohort.Exclusions.Length))
            return [];

        var input = received.Decrypt(job.Secret!);
        var result = await RunAsync(order, job with { Inputs = job.Inputs.Add(input) }, _ => { }, cancellation, received.FullName);
        return RivalsJob.Answer.Read(result);
    }

    /// <summary>Records which patients an update or score is based on.</summary>
    public async Task AcceptAsync(IEnumerable<string> hashes, CancellationToken cancellation)
    {
        jobs.RecordSuccess(asked.Run);
        var (cohort, fingerprint) = await RequireApprovedAsync(cancellation);
        var origins = new UpdateOrigins(folder);
        if (!origins.HasDrawnPatients(asked.Run, fingerprint))
            origins.NoteDrawn(study.Study, await cohorts.DescribeApprovedAsync(study, site, cohort, fingerprint, cancellation));

        foreach (var what in hashes)
            origins.Note(study.Study, new UpdateOrigin(what, cohort.Name, fingerprint, cohort.Exclusions.Length));
    }

    public LamellaException Reject() =>
        jobs.RecordCrash(asked, study.Protocol, new WorkerCrashed("it returned an invalid result", null, ""));

    /// <summary>Runs a job with the order's files and the study's roster.</summary>
    /// <param name="received">The file of <see cref="ReceivedModels"/>; null for none.</param>
    private async Task<JobResult> RunAsync(SiteOrder order, RunJob job, Action<JobProgress> progress, CancellationToken cancellation,
        string? received = null)
    {
        var paths = received is null ? files.ByName() : files.ByName().Add(JobFolder.ReceivedModels, received);
        if (await RequireRosterAsync(cancellation) is { } roster)
        {
            job = job with { Inputs = job.Inputs.Add(new JobInput(Roster.InputName, roster.Sha256)) };
            paths = paths.Add(Roster.InputName, roster.File);
        }

        return await jobs.RunAsync(order, job, paths, progress, cancellation);
    }

    private async Task<StoredRoster?> RequireRosterAsync(CancellationToken cancellation)
    {
        var (cohort, fingerprint) = await RequireApprovedAsync(cancellation);
        return await cohorts.RequireRosterAsync(study, site, cohort, fingerprint, cancellation);
    }

    /// <summary>Gets what the jobs of all orders have.</summary>
    private async Task<ScoreJob> CreateJobAsync(CancellationToken cancellation)
    {
        var (cohort, fingerprint) = await RequireApprovedAsync(cancellation);
        var use = cohorts.UseOf(study, site);
        return new ScoreJob
        {
            Protocol = use.Protocol,
            Site = site,
            Run = asked.Run,
            Rescaling = (asked as ScoreOrder)?.Rescaling,
            Map = cohort.ToMap(),
            MapFile = cohort.MapFile,
            Data = await DescribeDataAsync(cancellation),
            Cohort = fingerprint,
            Secret = use.Secret,
            Trained = use.Trained,
            Inputs = RoundFiles.InputsOf(asked),
            CudaRuntime = CudaRuntime,
        };
    }

    private async Task<(SiteCohort Cohort, string Fingerprint)> RequireApprovedAsync(CancellationToken cancellation)
    {
        if (approved is { } known)
            return known;
        _ = folder.RequirePrivateJobs();
        approved = await cohorts.RequireApprovedAsync(study, site, cancellation);
        return approved.Value;
    }
}
