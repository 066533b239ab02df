using System.Security.Cryptography.X509Certificates;

namespace Lamella.Transport;

/// <summary>
/// A site's identity in a folder: its private key, which is made here and never sent (mode 0600), its certificate, the federation's
/// authority, and the coordinator's address.
/// </summary>
internal sealed class SiteIdentity : IDisposable
{
    /// <summary>Gets the one remedy for a site whose certificate has expired or was revoked.</summary>
    internal const string JoinAgain = "Ask the coordinator's administrator for a new join code. Then stop the site, and join again in its "
        + "folder, which keeps everything: ./lamella site join FOLDER";

    private const string CertificateFile = "certificate.pem", AuthorityFile = "authority.pem", AddressFile = "coordinator",
        LedgerKeyFile = "ledger-key", EarlierFile = "earlier.pem";

    private readonly string folder;

    private SiteIdentity(string folder, ECDsa key, X509Certificate2 certificate, X509Certificate2 authority, string address,
        string ledgerKey) =>
        (this.folder, Key, Certificate, Authority, Address, LedgerKey) = (folder, key, certificate, authority, address, ledgerKey);

    public SiteId Site => new(CertificateAuthority.Attribute(Certificate, "2.5.4.3"));

    /// <summary>Gets the site's key; it signs statements and authenticates connections.</summary>
    public ECDsa Key { get; }

    /// <summary>Gets the site's certificate, with the key.</summary>
    public X509Certificate2 Certificate { get; private set; }

    /// <summary>Gets the federation's authority.</summary>
    public X509Certificate2 Authority { get; }

    /// <summary>Gets the coordinator's address, <c>host:port</c>.</summary>
    public string Address { get; }

    /// <summary>Gets the public key of the coordinator's ledger.</summary>
    public string LedgerKey { get; }

    /// <summary>Gets the six words to compare with the coordinator's administrator.</summary>
    public string Words => SixWords.Of(Key.ExportSubjectPublicKeyInfo(), Authority.RawData);

    /// <summary>Gets the time to renew the certificate: half of its lifetime.</summary>
    public DateTimeOffset RenewAt => Certificate.NotBefore + ((Certificate.NotAfter - Certificate.NotBefore) / 2);

    /// <summary>Gets or sets whether the site has just joined under a name that the federation knew.</summary>
    internal bool JoinedUnderKnownName { get; set; }

    /// <summary>Gets or sets whether the site has just joined with a key that needs no admission.</summary>
    internal bool JoinedAsAdmitted { get; set; }

    /// <summary>Gets whether the folder contains an identity; finishes an interrupted replacement first.</summary>
    public static bool Exists(string folder)
    {
        FinishReplacing(folder);
        return File.Exists(Path.Combine(folder, CertificateFile));
    }

    /// <summary>Gets the folder in which a site's next identity is made, beside the current one.</summary>
    public static string SuccessorOf(string folder) => folder + ".new";

    /// <summary>Gets the site that a folder belongs to; does not need its key.</summary>
    /// <exception cref="LamellaException">
    /// There is no identity, or its certificate is unreadable (<see cref="ErrorCodes.IdentityUnusable"/>).
    /// </exception>
    public static SiteId SiteOf(string folder)
    {
        RequireThere(folder);
        using var certificate = Reading(folder, () => X509Certificate2.CreateFromPem(ReadText(Path.Combine(folder, CertificateFile))));
        return new SiteId(CertificateAuthority.Attribute(certificate, "2.5.4.3"));
    }

    /// <summary>Gets the coordinator's address and authority; does not need the site's key. The caller disposes the authority.</summary>
    /// <exception cref="LamellaException">
    /// There is no identity, or its files are unreadable (<see cref="ErrorCodes.IdentityUnusable"/>).
    /// </exception>
    public static (string Address, X509Certificate2 Authority) ReadCoordinator(string folder)
    {
        RequireThere(folder);
        return Reading(folder, () => (ReadText(Path.Combine(folder, AddressFile)).Trim(),
            X509Certificate2.CreateFromPem(ReadText(Path.Combine(folder, AuthorityFile)))));
    }

    internal static void WriteAddress(string folder, string address) => WriteText(Path.Combine(folder, AddressFile), address);

    /// <summary>Saves the identity that a site received by joining.</summary>
    public static SiteIdentity Save(string folder, ECDsa key, X509Certificate2 certificate, X509Certificate2 authority, string address,
        string ledgerKey)
    {
        // With a key from a credential, the folder does not exist yet.
        Directory.CreateDirectory(folder);
        WriteText(Path.Combine(folder, LedgerKeyFile), ledgerKey);
        WriteText(Path.Combine(folder, AuthorityFile), authority.ExportCertificatePem());
        WriteAddress(folder, address);
        WriteText(Path.Combine(folder, CertificateFile), certificate.ExportCertificatePem());
        return new SiteIdentity(folder, key, TlsCertificate.Prepare(certificate.CopyWithPrivateKey(key)), authority, address, ledgerKey);
    }

