using System.Security.Cryptography.X509Certificates;

namespace Lamella.Coordinator;

/// <summary>Holds the three keys that identify a coordinator.</summary>
internal sealed class CoordinatorKeys(CoordinatorFolder folder) : IDisposable
{
    private readonly ECDsa ledger = folder.OpenSigner();
    private readonly ECDsa port = folder.OpenPortKey();

    /// <summary>Gets the authority that issues certificates.</summary>
    public CertificateAuthority Authority { get; } = folder.OpenAuthority();

    /// <summary>Gets the hash of the port's key, which join codes contain.</summary>
    public byte[] PortKeySha256 => SHA256.HashData(port.ExportSubjectPublicKeyInfo());

    /// <summary>Creates a signer with the ledger's key.</summary>
    public ISigner CreateSigner() => EcdsaP256.SignerOf(ledger);

    /// <summary>
    /// Issues the certificate of the port for sites. It is new at every start: sites rely on the authority, and join codes on the key.
    /// </summary>
    /// <param name="address">Where sites connect to, <c>host:port</c>.</param>
    /// <param name="now">When the certificate becomes valid.</param>
    public X509Certificate2 IssuePortCertificate(string address, DateTimeOffset now)
    {
        using var issued = Authority.IssueServer(port, [address[..address.LastIndexOf(':')]], now, CertificateAuthority.AuthorityLife);
        return TlsCertificate.Prepare(issued.CopyWithPrivateKey(port));
    }

    public void Dispose()
    {
        ledger.Dispose();
        port.Dispose();
        Authority.Dispose();
    }
}
