namespace Lamella.Transport;

/// <summary>Receives the events of a site's connection, one call at a time on the connection's own thread.</summary>
internal interface ISiteConnectionEvents
{
    /// <summary>Gets the head of the site's copy of the ledger, to resume from.</summary>
    Task<Head> GetHeadAsync();

    /// <summary>Gets the connection is established.</summary>
    void OnConnected();

    /// <summary>Gets the connection is lost, with the reason; the site reconnects unless the coordinator rejected it.</summary>
    void OnDisconnected(LamellaException why);

    /// <summary>Learns that another machine connects with the site's key. The site should answer with a report.</summary>
    void OnDuplicate()
    {
    }

    /// <summary>Ledger entries have arrived.</summary>
    void Receive(IReadOnlyList<LedgerEntry> entries);

    /// <summary>Gets the answer to a statement has arrived.</summary>
    void Receive(long number, StatementReply reply);
}
