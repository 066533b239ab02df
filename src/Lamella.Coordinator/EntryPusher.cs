namespace Lamella.Coordinator;

/// <summary>
/// Sends each site the entries of the ledger that it does not have yet. Entries about another site's work wait for the next entry that
/// concerns this site, or for its next report; otherwise the number of messages in a round would be the square of the number of sites.
/// </summary>
internal sealed class EntryPusher(CoordinatorLedger ledger, ISiteConnections connections)
{
    /// <summary>Maximum number of entries in one message to a site.</summary>
    private const int MaxPushedEntries = 256;

    /// <summary>Maximum number of entries that wait, so that a site has little to verify before its next round.</summary>
    private const int MaxWaitingEntries = 64;

    /// <summary>The next entry for each site that has connected.</summary>
    private readonly Dictionary<SiteId, long> next = [];

    /// <summary>The last entry that each site needs at once, apart from <see cref="dueForAll"/>.</summary>
    private readonly Dictionary<SiteId, long> due = [];
    private long dueForAll = -1;

    /// <summary>Records whom a stored entry concerns.</summary>
    public void Record(LedgerEvent e, long index)
    {
        SiteId? only = e switch { SiteStarted x => x.Site, UpdateSubmitted x => x.Site, UpdateAccepted x => x.Site, _ => null };
        if (only is { } site)
            due[site] = index;
        else
            dueForAll = index;
    }

    /// <summary>Starts after the last entry of a site that has connected.</summary>
    public void Start(SiteId site, Head head) => next[site] = Math.Clamp(head.Index, -1, ledger.State.Head.Index) + 1;

    /// <summary>Repeats entries that a site has not received.</summary>
    public void Repeat(SiteId site, Head head) =>
        (next[site], due[site]) = (Math.Min(next.GetValueOrDefault(site, long.MaxValue), head.Index + 1), ledger.State.Head.Index);

    /// <summary>Sends the next entries to every site.</summary>
    public void Push()
    {
        foreach (var site in ledger.State.Sites.Values.Where(s => !s.IsRemoved).Select(s => s.Site))
        {
            var from = next.GetValueOrDefault(site, long.MaxValue);
            var isDue = from <= Math.Max(dueForAll, due.GetValueOrDefault(site, -1)) || from <= ledger.State.Head.Index - MaxWaitingEntries;
            if (from > ledger.State.Head.Index || !isDue)
                continue;
            // A7 push to every site
            var entries = ledger.Read(from, MaxPushedEntries);
            next[site] = from + entries.Count;

            // The last entry after a gap shows the site that entries are missing; it requests them after it has accepted these.
            if (next[site] <= ledger.State.Head.Index)
                entries = [.. entries, .. ledger.Read(ledger.State.Head.Index, 1)];
            connections.Send(site, entries);
        }
    }
}
