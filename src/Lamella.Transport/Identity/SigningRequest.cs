using System.Security.Cryptography.X509Certificates;

namespace Lamella.Transport;

/// <summary>Makes and reads certificate requests (PKCS #10, RFC 2986).</summary>
internal static class SigningRequest
{
    /// <summary>Makes a request for a key, DER; the name in it is only for people.</summary>
    public static byte[] Make(ECDsa key, string name) =>
        new CertificateRequest($"CN={name}", key, HashAlgorithmName.SHA256).CreateSigningRequest();

    /// <summary>Gets the key of a request that this key has signed.</summary>
    /// <exception cref="LamellaException">
    /// The request is malformed, signed by another key, or of another curve (<see cref="ErrorCodes.IdentityUnusable"/>).
    /// </exception>
    public static PublicKey KeyOf(ReadOnlySpan<byte> request)
    {
        try
        {
            var read = CertificateRequest.LoadSigningRequest(request, HashAlgorithmName.SHA256, out var length);
            using var key = read.PublicKey.GetECDsaPublicKey();
            if (length == request.Length && key?.ExportParameters(false).Curve.Oid?.Value == ECCurve.NamedCurves.nistP256.Oid.Value)
                return read.PublicKey;
        }
        catch (Exception e) when (e is CryptographicException or NotSupportedException or ArgumentException or InvalidOperationException)
        {
            // A curve that this platform does not support is not P-256.
        }

        throw new LamellaException(ErrorCodes.IdentityUnusable, "The certificate request is malformed, or not signed by a P-256 key.",
            "Join again: ./lamella site join FOLDER");
    }
}
