using System.Security.Cryptography.X509Certificates;

namespace Lamella.Transport;

/// <summary>Loads an authority that was made elsewhere: an intermediate, issued by a hospital group's own authority.</summary>
internal static class ExternalAuthority
{
    private const string BasicConstraints = "2.5.29.19", EcPublicKey = "1.2.840.10045.2.1", Encrypted = "ENCRYPTED";

    /// <summary>Reads and checks an authority. Only the first certificate in the file is used.</summary>
    /// <param name="keyPem">Its private key, PEM, not encrypted.</param>
    /// <param name="now">The time at which it must be valid.</param>
    /// <exception cref="LamellaException">
    /// It cannot be used (<see cref="ErrorCodes.AuthorityRefused"/>); the message names all faults.
    /// </exception>
    public static CertificateAuthority Read(string certificatePem, string keyPem, DateTimeOffset now)
    {
        if (keyPem.Contains(Encrypted, StringComparison.Ordinal))
            throw Refused(["the key is encrypted; remove its password: openssl pkcs8 -in KEY -out PLAIN"]);
        using var certificate = Try(() => X509Certificate2.CreateFromPem(certificatePem),
            "the certificate file contains no PEM certificate");
        List<string> faults = [.. FaultsOf(certificate, now)];
        if (faults.Count == 0 && !Try(() => IsKeyOf(certificate, keyPem), "the key file contains no elliptic-curve key in PEM"))
            faults.Add("the key does not match the certificate");
        return faults.Count == 0 ? CertificateAuthority.Load(certificate.ExportCertificatePem(), keyPem) : throw Refused(faults);
    }

    private static IEnumerable<string> FaultsOf(X509Certificate2 certificate, DateTimeOffset now)
    {
        if (certificate.Extensions[BasicConstraints] is not X509BasicConstraintsExtension { CertificateAuthority: true })
            yield return "the certificate is not one of an authority (basic constraints, CA:TRUE)";
        if (certificate.Extensions.OfType<X509KeyUsageExtension>().FirstOrDefault() is { } usage
            && !usage.KeyUsages.HasFlag(X509KeyUsageFlags.KeyCertSign))
            yield return "the certificate may not sign other certificates (key usage, keyCertSign)";
        if (certificate.Extensions.OfType<X509EnhancedKeyUsageExtension>().FirstOrDefault() is { } uses && !Allows(uses))
            yield return "the certificate may not issue for both servers and clients (extended key usage)";
        if (now < certificate.NotBefore.ToUniversalTime())
            yield return $"the certificate is not valid before {certificate.NotBefore.ToUniversalTime():yyyy-MM-dd HH:mm} UTC";
        if (now > certificate.NotAfter.ToUniversalTime())
            yield return $"the certificate expired on {certificate.NotAfter.ToUniversalTime():yyyy-MM-dd}";
        if (certificate.PublicKey.Oid.Value != EcPublicKey)
            yield return $"the key is of type {certificate.PublicKey.Oid.FriendlyName ?? certificate.PublicKey.Oid.Value}; use an "
                + "elliptic-curve key (P-256 or P-384)";
    }

    private static bool Allows(X509EnhancedKeyUsageExtension uses)
    {
        var all = uses.EnhancedKeyUsages.Cast<Oid>().Select(o => o.Value).ToList();
        return all.Contains("2.5.29.37.0") || (all.Contains(AuthorityChain.ServerUse) && all.Contains(AuthorityChain.ClientUse));
    }

    private static bool IsKeyOf(X509Certificate2 certificate, string keyPem)
    {
        using var key = ECDsa.Create();
        key.ImportFromPem(keyPem);
        return key.ExportSubjectPublicKeyInfo().AsSpan().SequenceEqual(certificate.PublicKey.ExportSubjectPublicKeyInfo());
    }

    private static T Try<T>(Func<T> read, string otherwise)
    {
        try
        {
            return read();
        }
        catch (Exception e) when (e is CryptographicException or ArgumentException)
        {
            throw Refused([otherwise]);
        }
    }

    private static LamellaException Refused(IReadOnlyList<string> faults) => new(
        ErrorCodes.AuthorityRefused, $"Invalid certificate authority: {string.Join("; ", faults)}.",
        "Ask your certificate team for an intermediate with an elliptic-curve key, or omit --ca-certificate and --ca-key: the coordinator "
            + "then creates its own.");
}
