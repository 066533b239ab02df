namespace Lamella.Federation;

/// <summary>The first entry: the federation, and how its ledger is signed.</summary>
/// <param name="Scheme">Signature scheme.</param>
internal sealed record LedgerOpened(string Federation, string Scheme, string PublicKey) : LedgerEvent;

/// <summary>A site has joined the federation, or has a new key.</summary>
internal sealed record SiteEnrolled(SiteId Site, string PublicKey) : LedgerEvent;

/// <summary>A site's identity was revoked; its earlier statements stay valid.</summary>
/// <param name="Reason">Why.</param>
internal sealed record SiteRemoved(SiteId Site, string Reason) : LedgerEvent;

/// <summary>The coordinator rejected a statement that arrived in a site's name.</summary>
/// <param name="Code">Stable code.</param>
internal sealed record StatementRefused(SiteId Site, string Code, string Reason) : LedgerEvent;

/// <summary>The coordinator can write again after a pause.</summary>
/// <param name="Code">Stable code of the fault.</param>
/// <param name="Since">Start of the pause, milliseconds since 1970 UTC.</param>
internal sealed record StorageRecovered(string Code, long Since) : LedgerEvent;
