using System.Collections.Concurrent;

namespace Lamella.Coordinator;

/// <summary>
/// Finds sites that keep reporting the same head although the ledger is longer. A stopped site still sends heartbeats.
/// Thread-safe.
/// </summary>
internal sealed class StoppedSites(TimeProvider time)
{
    /// <summary>How long entries may take to reach a site; each of its reports makes the coordinator send them again.</summary>
    private static readonly TimeSpan Patience = TimeSpan.FromMinutes(2);

    private readonly ConcurrentDictionary<SiteId, (long Index, long First, long Last)> behind = [];

    /// <summary>Records a site's report.</summary>
    /// <param name="ledger">The head of the coordinator's ledger.</param>
    public void Record(SiteReport report, Head ledger)
    {
        var (index, now) = (report.Head.Index, time.GetTimestamp());
        if (index >= ledger.Index)
            Forget(report.Site);
        else
            behind.AddOrUpdate(report.Site, (index, now, now), (_, before) => (index, before.Index == index ? before.First : now, now));
    }

    /// <summary>Forgets a site's reports.</summary>
    public void Forget(SiteId site) => behind.TryRemove(site, out _);

    /// <summary>Lists the sites that have stopped, in site-id order, each with the last entry that it accepted.</summary>
    public IReadOnlyList<(SiteId Site, long Index)> List() =>
        [.. behind.Where(s => time.GetElapsedTime(s.Value.First, s.Value.Last) >= Patience).Select(s => (s.Key, s.Value.Index)).Order()];
}
