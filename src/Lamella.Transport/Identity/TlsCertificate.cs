using System.Security.Cryptography.X509Certificates;

namespace Lamella.Transport;

/// <summary>Prepares certificates for the system's TLS.</summary>
internal static class TlsCertificate
{
    /// <summary>Gets a certificate whose key TLS can use. Windows refuses a key that exists only in this process's memory.</summary>
    /// <param name="certificate">A certificate with its key, which the result replaces.</param>
    public static X509Certificate2 Prepare(X509Certificate2 certificate)
    {
        if (OperatingSystem.IsLinux())
            return certificate;
        using (certificate)
            return X509CertificateLoader.LoadPkcs12(certificate.Export(X509ContentType.Pkcs12), password: null);
    }
}
