namespace Lamella.Worker;

/// <summary>Sends the sums that scale the inputs.</summary>
internal sealed class ColumnSumsWork : IRoundWork
{
    public long CountPatients(SiteRound round) => Require(round).Count.DefaultIfEmpty(0).Max();

    public CreatedUpdate Run(SiteRound round) => new(Require(round).Write, CreatedUpdate.OfSums(CountPatients(round)));

    private static ColumnSums Require(SiteRound round)
    {
        var sums = round.Plan.Sums ?? throw new LamellaException(ErrorCodes.NotApproved,
            $"Round {round.Order.Round} requests sums, but the study's protocol has no preparation round.",
            "Report this to the coordinator.");
        if (sums.Count.Any(patients => patients > 0 && patients < round.Plan.MinimumCell))
            throw new LamellaException(ErrorCodes.NotApproved,
                $"A sum would include fewer than {round.Plan.MinimumCell} patients.", "This site has too few patients for the study.");
        return sums;
    }
}
