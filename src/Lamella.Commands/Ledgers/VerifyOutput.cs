namespace Lamella.Commands;

/// <summary>What <c>ledger verify --json</c> prints.</summary>
internal sealed record VerifyOutput(string File, bool Holds, long Entries, Head Head, string Scheme, bool ProvesIdentity,
    string? Coordinator, IReadOnlyList<VerifyOutput.Member> Sites, VerifyOutput.Problem? Flaw, VerifyOutput? Against,
    LedgerComparison? Comparison)
{
    internal sealed record Member(SiteId Site, bool Enrolled, long Statements, Head Seen, int KeyChanges);

    internal sealed record Problem(long? Entry, LedgerFlaw? Kind, string Code, string Text);
}
