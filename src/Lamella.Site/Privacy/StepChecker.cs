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
    /// <exception cref="LamellaException">It does not (<see cref="ErrorCodes.SumInvalid"/>).</exception>
    public void Require(RoundOrder order, StudyProtocol protocol, Func<string, Stream> open)
    {
        // The training hospitals check the model of a tally's first round, and without their files no sum can be read.
        if (order.Attempt is { IsForTester: true, Run.Masks.Previous: null })
            return;

        // U2 repeat the step
        lock (gate)
        {
            if (valid != order.Attempt!.Context && FindWrong(order, protocol.Plan[order.Run.Strategy], open) is { } wrong)
                throw new LamellaException(ErrorCodes.SumInvalid,
                    $"The {wrong} of round {order.Round} does not follow from the hospitals' sums, so this site sends nothing for it.",
                    new NextStep("Tell the other hospitals, and revoke the approval", "site revoke",
                        "FOLDER STUDY --by NAME --reason WHY"));
            valid = order.Attempt.Context;
        }
    }

    private static string? FindWrong(RoundOrder order, TrainingMethod method, Func<string, Stream> open)
    {
        var run = order.Attempt!.Run!;
        var step = run.Masks!.Previous is { } previous ? MaskedStep.Compute(method.Layout!, previous, run.Masks.Dropped, open) : null;
        if (step?.Totals.Tally is { } tally)
            return tally.SelectMany(t => t.Cells).SequenceEqual(run.Masks.Previous!.Totals!.Tally!.Value.SelectMany(t => t.Cells)) ? null
                : "tally";
        if (method is not { RepeatsSteps: true, Layout.Fits: { } fits })
            return null;
        var files = step is { Files.IsEmpty: false } ? step.Files : fits.Encode(fits.Start(order.Run.Seed));
        return !files.Select(Hash).SequenceEqual(run.CurrentRound!.ServerState.Prepend(order.ModelSha256)) ? "model"
            : step?.Aggregates is { } totals && Hash(totals) != order.AggregatesSha256 ? "scaling"
            : step?.Totals.Dropped?.SequenceEqual(order.Attempt.Dropped) is false ? "choice of columns"
            : null;
    }

    private static string Hash(byte[] file) => Convert.ToHexStringLower(SHA256.HashData(file));
}
