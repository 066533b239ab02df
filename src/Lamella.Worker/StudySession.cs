namespace Lamella.Worker;

/// <summary>
/// Keeps a study's bags and recent runs between jobs. Runs take turns, and reading the tables again for each turn would be slow.
/// </summary>
internal sealed class StudySession(JobFolder folder, RunJob spec) : IDisposable
{
    /// <summary>Maximum number of runs to keep for each model; each has a copy of the model and of the site's tables.</summary>
    private const int MaxRuns = 8;

    private readonly StudyProtocol protocol = spec.ReadProtocol();
    private readonly BagCache bags = new(LearningOptions.Default.CacheMegabytes);
    private readonly List<RunSession> runs = [];
    private readonly SiteSource source = new SiteSource(spec.Map, spec.MapFile, "/", spec.Secret)
    {
        Trained = spec.Trained,
        Roster = ReadRoster(folder, spec),
    }.Shared();

    /// <summary>Returns true if the session can run a job.</summary>
    public bool CanRun(JobFolder other, RunJob asked) =>
        other.FullName == folder.FullName
            && (asked.Run.ProtocolSha256, asked.Site, asked.Data) == (spec.Run.ProtocolSha256, spec.Site, spec.Data);

    /// <exception cref="LamellaException">The job failed.</exception>
    public JobResult Run(string job, RunJob asked, Action<JobProgress> progress, CancellationToken cancellation)
    {
        var run = RunOf(asked.Run);
        void Step(StepProgress step) => progress(new JobProgress(step.Done, step.Steps, step.Loss));
        return asked switch
        {
            RoundJob round => new JobResult(job) { Update = run.Round(round, Step, cancellation) },
            ScoreJob score => new JobResult(job) { Scores = run.Score(score, Step, cancellation) },
            RivalsJob rivals => RivalsJob.Answer.Write(job, [.. run.TestRivals(rivals, cancellation)]),
            OwnModelJob own => WriteOwnModel(own),
        };

        JobResult WriteOwnModel(OwnModelJob own)
        {
            run.WriteOwnModel(own, Step, cancellation);
            return new JobResult(job) { Scores = [] };
        }
    }

    public void Dispose()
    {
        foreach (var run in runs)
            run.Dispose();
        bags.Dispose();
    }

    /// <returns>Null for a job without one.</returns>
    /// <exception cref="LamellaException">The roster knows of a withdrawal that came after the job was made.</exception>
    private static Roster? ReadRoster(JobFolder folder, RunJob job)
    {
        if (job.Inputs.All(input => input.Name != Roster.InputName))
            return null;
        var roster = Roster.Read(folder.GetInputFile(Roster.InputName))!;
        var withdrawn = job.Map.Without.Select(roster.NameOf).ToHashSet();
        if (roster.Patients.Any(patient => patient.Stamp is null && !withdrawn.Contains(patient.Name)))
            throw new LamellaException(ErrorCodes.CohortChanged, "A patient withdrew consent during the job.", "The site repeats it.");
        return roster;
    }

    private RunSession RunOf(RunId asked)
    {
        var run = runs.Find(r => r.Run == asked);
        if (run is not null)
            runs.Remove(run);
        else if (runs.Count == MaxRuns * (protocol.Models?.Length ?? 1))
        {
            runs[0].Dispose();
            runs.RemoveAt(0);
        }

        run ??= new RunSession(folder, spec with { Run = asked }, protocol, source, bags);
        runs.Add(run);
        return run;
    }
}
