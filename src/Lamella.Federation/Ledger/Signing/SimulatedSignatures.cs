namespace Lamella.Federation;

/// <summary>
/// Signatures for simulations: cheap and reproducible, but no proof, because the secret is the name. The ledger's first entry names the
/// scheme, and every verifier warns about it.
/// </summary>
internal static class SimulatedSignatures
{
    /// <summary>Name of the scheme in a ledger.</summary>
    public const string SchemeName = "simulated";

    /// <summary>Start of every key. Anybody can sign for such a key, so a real one must never pass for it.</summary>
    private const string KeyPrefix = "simulated:";

    public static ISignatureScheme Scheme { get; } = new NamedScheme();

    /// <summary>Creates a signer whose key is a name.</summary>
    public static ISigner SignerOf(string name) => new NamedSigner(name);

    private static byte[] Sign(string publicKey, ReadOnlySpan<byte> hash) => HMACSHA256.HashData(Encoding.UTF8.GetBytes(publicKey), hash);

    private sealed class NamedSigner(string name) : ISigner
    {
        public string PublicKey => KeyPrefix + name;

        public byte[] Sign(ReadOnlySpan<byte> hash) => SimulatedSignatures.Sign(PublicKey, hash);
    }

    private sealed class NamedScheme : ISignatureScheme
    {
        public string Name => SchemeName;

        public bool ProvesIdentity => false;

        public bool Verify(string publicKey, ReadOnlySpan<byte> hash, ReadOnlySpan<byte> signature) =>
            publicKey.StartsWith(KeyPrefix, StringComparison.Ordinal) && signature.SequenceEqual(Sign(publicKey, hash));
    }
}
