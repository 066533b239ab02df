namespace Lamella.Federation;

/// <summary>
/// An entry of the hash chain. <see cref="LedgerHash"/> computes its hashes; README.md in this folder describes them for other verifiers.
/// </summary>
/// <param name="Index">Position in the chain, from 0.</param>
/// <param name="Previous">Hash of the previous entry, lower-case hex; 64 zeros for the first.</param>
/// <param name="Time">When the coordinator added it, milliseconds since 1970 UTC; never decreases.</param>
/// <param name="Signer">Who signed.</param>
/// <param name="Body">The event, canonical bytes (<see cref="EventEncoding"/>).</param>
/// <param name="Hash">Chain hash, lower-case hex.</param>
/// <param name="Signature">
/// The coordinator signs the chain hash. A site does not know the position of its statement: it signs the content hash, and the body names
/// the last head that it saw.
/// </param>
internal sealed record LedgerEntry(long Index, string Previous, long Time, Signer Signer, ImmutableArray<byte> Body, string Hash,
    ImmutableArray<byte> Signature)
{
    /// <summary>Gets the hash of signer and body, lower-case hex.</summary>
    public string ContentHash => LedgerHash.OfContent(Signer, Body.AsSpan());

    /// <summary>Gets the head of a ledger that ends with this entry.</summary>
    public Head ToHead() => new(Index, Hash);
}
