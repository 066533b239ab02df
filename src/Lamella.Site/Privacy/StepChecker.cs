namespace Lamella.Site;

/// <summary>
/// Repeats the coordinator's last step of a masked regression from the signed files of all sites. A coordinator that could choose model,
/// scaling or columns could make a sum describe single patients.
/// </summary>
internal static class StepChecker
{
    /// <summary>Checks that an order follows from the round before; other models pass.</summary>
    /// <param name="open">Opens a file of that round by its hash.</param>
    /// <exception cref="LamellaException">It does not (<see cref="ErrorCodes.SumInvalid"/>).</exception>
    public static void Require(RoundOrder order, StudyProtocol protocol, Func<string, Stream> open)
    {
        // U2 repeat the step
        if (protocol.Plan[order.Run.Strategy] is not { RepeatsSteps: true, Layout: { Fits: { } fits } layout })
            return;
        var run = order.Attempt!.Run!;
        var step = run.Masks!.Previous is { } previous ? MaskedStep.Compute(layout, previous, run.Masks.Dropped, open) : null;
        var files = step is { Files.IsEmpty: false } ? step.Files : fits.Encode(fits.Start(order.Run.Seed));
        var wrong = !files.Select(Hash).SequenceEqual(run.CurrentRound!.ServerState.Prepend(order.ModelSha256)) ? "model"
            : step?.Aggregates is { } totals && Hash(totals) != order.AggregatesSha256 ? "scaling"
            : step?.Totals.Dropped?.SequenceEqual(order.Attempt.Dropped) is false ? "choice of columns" : null;
        if (wrong is not null)
            throw new LamellaException(ErrorCodes.SumInvalid,
                $"The {wrong} of round {order.Round} does not follow from the hospitals' sums, so this site sends nothing for it.",
                new NextStep("Tell the other hospitals, and revoke the approval", "site revoke", "FOLDER STUDY --by NAME --reason WHY"));
    }

    private static string Hash(byte[] file) => Convert.ToHexStringLower(SHA256.HashData(file));
}
