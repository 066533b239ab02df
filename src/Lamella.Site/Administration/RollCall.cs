namespace Lamella.Site;

/// <summary>Lists a federation's members according to a site's copy of the ledger.</summary>
/// <param name="Site">The site whose copy was read.</param>
/// <param name="Words">The twelve words over all members' names and keys.</param>
/// <param name="LastConfirmation">The last confirmation at this site; null before the first.</param>
internal sealed record RollCall(
    string Federation, SiteId Site, ImmutableArray<RollCall.Member> Members, string Words, KeyConfirmation? LastConfirmation)
{
    /// <summary>A site that is not revoked, with its signing key.</summary>
    internal sealed record Member(SiteId Site, string PublicKey, KeyStatus Status);
}
