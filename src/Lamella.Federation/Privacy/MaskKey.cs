using System.Numerics;

namespace Lamella.Federation;

/// <summary>A P-256 key by which a site agrees on a secret with each other site: for an attempt's masks, or for an own model.</summary>
/// <param name="secret">The private number.</param>
internal sealed class MaskKey(byte[] secret) : IDisposable
{
    private const int NumberBytes = 32;

    /// <summary>The SubjectPublicKeyInfo of an uncompressed point on P-256 (RFC 5480), up to its coordinates.</summary>
    private static readonly byte[] Prefix = Convert.FromHexString("3059301306072a8648ce3d020106082a8648ce3d03010703420004");

    private static readonly BigInteger
        Prime = ToNumber(Convert.FromHexString("ffffffff00000001000000000000000000000000ffffffffffffffffffffffff")),
        CurveB = ToNumber(Convert.FromHexString("5ac635d8aa3a93e7b3ebbd55769886bc651d06b0cc53b0f63bce3c3e27d2604b"));

    private readonly ECDiffieHellman key = ECDiffieHellman.Create(new ECParameters { Curve = ECCurve.NamedCurves.nistP256, D = secret });

    /// <summary>Gets the public key: SubjectPublicKeyInfo in base64.</summary>
    public string PublicKey => Convert.ToBase64String(key.ExportSubjectPublicKeyInfo());

    /// <summary>Gets a secret from 32 random bytes: below the order of the curve, and not 0.</summary>
    public static byte[] ToSecret(ReadOnlySpan<byte> random) => [(byte)(1 + (random[0] % 254)), .. random[1..DrawSource.SecretBytes]];

    /// <summary>
    /// Gets whether a text is a public key on P-256 in its one encoding, with no other bytes. Every reader of a ledger checks every key,
    /// and the curve's equation costs far less than an import.
    /// </summary>
    public static bool IsPublicKey(string text)
    {
        Span<byte> bytes = stackalloc byte[Prefix.Length + (2 * NumberBytes)];
        if (!Convert.TryFromBase64String(text, bytes, out _) || Convert.ToBase64String(bytes) != text || !bytes.StartsWith(Prefix))
            return false;
        var (x, y) = (ToNumber(bytes.Slice(Prefix.Length, NumberBytes)), ToNumber(bytes[^NumberBytes..]));
        return x < Prime && y < Prime && (((x * x * x) - (3 * x) + CurveB - (y * y)) % Prime).IsZero;
    }

    /// <summary>Agrees on a secret with each other site of an attempt.</summary>
    /// <param name="keys">The public keys of all its sites.</param>
    public PairMasks Agree(SiteId own, IReadOnlyDictionary<SiteId, string> keys) => new([.. keys.Where(k => k.Key != own).Select(partner =>
    {
        var adds = own.CompareTo(partner.Key) < 0;
        var (lower, higher) = adds ? (keys[own], partner.Value) : (partner.Value, keys[own]);
        return new PairMasks.Pair(Agree(partner.Value),
            [.. "lamella-mask-1"u8, .. Convert.FromBase64String(lower), .. Convert.FromBase64String(higher)], adds);
    })]);

    /// <summary>Agrees on a secret with the owner of a public key.</summary>
    public byte[] Agree(string publicKey)
    {
        using var other = Import(publicKey);
        using var theirs = other.PublicKey;
        return key.DeriveRawSecretAgreement(theirs);
    }

    public void Dispose() => key.Dispose();

    private static BigInteger ToNumber(ReadOnlySpan<byte> bytes) => new(bytes, isUnsigned: true, isBigEndian: true);

    private static ECDiffieHellman Import(string publicKey)
    {
        var bytes = Convert.FromBase64String(publicKey);
        var imported = ECDiffieHellman.Create();
        imported.ImportSubjectPublicKeyInfo(bytes, out _);
        return imported;
    }
}
