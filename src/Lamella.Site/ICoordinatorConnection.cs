namespace Lamella.Site;

/// <summary>Sends messages to the coordinator. A message may be lost; it is sent again until it is in the ledger.</summary>
internal interface ICoordinatorConnection
{
    /// <summary>Sends a heartbeat.</summary>
    void Send(SiteReport report);

    /// <summary>Sends a statement, after the update that it names.</summary>
    void Send(SignedStatement statement);

    /// <summary>Reports that a statement will not be sent; some bytes of its update may already have left.</summary>
    void OnWithdrawn(SignedStatement statement)
    {
    }
}
