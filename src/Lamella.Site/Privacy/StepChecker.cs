namespace Lamella.Site;

/// <summary>
/// Repeats the coordinator's last step of a masked regression, or of a tally, from the signed files of all sites. A coordinator that
/// could choose model, scaling, columns or totals could make a sum describe single patients. Thread-safe.
/// </summary>
internal sealed class StepChecker
{
    private readonly Lock gate = new();

    /// <summary>
    /// The entry that published the last round found valid. The sites of a simulation share it, and so check a round once.
    /// </summary>
    private Head? valid;

    /// <summary>Checks that an order follows from the round before; other models pass.</summary>
    /// <param name="open">Opens a file of that round by its hash.</param>
    /// <returns>The round's files that the check has computed; none if the round was checked before.</returns>
    /// <exception cref="LamellaException">It does not (<see cref="ErrorCodes.SumInvalid"/>).</exception>
    public List<ComputedFile> Require(RoundOrder order, StudyProtocol protocol, Func<string, Stream> open)
    {
        // The training hospitals check the model of a tally's first round, and without their files no sum can be read.
        if (order.Attempt is { IsForTester: true, Run.Masks.Previous: null })
            return [];

        // U2 repeat the step
        lock (gate)
        {
            if (valid == order.Attempt.Context)
                return [];
            var files = Repeat(order, protocol.Plan[order.Run.Strategy], open);
            valid = order.Attempt.Context;
            return files;
        }
    }

    private static List<ComputedFile> Repeat(RoundOrder order, TrainingMethod method, Func<string, Stream> open)
    {
        var run = order.Attempt.Run!;
        var step = run.Masks!.Previous is { } previous ? MaskedStep.Compute(method.Layout, previous, run.Masks.Dropped, open) : null;
        if (step?.Totals.Tally is { } tally)
        {
            var published = run.Masks.Previous!.Totals!.Tally!.Value;
            if (!tally.SelectMany(t => t.Cells).SequenceEqual(published.SelectMany(t => t.Cells)))
                throw CreateFault(order, "tally");
            return [];
        }

        if (method is not { RepeatsSteps: true, Layout.Fits: { } fits })
            return [];
        var contents = step is { Files.IsEmpty: false } ? step.Files : fits.Encode(fits.Start(order.Run.Seed));
        var files = contents.Select(Hash).ToList();
        if (!files.Select(file => file.Sha256).SequenceEqual(run.CurrentRound!.ServerState.Prepend(order.ModelSha256)))
            throw CreateFault(order, "model");
        if (step?.Aggregates is { } totals)
        {
            files.Add(Hash(totals));
            if (files[^1].Sha256 != order.AggregatesSha256)
                throw CreateFault(order, "scaling");
        }

        if (step?.Totals.Dropped?.SequenceEqual(order.Attempt.Dropped) is false)
            throw CreateFault(order, "choice of columns");
        return files;
    }

    private static LamellaException CreateFault(RoundOrder order, string wrong) => new(ErrorCodes.SumInvalid,
        $"The {wrong} of round {order.Round} does not follow from the hospitals' sums, so this site sends nothing for it.",
        new NextStep("Tell the other hospitals, and revoke the approval", "site revoke", "FOLDER STUDY --by NAME --reason WHY"));

    private static ComputedFile Hash(byte[] file) => new(Convert.ToHexStringLower(SHA256.HashData(file)), file);

    internal sealed record ComputedFile(string Sha256, byte[] Content);
}
