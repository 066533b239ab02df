namespace Lamella.Coordinator;

/// <summary>Enters the ledger format of a site that does not report it.</summary>
internal sealed record FormatRequest(string Site, int Format);
