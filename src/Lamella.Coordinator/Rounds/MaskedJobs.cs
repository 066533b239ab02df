namespace Lamella.Coordinator;

/// <summary>Executes the jobs of masked runs. Only the sum of all files can be read, so a single file is checked by its length.</summary>
internal sealed class MaskedJobs(IBlobStore blobs, RunPlan plan, MaskedLayout layout)
{
    /// <summary>Creates the first files of a run's fits; null for a network.</summary>
    public ModelCreated? Prepare() => layout.Fits is { } fits ? Save(fits.Encode(fits.Start(plan.Run.Seed))) : null;

    public CoordinatorJobResult Judge(JudgeUpdate job)
    {
        using var file = blobs.OpenSlices(job.Update);
        var due = layout.LengthOf(RunLength.KindOf(plan.Protocol, job.Round));
        file.Verify(CancellationToken.None);
        return file.Length == due ? new UpdateValid(0)
            : new UpdateInvalid(ErrorCodes.UpdateRefused, $"it has {file.Length} bytes, and a masked file of this round has {due}");
    }

    public ModelCreated Aggregate(RunState run, ModelAggregator aggregator)
    {
        var round = run.CurrentRound!;
        if (round.Kind == RoundKind.Training && layout.Fits is null)
            return AggregateNetwork(round, aggregator);
        var step = MaskedStep.Compute(layout, round, run.Masks!.Dropped, blobs.OpenRead);
        return (step.Files.IsEmpty ? new ModelCreated(round.Base, round.ServerState) : Save(step.Files)) with
        {
            Aggregates = step.Aggregates is null ? null : Save(step.Aggregates),
            Totals = step.Totals,
        };
    }

    private ModelCreated AggregateNetwork(RoundState round, ModelAggregator aggregator)
    {
        var files = new List<BlobSlices>();
        try
        {
            foreach (var contribution in round.Contributions)
                files.Add(blobs.OpenSlices(contribution.Update));
            files.ForEach(file => file.Verify(CancellationToken.None));
            var sum = new MaskedSum(files.ConvertAll<Action<Span<byte>, long>>(file => file.Read));
            var (model, state) = aggregator.Aggregate(round.Base, round.ServerState, [], _ => new MaskedMean(sum, plan, layout, round));
            var losses = new double[MaskedLayout.LossValues];
            sum.Read(losses, layout.CountOf(round.Kind) - losses.Length);
            return new ModelCreated(model, state) { Totals = MaskedLayout.DecodeLosses(losses) };
        }
        finally
        {
            files.ForEach(file => file.Dispose());
        }
    }

    private ModelCreated Save(ImmutableArray<byte[]> files) => new(Save(files[0]), [.. files.Skip(1).Select(Save)]);

    private string Save(byte[] content)
    {
        using var writer = blobs.Create();
        writer.Write(content);
        return writer.Commit();
    }
}
