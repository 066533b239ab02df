namespace Lamella.Coordinator;

/// <summary>Executes the jobs of a run. Only the sum of all files can be read, so a single file is checked by its length.</summary>
internal sealed class SumJobs(IBlobStore blobs, RunPlan plan)
{
    private readonly MaskedLayout layout = plan.Protocol.Plan[plan.Run.Strategy].Layout;
    private readonly AveragedFiles averaged = new(blobs, plan);
    private readonly ModelAggregator aggregator = new(plan.Strategy, plan.Manifest, blobs)
    {
        Stored = plan.Protocol.Plan[plan.Run.Strategy].Shape.Finished,
    };

    /// <summary>Creates the first model and server state.</summary>
    public ModelCreated Prepare(PrepareRun job)
    {
        if (layout.Fits is { } fits)
        {
            var files = fits.Encode(fits.Start(plan.Run.Seed));
            return Save(averaged.Begin(files[0], job.Regression), files[1..]);
        }

        StartModel.Require(plan.Protocol, blobs);
        var model = plan.Protocol.Start?.Model
            ?? Save(file => averaged.Begin(file, plan.Model.InitialWeights(plan.Run.Seed), job.Regression));
        return new ModelCreated(model, aggregator.InitialServerState());
    }

    /// <summary>Checks the hash of an update's file, and its length against the site's statement and the round's layout.</summary>
    public CoordinatorJobResult Validate(JudgeUpdate job, RunState run)
    {
        var round = run.CurrentRound!;
        try
        {
            var said = round.Sites[job.Site].Update!.Bytes;
            using var file = blobs.OpenSlices(job.Update);
            if (file.Length != said)
                return new UpdateInvalid(ErrorCodes.UpdateRefused, $"it is said to have {said} bytes, and has {file.Length}");
            file.Verify(CancellationToken.None);
            var due = layout.LengthOf(round.Kind);
            return file.Length == due ? new UpdateValid()
                : new UpdateInvalid(ErrorCodes.UpdateRefused, $"it has {file.Length} bytes, and a masked file of this round has {due}");
        }
        catch (LamellaException fault) when (fault.Code is ErrorCodes.BlobCorrupt)
        {
            return new UpdateInvalid(fault.Code, fault.Fault);
        }
    }

    /// <summary>Sums the files of a closed round, and computes what follows from the sum.</summary>
    public ModelCreated Aggregate(RunState run)
    {
        // U7 sum and step
        var round = run.CurrentRound!;
        if (round.Kind == RoundKind.Training && layout.Fits is null)
            return AggregateNetwork(round);
        var step = MaskedStep.Compute(layout, round, run.Masks!.Dropped, blobs.OpenRead);
        var next = step.Files.IsEmpty ? new ModelCreated(round.Base, round.ServerState)
            : Save(averaged.Continue(step.Files[0], round.Base), step.Files[1..]);
        return next with
        {
            Aggregates = step.Aggregates is null ? null : Save(step.Aggregates),
            Totals = step.Totals,
        };
    }

    private ModelCreated AggregateNetwork(RoundState round)
    {
        var files = new List<BlobSlices>();
        try
        {
            foreach (var contribution in round.Contributions)
                files.Add(blobs.OpenSlices(contribution.Update));
            files.ForEach(file => file.Verify(CancellationToken.None));
            var sum = new MaskedSum(files.ConvertAll<Action<Span<byte>, long>>(file => file.Read));
            var (model, state) = aggregator.Aggregate(round.Base, round.ServerState, sum, round.Contributions.Select(c => c.Samples));
            var losses = new double[MaskedLayout.LossValues];
            sum.Read(losses, layout.CountOf(round.Kind) - losses.Length);
            return new ModelCreated(model, state) { Totals = MaskedLayout.DecodeLosses(losses) };
        }
        finally
        {
            files.ForEach(file => file.Dispose());
        }
    }

    private ModelCreated Save(byte[] model, ImmutableArray<byte[]> state) => new(Save(model), [.. state.Select(Save)]);

    private string Save(byte[] content) => Save(file => file.Write(content));

    private string Save(Action<Stream> write)
    {
        using var writer = blobs.Create();
        write(writer);
        return writer.Commit();
    }
}
