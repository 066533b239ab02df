namespace Lamella.Federation;

/// <summary>
/// A site's secrets with all other sites of an attempt. Of each pair, the lower id adds the mask and the other subtracts it.
/// </summary>
/// <remarks>
/// A mask's key is HKDF-SHA256 of the pair's ECDH secret on P-256. The salt is the hash of the round's model-published entry. The
/// info is "lamella-mask-1" and both public keys, that of the lower id first.
/// </remarks>
internal sealed class PairMasks
{
    private const int KeyBytes = 32;

    private readonly Pair[] pairs;

    internal PairMasks(Pair[] pairs) => this.pairs = pairs;

    /// <summary>Opens a masked file. Two different files of one context give their difference away.</summary>
    /// <param name="context">Hash of the ledger entry that published the round.</param>
    /// <param name="count">The number of values that will be written.</param>
    public MaskedWriter Open(Stream target, string context, long count) => new(target, count, Array.ConvertAll(pairs, pair =>
    {
        using var cipher = Aes.Create();
        (cipher.Mode, cipher.Padding) = (CipherMode.ECB, PaddingMode.None);
        cipher.Key = HKDF.DeriveKey(HashAlgorithmName.SHA256, pair.Secret, KeyBytes, Convert.FromHexString(context), pair.Info);
        return (cipher.CreateEncryptor(), pair.Adds);
    }));

    internal sealed record Pair(byte[] Secret, byte[] Info, bool Adds);
}
