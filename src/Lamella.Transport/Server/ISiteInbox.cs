namespace Lamella.Transport;

/// <summary>Handles the streams of connected sites. Thread-safe.</summary>
internal interface ISiteInbox
{
    /// <summary>Adds a site's stream; it replaces an older one of the same site.</summary>
    void OnConnected(ISiteStream stream, Head head);

    /// <summary>Removes a stream that has ended.</summary>
    void OnDisconnected(ISiteStream stream);

    /// <summary>Reports that an identified site was rejected, and why.</summary>
    void OnRejected(SiteId site, LamellaException why);

    /// <summary>Accepts a site's status report.</summary>
    void Receive(SiteReport report);

    /// <summary>Accepts a statement; the files that it names have already arrived.</summary>
    Task<StatementReply> ReceiveAsync(SiteId site, ReadOnlyMemory<byte> body, ReadOnlyMemory<byte> signature);
}
