namespace Lamella.Coordinator;

/// <summary>Executes jobs: reads and writes blobs, without the ledger. The same job creates the same blobs.</summary>
internal sealed class RoundJobExecutor(IBlobStore blobs)
{
    /// <summary>Executes a job; an error is a result too.</summary>
    public CoordinatorJobResult Execute(CoordinatorJob job, RunPlan plan, RunState run)
    {
        try
        {
            var aggregator = new ModelAggregator(plan.Strategy, AggregationRules.Create(plan.Protocol.Aggregation), plan.Manifest, blobs)
            {
                Precision = plan.Protocol.Training.UpdatePrecision,
            };
            var sum = plan.Protocol.Plan[plan.Run.Strategy].Layout is { } layout ? new MaskedSumJobs(blobs, plan, aggregator, layout)
                : new SumJobs(blobs, plan, aggregator);
            return job switch
            {
                PrepareRun => sum.Prepare(),
                JudgeUpdate check => Validate(check, run, sum),
                AggregateRound => sum.Aggregate(run),
                _ => throw new ArgumentException($"Unknown job: {job.GetType().Name}.", nameof(job)),
            };
        }
        catch (LamellaException fault)
        {
            return new JobFailed(fault.Code, fault.Fault);
        }
    }

    private CoordinatorJobResult Validate(JudgeUpdate job, RunState run, SumJobs sum)
    {
        try
        {
            var said = run.LateUpdatesToJudge.FirstOrDefault(u => u.Update == job.Update && u.Site == job.Site)?.Bytes
                ?? run.CurrentRound?.Sites.GetValueOrDefault(job.Site)?.Update?.Bytes;
            using var file = blobs.OpenSlices(job.Update);
            return file.Length == said ? sum.Validate(job, file)
                : new UpdateInvalid(ErrorCodes.UpdateRefused, $"it is said to have {said} bytes, and has {file.Length}");
        }
        catch (LamellaException fault) when (fault.Code is ErrorCodes.UpdateRefused or ErrorCodes.ManifestMismatch
            or ErrorCodes.SafetensorsCorrupt or ErrorCodes.BlobCorrupt)
        {
            return new UpdateInvalid(fault.Code, fault.Fault);
        }
    }
}
