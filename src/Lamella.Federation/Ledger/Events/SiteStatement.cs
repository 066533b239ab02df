namespace Lamella.Federation;

/// <summary>
/// A statement that only a site can make, signed with its key. Statements are numbered without gaps, so that none can be dropped or
/// repeated unnoticed; each names the last head that the site saw, so that earlier history cannot be rewritten unnoticed.
/// </summary>
/// <param name="Number">Number of the statement at this site, from 1.</param>
/// <param name="Seen">The head of the site's copy of the ledger when it signed.</param>
internal abstract record SiteStatement(SiteId Site, long Number, Head Seen) : LedgerEvent;

/// <summary>Confirms the head that the site saw.</summary>
/// <inheritdoc cref="SiteStatement(SiteId, long, Head)"/>
internal sealed record HeadSeen(SiteId Site, long Number, Head Seen) : SiteStatement(Site, Number, Seen);
