namespace Lamella.Worker;

/// <summary>Sends the counts that find rare codes, and the sums for the table of patients.</summary>
internal sealed class CodeCountWork(LocalStatistics statistics) : IRoundWork
{
    public CreatedUpdate Run(SiteRound round) =>
        new(stream => statistics.Layout.Codes!.Format.Write(stream, statistics.Count(round.Order.Attempt)), CreatedUpdate.OfSums(0));
}
