namespace Lamella.Federation;

/// <summary>The result of verifying a whole ledger.</summary>
/// <param name="Head">The last valid entry.</param>
/// <param name="Scheme">Name of the signature scheme; empty without a first entry.</param>
/// <param name="ProvesIdentity">Whether its signatures prove who signed.</param>
/// <param name="Sites">What each site had signed up to there.</param>
/// <param name="State">The state after the last valid entry.</param>
/// <param name="Flaw">The first invalid entry; null when all are valid.</param>
internal sealed record LedgerAuditResult(
    Head Head, string Scheme, bool ProvesIdentity, ImmutableSortedDictionary<SiteId, SiteLedgerState> Sites, FederationState State,
    LedgerFlawException? Flaw)
{
    /// <summary>Gets the number of valid entries.</summary>
    public long Entries => Head.Index + 1;
}