    /// <summary>Opens the identity of a site that has joined.</summary>
    /// <exception cref="LamellaException">There is none, or its files do not match (<see cref="ErrorCodes.IdentityUnusable"/>).</exception>
    public static SiteIdentity Open(string folder)
    {
        RequireThere(folder);
        var key = SiteKeyFile.Open(folder);
        return Reading(folder, () =>
        {
            var authority = X509Certificate2.CreateFromPem(ReadText(Path.Combine(folder, AuthorityFile)));
            var certificate = X509Certificate2.CreateFromPem(ReadText(Path.Combine(folder, CertificateFile)));
            return new SiteIdentity(folder, key, TlsCertificate.Prepare(certificate.CopyWithPrivateKey(key)), authority,
                ReadText(Path.Combine(folder, AddressFile)).Trim(), ReadText(Path.Combine(folder, LedgerKeyFile)).Trim());
        });
    }

    /// <summary>
    /// Gets every public key that this site has had (SubjectPublicKeyInfo, base64). A signature by another key comes from another machine.
    /// </summary>
    /// <exception cref="LamellaException">
    /// There is no identity, or its files are unreadable (<see cref="ErrorCodes.IdentityUnusable"/>).
    /// </exception>
    public static IReadOnlySet<string> KeysOf(string folder)
    {
        RequireThere(folder);
        return Reading(folder, () =>
        {
            var certificates = new X509Certificate2Collection();
            certificates.ImportFromPem(CertificatesOf(folder));
            return certificates.Select(c => Convert.ToBase64String(c.PublicKey.ExportSubjectPublicKeyInfo()))
                .ToHashSet(StringComparer.Ordinal);
        });
    }

    /// <summary>
    /// Replaces an identity with its successor (<see cref="SuccessorOf"/>); keeps the old certificate and deletes the old key.
    /// </summary>
    public static void Replace(string folder)
    {
        WriteText(Path.Combine(SuccessorOf(folder), EarlierFile), CertificatesOf(folder));
        Directory.Move(folder, PredecessorOf(folder));
        FinishReplacing(folder);
    }

    /// <summary>Saves a new certificate for the same key.</summary>
    public void Renew(X509Certificate2 certificate)
    {
        WriteText(Path.Combine(folder, CertificateFile), certificate.ExportCertificatePem());
        Certificate = TlsCertificate.Prepare(certificate.CopyWithPrivateKey(Key));
    }

    public void Dispose()
    {
        Key.Dispose();
        Certificate.Dispose();
        Authority.Dispose();
    }

    private static string PredecessorOf(string folder) => folder + ".old";

    /// <summary>Finishes a replacement after the old identity was moved aside; its successor is complete by then.</summary>
    private static void FinishReplacing(string folder)
    {
        if (!Directory.Exists(PredecessorOf(folder)))
            return;
        try
        {
            if (!Directory.Exists(folder))
                Directory.Move(SuccessorOf(folder), folder);
            Directory.Delete(PredecessorOf(folder), recursive: true);
        }
        catch (DirectoryNotFoundException)
        {
            // Another process has just finished it.
        }
    }

    private static string CertificatesOf(string folder) =>
        string.Concat(new[] { CertificateFile,
            EarlierFile }.Select(name => Path.Combine(folder, name)).Where(File.Exists).Select(path => ReadText(path) + "\n"));

    private static string ReadText(string path) => File.ReadAllText(path);

    private static void RequireThere(string folder)
    {
        if (!Exists(folder))
            throw new LamellaException(ErrorCodes.IdentityUnusable,
                $"This site has not joined a federation: '{folder}' contains no identity.", "Join: ./lamella site join FOLDER");
    }

    private static T Reading<T>(string folder, Func<T> read)
    {
        try
        {
            return read();
        }
        catch (Exception e) when (e is CryptographicException or ArgumentException or IOException)
        {
            throw new LamellaException(ErrorCodes.IdentityUnusable, $"The identity in '{folder}' is unusable: {e.Message}",
                "Restore the folder from its backup, or join again: ./lamella site join FOLDER", e);
        }
    }

    private static void WriteText(string path, string text)
    {
        var beside = path + ".new";
        using (var file = new FileStream(beside, FileMode.Create, FileAccess.Write))
        {
            file.Write(System.Text.Encoding.UTF8.GetBytes(text));
            file.Flush(flushToDisk: true);
        }

        File.Move(beside, path, overwrite: true);
    }
}
