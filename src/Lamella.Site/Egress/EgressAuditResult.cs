namespace Lamella.Site;

/// <summary>Contains the result of comparing an egress log with the ledger.</summary>
/// <param name="Lines">Number of lines of the log, all with a valid chain.</param>
/// <param name="Kinds">Messages and bytes by kind, including blocked ones.</param>
/// <param name="UpdateBytes">Bytes of the site's updates according to the ledger.</param>
/// <param name="Mismatches">The differences; empty when log and ledger agree.</param>
/// <param name="Notes">Messages that left and are not in the ledger for a known reason.</param>
internal sealed record EgressAuditResult(
    long Lines, IReadOnlyList<EgressTotal> Kinds, long Statements, long UpdateBytes, IReadOnlyList<string> Mismatches,
    IReadOnlyList<string> Notes);

/// <summary>Contains the number and size of messages of one kind.</summary>
/// <param name="Bytes">Bytes without the framing of HTTP/2 and TLS.</param>
internal sealed record EgressTotal(string Kind, long Count, long Bytes);
