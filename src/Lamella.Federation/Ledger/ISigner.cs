namespace Lamella.Federation;

/// <summary>Signs with a private key.</summary>
internal interface ISigner
{
    /// <summary>Gets the public key, in the scheme's format.</summary>
    string PublicKey { get; }

    /// <summary>Signs a SHA-256 hash [32].</summary>
    byte[] Sign(ReadOnlySpan<byte> hash);
}

/// <summary>Makes and verifies signatures; a ledger's first entry names the scheme.</summary>
internal interface ISignatureScheme
{
    /// <summary>Gets the name in the ledger.</summary>
    string Name { get; }

    /// <summary>Gets whether signatures prove who signed; false for those of simulations, which anyone can make.</summary>
    bool ProvesIdentity { get; }

    /// <summary>
    /// Verifies that <paramref name="signature"/> of <paramref name="hash"/> [32] was made with the key of <paramref name="publicKey"/>.
    /// Thread-safe; false for malformed keys and signatures.
    /// </summary>
    bool Verify(string publicKey, ReadOnlySpan<byte> hash, ReadOnlySpan<byte> signature);
}
