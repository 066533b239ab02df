namespace Lamella.Coordinator;

/// <summary>Tracks running jobs, so that none is started twice.</summary>
internal sealed class JobTracker(IJobRunner starter)
{
    private readonly HashSet<CoordinatorJob> running = [];
    private readonly List<(CoordinatorJob Job, RunPlan Plan, RunState Run)> due = [];
    private readonly Dictionary<RunId, RunPlan> plans = [];

    public bool IsEmpty => running.Count == 0;

    public RunPlan PlanOf(StudyProtocol protocol, RunId run) =>
        plans.TryGetValue(run, out var plan) ? plan : plans[run] = RunPlan.Of(protocol, run);

    /// <summary>Queues a job for the next <see cref="StartQueued"/>, unless it is running.</summary>
    public void Enqueue(CoordinatorJob job, RunPlan plan, RunState run)
    {
        if (running.Add(job))
            due.Add((job, plan, run));
    }

    /// <summary>Runs the queued jobs that are short. One that fails stays queued, and reports its failure like any other.</summary>
    internal List<(CoordinatorJob Job, CoordinatorJobResult Result)> RunShortJobs()
    {
        var done = new List<(CoordinatorJob, CoordinatorJobResult)>();
        foreach (var queued in due.ToList())
        {
            if (starter.RunIfShort(queued.Job, queued.Plan, queued.Run) is not { } result || result is JobFailed)
                continue;
            due.RemoveAll(other => other.Job == queued.Job);
            running.Remove(queued.Job);
            done.Add((queued.Job, result));
        }

        return done;
    }

    /// <summary>Starts the queued jobs; call it when the events that they depend on are stored.</summary>
    public void StartQueued()
    {
        foreach (var (job, plan, run) in due)
            starter.Start(job, plan, run);
        due.Clear();
    }

    /// <summary>Discards the queued jobs, because the events that they depend on were not stored.</summary>
    public void DiscardQueued()
    {
        foreach (var (job, _, _) in due)
            running.Remove(job);
        due.Clear();
    }

    /// <summary>Removes a finished job; returns false if it was not running.</summary>
    public bool Complete(CoordinatorJob job) => running.Remove(job);
}
