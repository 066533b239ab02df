namespace Lamella.Coordinator;

/// <summary>A coordinator's folder: settings, keys, invitations, ledger and files. Only its owner may read it.</summary>
internal sealed class CoordinatorFolder
{
    private const UnixFileMode OwnerFolder = UnixFileMode.UserRead | UnixFileMode.UserWrite | UnixFileMode.UserExecute;
    private readonly string folder;

    private CoordinatorFolder(string folder) => this.folder = Path.GetFullPath(folder);

    public CoordinatorSettings Settings => CoordinatorSettings.Read(PathOf("coordinator.json"));

    public string Ledger => PathOf("ledger.db");

    /// <summary>Gets the folder of models and updates.</summary>
    public string Blobs => PathOf("blobs");

    /// <summary>Gets the folder of updates that are being received.</summary>
    public string Incoming => PathOf("uploads");

    /// <summary>Gets the folder of the encoders that researchers have shared.</summary>
    internal string Encoders => PathOf("encoders");

    /// <summary>Gets the record of the models that were handed out.</summary>
    public string Downloads => PathOf("downloads.log");

    public string Invitations => PathOf("invitations.json");

    /// <summary>Gets the file with the addresses of hospitals and researchers.</summary>
    internal string Contacts => PathOf("contacts.json");

    /// <summary>Gets the file that names the mail server.</summary>
    internal string MailSettings => PathOf("mail.json");

    /// <summary>Gets the file that records which e-mails were sent.</summary>
    internal string SentMail => PathOf("mail-sent.json");

    /// <summary>Gets the file that records what the mail server has refused for good.</summary>
    internal string RefusedMail => PathOf("mail-refused.json");

    /// <summary>Gets the administrators' socket.</summary>
    public string Socket => PathOf("admin.sock");

    public string Root => folder;

    /// <summary>Gets a temporary file that tests whether the disk is writable.</summary>
    public string Probe => PathOf("probe.tmp");

    /// <summary>Gets the path of a new temporary file for an export.</summary>
    public string NewExport() => PathOf($"export-{RandomNumberGenerator.GetHexString(16)}.tmp");

    /// <summary>Creates the folder with settings, authority and keys.</summary>
    /// <param name="external">An authority that was created elsewhere; null: a new one. The caller disposes it.</param>
    /// <exception cref="LamellaException">The settings are invalid, or the folder already contains a coordinator.</exception>
    public static CoordinatorFolder Create(string folder, CoordinatorSettings settings, TimeProvider time,
        CertificateAuthority? external = null)
    {
        settings.RequireValid();
        var made = new CoordinatorFolder(folder);
        if (File.Exists(made.PathOf("coordinator.json")))
            throw new LamellaException(ErrorCodes.UsageWrong, $"'{folder}' already contains a coordinator.",
                $"Run it: ./lamella coordinator run {ShellWord.Quote(folder)}. Or choose another folder.");
        if (File.Exists(made.Ledger) || File.Exists(made.Invitations))
            throw new LamellaException(ErrorCodes.UsageWrong, $"'{folder}' contains a federation, whose keys a new one would replace.",
                "Restore its coordinator.json from a backup, or choose another folder.");

        Directory.CreateDirectory(made.folder);
        if (!OperatingSystem.IsWindows())
            File.SetUnixFileMode(made.folder, OwnerFolder);
        using var own = external is null ? CertificateAuthority.Create(settings.Federation, time.GetUtcNow()) : null;
        var authority = external ?? own!;
        using var signer = ECDsa.Create(ECCurve.NamedCurves.nistP256);
        using var port = ECDsa.Create(ECCurve.NamedCurves.nistP256);
        made.WritePrivate("authority.key.pem", authority.ExportKey());
        made.WritePrivate("ledger.key.pem", signer.ExportPkcs8PrivateKeyPem());
        made.WritePrivate("port.key.pem", port.ExportPkcs8PrivateKeyPem());
        File.WriteAllText(made.PathOf("authority.pem"), authority.ExportCertificate());
        settings.Write(made.PathOf("coordinator.json"));
        return made;
    }

    /// <exception cref="LamellaException">The folder contains no coordinator.</exception>
    public static CoordinatorFolder Open(string folder)
    {
        var opened = new CoordinatorFolder(folder);
        _ = opened.Settings;
        return opened;
    }

    /// <summary>Opens the authority that issues the sites' certificates.</summary>
    public CertificateAuthority OpenAuthority() => CertificateAuthority.Load(Read("authority.pem"), Read("authority.key.pem"));

    /// <summary>Opens the key that signs the ledger; the caller disposes it.</summary>
    public ECDsa OpenSigner() => OpenKey("ledger.key.pem");

    /// <summary>Opens the key of the port for sites, which join codes name. The caller disposes it.</summary>
    public ECDsa OpenPortKey() => OpenKey("port.key.pem");

    private ECDsa OpenKey(string name)
    {
        var key = ECDsa.Create();
        key.ImportFromPem(Read(name));
        return key;
    }

    private string PathOf(string name) => Path.Combine(folder, name);

    private string Read(string name)
    {
        try
        {
            return File.ReadAllText(PathOf(name));
        }
        catch (IOException e)
        {
            throw new LamellaException(ErrorCodes.IdentityUnusable, $"Reading '{PathOf(name)}' failed: {e.Message}",
                "Restore the coordinator's folder from its backup.", e);
        }
    }

    private void WritePrivate(string name, string text) => SiteKeyFile.WritePrivate(PathOf(name), text, FileMode.Create);
}
