namespace Lamella.Coordinator;

/// <summary>Executes the jobs of masked runs. Only the sum of all files can be read, so a single file is checked by its length.</summary>
internal sealed class MaskedSumJobs(IBlobStore blobs, RunPlan plan, ModelAggregator aggregator, MaskedLayout layout)
    : SumJobs(blobs, plan, aggregator)
{
    public override ModelCreated Prepare() => layout.Fits is { } fits ? Save(fits.Encode(fits.Start(Plan.Run.Seed))) : base.Prepare();

    public override CoordinatorJobResult Validate(JudgeUpdate job, BlobSlices file)
    {
        var due = layout.LengthOf(RunLength.KindOf(Plan.Protocol, job.Round));
        file.Verify(CancellationToken.None);
        return file.Length == due ? new UpdateValid(0)
            : new UpdateInvalid(ErrorCodes.UpdateRefused, $"it has {file.Length} bytes, and a masked file of this round has {due}");
    }

    public override ModelCreated Aggregate(RunState run)
    {
        // U7 sum and step
        var round = run.CurrentRound!;
        if (round.Kind == RoundKind.Training && layout.Fits is null)
            return AggregateNetwork(round);
        var step = MaskedStep.Compute(layout, round, run.Masks!.Dropped, Blobs.OpenRead);
        return (step.Files.IsEmpty ? new ModelCreated(round.Base, round.ServerState) : Save(step.Files)) with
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
                files.Add(Blobs.OpenSlices(contribution.Update));
            files.ForEach(file => file.Verify(CancellationToken.None));
            var sum = new MaskedSum(files.ConvertAll<Action<Span<byte>, long>>(file => file.Read));
            var (model, state) = Aggregator.Aggregate(round.Base, round.ServerState, [], _ => new MaskedMean(sum, Plan, layout, round));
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

    private string Save(byte[] content) => Save(file => file.Write(content));
}
