namespace Lamella.Commands;

/// <summary>What <c>ledger verify --json</c> prints.</summary>
/// <param name="RetiredStudies">The hashes of the studies whose rules were not checked.</param>
internal sealed record VerifyOutput(string File, bool Holds, long Entries, Head Head, string Scheme, bool ProvesIdentity,
    string? Coordinator, IReadOnlyList<VerifyOutput.Member> Sites, VerifyOutput.Problem? Flaw, VerifyOutput? Against,
    LedgerComparison? Comparison, IReadOnlyList<string> RetiredStudies)
{
    internal sealed record Member(SiteId Site, bool Enrolled, long Statements, Head Seen, int KeyChanges);

    internal sealed record Problem(long? Entry, LedgerFlaw? Kind, string Code, string Text);
}
