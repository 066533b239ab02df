namespace Lamella.Coordinator;

/// <summary>Executes jobs: reads and writes blobs, without the ledger. The same job creates the same blobs.</summary>
internal sealed class RoundJobExecutor(IBlobStore blobs)
{
    /// <summary>Executes a job; an error is a result too.</summary>
    public CoordinatorJobResult Execute(CoordinatorJob job, RunPlan plan, RunState run)
    {
        try
        {
            var sum = new SumJobs(blobs, plan);
            return job switch
            {
                PrepareRun start => sum.Prepare(start),
                JudgeUpdate check => sum.Validate(check, run),
                AggregateRound => sum.Aggregate(run),
            };
        }
        catch (LamellaException fault)
        {
            return new JobFailed(fault.Code, fault.Fault);
        }
    }
}
