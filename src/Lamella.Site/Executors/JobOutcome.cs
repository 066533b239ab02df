namespace Lamella.Site;

/// <summary>Represents how a job ended.</summary>
internal closed record JobOutcome
{
    private protected JobOutcome()
    {
    }
}

/// <summary>The job completed; its result is not checked yet.</summary>
internal sealed record JobCompleted(JobResult Result) : JobOutcome;

/// <summary>The job failed for a reason that a person at the site can fix.</summary>
internal sealed record JobRejected(JobRefusal Reason) : JobOutcome;

/// <summary>The worker crashed, or the site stopped it because it broke a rule. Committed work stays.</summary>
/// <param name="Cause">Why the worker ended.</param>
/// <param name="Last">The last progress; null before the first step.</param>
/// <param name="ErrorTail">The end of its standard error; stays at the site.</param>
internal sealed record WorkerCrashed(string Cause, JobProgress? Last, string ErrorTail) : JobOutcome
{
    /// <summary>Gets whether the cluster is the reason, and not the work: it took no job, or a node failed.</summary>
    public bool IsByCluster { get; init; }

    /// <summary>Gets the limit of the machine that is the reason; null for other reasons.</summary>
    internal MachineLimit? ReachedLimit { get; init; }
}
