namespace Lamella.Transport;

/// <summary>The coordinator's side of a site's stream.</summary>
internal interface ISiteStream
{
    SiteId Site { get; }

    /// <summary>Sends entries. On a slow connection they are dropped; the site's reports request them again.</summary>
    void Send(IReadOnlyList<LedgerEntry> entries);

    /// <summary>
    /// Sends a file of at most <see cref="SmallFiles.MaxFileBytes"/> that the site will need. It may be dropped; the site then
    /// downloads it.
    /// </summary>
    /// <returns>Whether it was queued.</returns>
    bool Offer(ImmutableArray<byte> file) => false;

    /// <summary>Closes the stream and tells the site why.</summary>
    void Close(LamellaException why);
}
