namespace Lamella.Federation;

/// <summary>Identifies a ledger by its coordinator's key; a site learns it when it joins, and accepts no other.</summary>
/// <param name="Scheme">Signature scheme.</param>
internal sealed record LedgerOwner(string Scheme, string PublicKey)
{
    public static LedgerOwner Of(ISignatureScheme scheme, ISigner signer) => new(scheme.Name, signer.PublicKey);
}
