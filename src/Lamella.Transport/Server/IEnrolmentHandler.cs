using System.Security.Cryptography.X509Certificates;

namespace Lamella.Transport;

/// <summary>Enrols and identifies sites. Thread-safe.</summary>
internal interface IEnrolmentHandler
{
    /// <summary>Gets the name of the federation.</summary>
    string Federation { get; }

    /// <summary>Gets the federation's authority.</summary>
    X509Certificate2 Authority { get; }

    /// <summary>Gets the public key of the ledger.</summary>
    string LedgerKey { get; }

    /// <summary>Exchanges a join code for a certificate, which becomes valid when the coordinator admits the site.</summary>
    /// <exception cref="LamellaException">The code is invalid.</exception>
    Task<X509Certificate2> JoinAsync(string site, ReadOnlyMemory<byte> secret, ReadOnlyMemory<byte> request);

    /// <summary>Issues a new certificate for the site's key.</summary>
    Task<X509Certificate2> RenewAsync(SiteId site, ReadOnlyMemory<byte> request);

    /// <summary>Gets the site that a valid certificate belongs to.</summary>
    /// <exception cref="LamellaException">
    /// The certificate has expired, was revoked, awaits admission, or belongs to another federation.
    /// </exception>
    SiteId Identify(X509Certificate2 certificate);

    /// <summary>Gets the site that a valid certificate belongs to; null for none.</summary>
    SiteId? Find(X509Certificate2 certificate) => null;

    /// <summary>
    /// Gets the enrolled site that a certificate of this federation names, even if the certificate is invalid; null for none.
    /// </summary>
    SiteId? FindSiteName(X509Certificate2 certificate);
}
