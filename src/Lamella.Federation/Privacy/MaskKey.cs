namespace Lamella.Federation;

/// <summary>A site's P-256 key for one attempt, by which it agrees on a secret with each other site.</summary>
/// <param name="secret">The private number.</param>
public sealed class MaskKey(byte[] secret) : IDisposable
{
    private readonly ECDiffieHellman key = ECDiffieHellman.Create(new ECParameters { Curve = ECCurve.NamedCurves.nistP256, D = secret });

    /// <summary>Gets the public key: SubjectPublicKeyInfo in base64.</summary>
    public string PublicKey => Convert.ToBase64String(key.ExportSubjectPublicKeyInfo());

    /// <summary>Gets a secret from 32 random bytes: below the order of the curve, and not 0.</summary>
    public static byte[] ToSecret(ReadOnlySpan<byte> random) => [(byte)(1 + (random[0] % 254)), .. random[1..DrawSource.SecretBytes]];

    /// <summary>Gets whether a text is a public key on P-256.</summary>
    public static bool IsPublicKey(string text)
    {
        try
        {
            using var read = Import(text);
            return read.ExportParameters(includePrivateParameters: false).Curve.Oid?.Value == ECCurve.NamedCurves.nistP256.Oid.Value;
        }
        catch (Exception e) when (e is FormatException or CryptographicException or PlatformNotSupportedException)
        {
            return false;
        }
    }

    /// <summary>Agrees on a secret with each other site of an attempt.</summary>
    /// <param name="keys">The public keys of all its sites.</param>
    public PairMasks Agree(SiteId own, IReadOnlyDictionary<SiteId, string> keys) => new([.. keys.Where(k => k.Key != own).Select(partner =>
    {
        using var other = Import(partner.Value);
        using var theirs = other.PublicKey;
        var adds = own.CompareTo(partner.Key) < 0;
        var (lower, higher) = adds ? (keys[own], partner.Value) : (partner.Value, keys[own]);
        return new PairMasks.Pair(key.DeriveRawSecretAgreement(theirs),
            [.. "lamella-mask-1"u8, .. Convert.FromBase64String(lower), .. Convert.FromBase64String(higher)], adds);
    })]);

    public void Dispose() => key.Dispose();

    private static ECDiffieHellman Import(string publicKey)
    {
        var bytes = Convert.FromBase64String(publicKey);
        var imported = ECDiffieHellman.Create();
        imported.ImportSubjectPublicKeyInfo(bytes, out _);
        return imported;
    }
}
