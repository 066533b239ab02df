namespace Lamella.Bundles;

/// <summary>The key that signs a bundle: ECDSA on P-256 with SHA-256, so that openssl can verify it.</summary>
internal sealed class BundleKey : IDisposable
{
    private const string P256 = "1.2.840.10045.3.1.7";
    private readonly ECDsa key;

    private BundleKey(ECDsa key) => this.key = key;

    public string PublicPem => key.ExportSubjectPublicKeyInfoPem() + "\n";

    /// <summary>Gets the SHA-256 of the public key (DER) in hex.</summary>
    public string Fingerprint => Convert.ToHexStringLower(SHA256.HashData(key.ExportSubjectPublicKeyInfo()));

    /// <summary>Reads an existing key.</summary>
    /// <exception cref="LamellaException">The file is missing or contains no P-256 key.</exception>
    public static BundleKey Read(string path)
    {
        if (!File.Exists(path))
            throw new LamellaException(ErrorCodes.FileMissing, $"The file '{path}' does not exist.", "Check the path of --key.");
        var key = ECDsa.Create();
        try
        {
            key.ImportFromPem(File.ReadAllText(path));
            if (key.ExportParameters(includePrivateParameters: true).Curve.Oid.Value == P256)
                return new BundleKey(key);
        }
        catch (Exception e) when (e is ArgumentException or CryptographicException)
        {
            key.Dispose();
            throw Refused(path, e);
        }

        key.Dispose();
        throw Refused(path, null);
    }

    /// <summary>Creates a key in a file that only its owner can read.</summary>
    /// <exception cref="LamellaException">The file already exists.</exception>
    public static BundleKey Create(string path)
    {
        RequireNone(path);
        var key = ECDsa.Create(ECCurve.NamedCurves.nistP256);
        var options = new FileStreamOptions { Mode = FileMode.CreateNew, Access = FileAccess.Write };
        if (!OperatingSystem.IsWindows())
            options.UnixCreateMode = UnixFileMode.UserRead | UnixFileMode.UserWrite;
        using (var file = new StreamWriter(path, options))
            file.Write(key.ExportPkcs8PrivateKeyPem() + "\n");
        return new BundleKey(key);
    }

    /// <summary>Checks that a new key would not overwrite an existing one.</summary>
    /// <exception cref="LamellaException">The file already exists.</exception>
    public static void RequireNone(string path)
    {
        if (File.Exists(path))
            throw new LamellaException(ErrorCodes.UsageWrong, $"The key '{path}' already exists.", $"To sign with it, add: --key {path}");
    }

    /// <summary>Signs content; the signature has openssl's format (DER).</summary>
    public byte[] Sign(byte[] content) => key.SignData(content, HashAlgorithmName.SHA256, DSASignatureFormat.Rfc3279DerSequence);

    /// <summary>Signs content of which only the SHA-256 is at hand.</summary>
    public byte[] SignHash(byte[] sha256) => key.SignHash(sha256, DSASignatureFormat.Rfc3279DerSequence);

    public void Dispose() => key.Dispose();

    private static LamellaException Refused(string path, Exception? inner) => new(
        ErrorCodes.IdentityUnusable, $"'{path}' does not contain a private P-256 key.",
        "Create one: openssl genpkey -algorithm EC -pkeyopt ec_paramgen_curve:P-256 -out FILE.pem", inner);
}
