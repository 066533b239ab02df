namespace Lamella.Transport;

/// <summary>
/// Finds a site's private key: the credential <c>lamella-site-key</c> in systemd's <c>$CREDENTIALS_DIRECTORY</c>, else the file in the
/// site's folder, which only its owner may read. A key from a credential is never written to disk.
/// </summary>
internal static class SiteKeyFile
{
    /// <summary>Name of the credential: a private key on P-256, PEM (PKCS #8 or SEC 1).</summary>
    public const string Credential = "lamella-site-key";

    private const string CredentialsDirectory = "CREDENTIALS_DIRECTORY", Name = "key.pem", P256 = "1.2.840.10045.3.1.7";
    private const UnixFileMode OwnerOnly = UnixFileMode.UserRead | UnixFileMode.UserWrite;
    private const UnixFileMode Others = UnixFileMode.GroupRead | UnixFileMode.GroupWrite | UnixFileMode.OtherRead | UnixFileMode.OtherWrite;

    /// <summary>Gets the credential's file; null when there is none.</summary>
    public static string? CredentialFile =>
        Environment.GetEnvironmentVariable(CredentialsDirectory) is { Length: > 0 } folder && File.Exists(Path.Combine(folder, Credential))
        ? Path.Combine(folder, Credential)
        : null;

    /// <summary>Opens the key of a site that is about to join, or makes one in the folder. The caller disposes it.</summary>
    /// <exception cref="LamellaException">The key is invalid, or others may read it.</exception>
    public static ECDsa OpenOrMake(string folder)
    {
        var path = Path.Combine(folder, Name);
        if (CredentialFile is null && !File.Exists(path))
        {
            Directory.CreateDirectory(folder);
            using var made = ECDsa.Create(ECCurve.NamedCurves.nistP256);
            WritePrivate(path, made.ExportPkcs8PrivateKeyPem());
        }

        return Open(folder);
    }

    /// <summary>Opens the key of a site that has joined. The caller disposes it.</summary>
    /// <exception cref="LamellaException">
    /// The key is missing or invalid (<see cref="ErrorCodes.IdentityUnusable"/>), or others may read it (<see
    /// cref="ErrorCodes.KeyExposed"/>).
    /// </exception>
    public static ECDsa Open(string folder)
    {
        // Only the service can read a systemd credential. Its permissions are access lists, which the file mode does not show.
        var path = CredentialFile ?? RequirePrivate(Path.Combine(folder, Name));
        var key = ECDsa.Create();
        try
        {
            key.ImportFromPem(File.ReadAllText(path));
            return key.ExportParameters(includePrivateParameters: false).Curve.Oid.Value == P256 ? key
                : throw Unusable(path, "it is not on P-256");
        }
        catch (Exception e) when (e is CryptographicException or ArgumentException or IOException or UnauthorizedAccessException)
        {
            key.Dispose();
            throw Unusable(path, e.Message, e);
        }
        catch
        {
            key.Dispose();
            throw;
        }
    }

    private static string RequirePrivate(string path)
    {
        if (!File.Exists(path))
            throw Unusable(path, $"the file is missing, and so is the credential '{Credential}'");
        if (!OperatingSystem.IsWindows() && (File.GetUnixFileMode(path) & Others) != 0)
            throw new LamellaException(ErrorCodes.KeyExposed, $"Other users of this machine can read or change the site's key '{path}'.",
                $"Run: chmod 600 '{path}'. If others may have read it, join again with a new key.");
        return path;
    }

    private static LamellaException Unusable(string path, string reason, Exception? inner = null) => new(
        ErrorCodes.IdentityUnusable, $"The site's key '{path}' is unusable: {reason}.",
        $"Restore it from the backup, provide it as the credential '{Credential}', or join again.", inner);

    /// <summary>Writes a file that only its owner may read, from its first byte on.</summary>
    public static void WritePrivate(string path, string text, FileMode mode = FileMode.CreateNew)
    {
        var options = new FileStreamOptions { Mode = mode, Access = FileAccess.Write };
        if (!OperatingSystem.IsWindows())
            options.UnixCreateMode = OwnerOnly;
        using var file = new FileStream(path, options);
        file.Write(Encoding.UTF8.GetBytes(text));
        file.Flush(flushToDisk: true);
    }
}
