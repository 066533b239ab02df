namespace Lamella.Coordinator;

/// <summary>Executes jobs: reads and writes blobs, without the ledger. The same job creates the same blobs.</summary>
public sealed class RoundJobExecutor(IBlobStore blobs)
{
    /// <summary>Executes a job; an error is a result too.</summary>
    public CoordinatorJobResult Execute(CoordinatorJob job, RunPlan plan, RunState run)
    {
        try
        {
            var masked = MaskedLayout.Of(plan.Protocol, plan.Run.Strategy) is { } layout ? new MaskedJobs(blobs, plan, layout) : null;
            return job switch
            {
                PrepareRun prepare => masked?.Prepare() ?? Prepare(prepare, plan),
                JudgeUpdate judge => Judge(judge, plan, run, masked),
                AggregateRound when masked is not null => masked.Aggregate(run, AggregatorOf(plan)),
                AggregateRound => run.CurrentRound!.Kind == RoundKind.Preparation ? Total(plan, run) : Aggregate(plan, run),
                _ => throw new ArgumentException($"Unknown job: {job.GetType().Name}.", nameof(job)),
            };
        }
        catch (LamellaException fault)
        {
            return new JobFailed(fault.Code, fault.Fault);
        }
    }

    private ModelCreated Prepare(PrepareRun job, RunPlan plan)
    {
        if (plan.Protocol.Start is { } start)
        {
            StartModel.Require(plan.Protocol, blobs);
            return new ModelCreated(start.Model, AggregatorOf(plan).InitialServerState());
        }

        using var writer = blobs.Create();
        Safetensors.Write(writer, plan.Manifest, plan.Model.InitialWeights(job.Run.Seed).AsMemory(0, plan.Manifest.TotalCount));
        return new ModelCreated(writer.Commit(), AggregatorOf(plan).InitialServerState());
    }

    private CoordinatorJobResult Judge(JudgeUpdate job, RunPlan plan, RunState run, MaskedJobs? masked)
    {
        var what = $"The update of {job.Site} for round {job.Round}";
        try
        {
            var said = run.LateUpdatesToJudge.FirstOrDefault(u => u.Update == job.Update && u.Site == job.Site)?.Bytes
                ?? run.CurrentRound?.Sites.GetValueOrDefault(job.Site)?.Update?.Bytes;
            using (var file = blobs.OpenSlices(job.Update))
            {
                if (file.Length != said)
                    return new UpdateInvalid(ErrorCodes.UpdateRefused, $"it is said to have {said} bytes, and has {file.Length}");
            }

            if (masked is not null)
                return masked.Judge(job);
            if (job.Round > 0)
                return new UpdateValid(ValidatorOf(plan).Measure(blobs, job.Update, what));
            ReadSums(plan, job.Update, what);
            return new UpdateValid(0);
        }
        catch (LamellaException fault) when (fault.Code is ErrorCodes.UpdateRefused or ErrorCodes.ManifestMismatch
            or ErrorCodes.SafetensorsCorrupt or ErrorCodes.BlobCorrupt)
        {
            return new UpdateInvalid(fault.Code, fault.Fault);
        }
    }

    private ModelCreated Aggregate(RunPlan plan, RunState run)
    {
        var round = run.CurrentRound!;
        if (round.Contributions.IsEmpty)
            return new ModelCreated(round.Base, round.ServerState);
        var (model, state) = AggregatorOf(plan).Aggregate(round.Base, round.ServerState, round.Contributions, round.Population);
        return new ModelCreated(model, state);
    }

    private ModelCreated Total(RunPlan plan, RunState run)
    {
        var round = run.CurrentRound!;
        var total = ColumnSums.Add([.. round.Contributions.Select(c => ReadSums(plan, c.Update, $"The sums of {c.Site}"))],
            CovariateLayout.Summed(plan.Protocol).Length);
        using var writer = blobs.Create();
        total.Write(writer);
        return new ModelCreated(round.Base, round.ServerState, writer.Commit());
    }

    private ColumnSums ReadSums(RunPlan plan, string blob, string what)
    {
        using var file = blobs.OpenRead(blob);
        return ColumnSums.Read(file, plan.Protocol, what);
    }

    private static UpdateValidator ValidatorOf(RunPlan plan) =>
        new(plan.Manifest, UpdateLayout.Parts(plan.Strategy)) { Precision = plan.Protocol.Training.UpdatePrecision };

    private ModelAggregator AggregatorOf(RunPlan plan) =>
        new(plan.Strategy, AggregationRules.Create(plan.Protocol.Aggregation), plan.Manifest, blobs)
        {
            Precision = plan.Protocol.Training.UpdatePrecision,
        };
}
