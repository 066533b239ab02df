namespace Lamella.Coordinator;

/// <summary>
/// Sends entries to the sites. Messages may be lost, repeated or late: a site accepts entries by their index, and its reports show what is
/// missing.
/// </summary>
internal interface ISiteConnections
{
    /// <summary>Sends entries to a site if it is connected.</summary>
    void Send(SiteId site, IReadOnlyList<LedgerEntry> entries);
}
