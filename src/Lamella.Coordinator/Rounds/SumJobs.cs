namespace Lamella.Coordinator;

/// <summary>Executes the jobs of a run whose updates can be read one by one.</summary>
internal class SumJobs(IBlobStore blobs, RunPlan plan, ModelAggregator aggregator)
{
    protected IBlobStore Blobs => blobs;

    protected RunPlan Plan => plan;

    protected ModelAggregator Aggregator => aggregator;

    /// <summary>Creates the first model and server state.</summary>
    public virtual ModelCreated Prepare()
    {
        if (plan.Protocol.Start is not null)
            StartModel.Require(plan.Protocol, blobs);
        var model = plan.Protocol.Start?.Model ?? Save(file =>
            Safetensors.Write(file, plan.Manifest, plan.Model.InitialWeights(plan.Run.Seed).AsMemory(0, plan.Manifest.TotalCount)));
        return new ModelCreated(model, aggregator.InitialServerState());
    }

    public virtual CoordinatorJobResult Validate(JudgeUpdate job, BlobSlices file)
    {
        var what = $"The update of {job.Site} for round {job.Round}";
        var validator =
            new UpdateValidator(plan.Manifest, UpdateLayout.Parts(plan.Strategy)) { Precision = plan.Protocol.Training.UpdatePrecision };
        if (job.Round <= 0)
            ReadSums(job.Update, what);
        return new UpdateValid(job.Round > 0 ? validator.Measure(blobs, job.Update, what) : 0);
    }

    public virtual ModelCreated Aggregate(RunState run)
    {
        var round = run.CurrentRound!;
        if (round.Kind == RoundKind.Preparation)
        {
            var total = ColumnSums.Add([.. round.Contributions.Select(c => ReadSums(c.Update, $"The sums of {c.Site}"))],
                CovariateLayout.Summed(plan.Protocol).Length);
            return new ModelCreated(round.Base, round.ServerState, Save(total.Write));
        }

        var (model, state) = round.Contributions.IsEmpty ? (round.Base, round.ServerState)
            : aggregator.Aggregate(round.Base, round.ServerState, round.Contributions, round.Population);
        return new ModelCreated(model, state);
    }

    protected string Save(Action<Stream> write)
    {
        using var writer = blobs.Create();
        write(writer);
        return writer.Commit();
    }

    private ColumnSums ReadSums(string blob, string what)
    {
        using var file = blobs.OpenRead(blob);
        return ColumnSums.Read(file, plan.Protocol, what);
    }
}
