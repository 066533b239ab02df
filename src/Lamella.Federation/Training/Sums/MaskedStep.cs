namespace Lamella.Federation;

/// <summary>
/// What follows from the masked files of a closed round, other than the training round of a network. The coordinator computes it, and in a
/// regression every site computes it again.
/// </summary>
/// <param name="Files">The next model and server state; empty if the round does not change them.</param>
/// <param name="Aggregates">The totals for scaling; null unless it is a preparation round.</param>
internal sealed record MaskedStep(ImmutableArray<byte[]> Files, byte[]? Aggregates, MaskedTotals Totals)
{
    /// <param name="dropped">The columns that the attempt has dropped.</param>
    /// <param name="open">Opens a file by its hash, seekable.</param>
    /// <exception cref="LamellaException">The sum is invalid, or the next model is not finite.</exception>
    public static MaskedStep Compute(MaskedLayout layout, RoundState round, ImmutableArray<string> dropped, Func<string, Stream> open)
    {
        var sums = Add(round, layout.CountOf(round.Kind), open);
        if (round.Kind == RoundKind.Tally)
            return new MaskedStep([], null, new MaskedTotals { Tally = layout.Tally!.Read(layout.TallyRoundOf(round.Round), sums) });
        if (round.Kind == RoundKind.Counting)
            return new MaskedStep([], null, layout.Codes!.Read(sums));

        if (round.Kind == RoundKind.Preparation)
        {
            using var totals = new MemoryStream();
            layout.DecodeColumns(sums).Write(totals);
            return new MaskedStep([], totals.ToArray(), new MaskedTotals());
        }

        using Stream fits = open(round.ServerState[0]), memory = open(round.ServerState[1]);
        var state = layout.Fits!.Read(fits, memory);
        layout.Fits.Step(state, sums, round.Round, round.Contributions.Sum(c => c.Samples), dropped);
        return new MaskedStep(layout.Fits.Encode(state), null, MaskedLayout.DecodeLosses(sums.AsSpan(^MaskedLayout.LossValues..)) with
        {
            IsConverged = state.Stopped.Contains(0) ? null : true,
        });
    }

    private static double[] Add(RoundState round, long count, Func<string, Stream> open)
    {
        var files = new List<Stream>();
        try
        {
            foreach (var contribution in round.Contributions)
                files.Add(open(contribution.Update));
            var sums = new double[count];
            new MaskedSum(files.ConvertAll<Action<Span<byte>, long>>(file => (bytes, offset) =>
            {
                file.Position = offset;
                file.ReadExactly(bytes);
            })).Read(sums, 0);
            return sums;
        }
        finally
        {
            files.ForEach(file => file.Dispose());
        }
    }
}
