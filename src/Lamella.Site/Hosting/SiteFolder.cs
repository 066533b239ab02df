namespace Lamella.Site;

/// <summary>Locates the files in a site's folder. Only its owner can read it.</summary>
internal sealed class SiteFolder
{
    /// <summary>Name of the folder with key and certificates.</summary>
    public const string IdentityName = "identity";

    /// <summary>Name of the policy's file.</summary>
    public const string PolicyName = "policy.yaml";

    /// <summary>Name of the settings file.</summary>
    public const string SettingsName = "site.json";

    /// <summary>Name of the folder that contains the studies' job folders.</summary>
    public const string JobsName = "jobs";

    /// <summary>Name of the folder with the site's files about studies.</summary>
    public const string StudiesName = "studies";

    private const UnixFileMode OwnerFolder = UnixFileMode.UserRead | UnixFileMode.UserWrite | UnixFileMode.UserExecute;
    private readonly string folder;

    /// <summary>Opens or creates the folder, and closes it to other users.</summary>
    public SiteFolder(string folder)
        : this(folder, creates: true)
    {
    }

    private SiteFolder(string folder, bool creates)
    {
        this.folder = Path.GetFullPath(folder);
        if (!creates)
            return;
        Directory.CreateDirectory(this.folder);
        if (!OperatingSystem.IsWindows())
            File.SetUnixFileMode(this.folder, OwnerFolder);
    }

    /// <summary>Names a site's files, and leaves the disk alone. The folder may be absent, or belong to something else.</summary>
    internal static SiteFolder Locate(string folder) => new(folder, creates: false);

    /// <summary>Gets the folder with key and certificates.</summary>
    public string Identity => Path.Combine(folder, IdentityName);

    /// <summary>Gets the log of who answered which study, with which account.</summary>
    public string Answers => Path.Combine(folder, "answers.log");

    /// <summary>Gets the site's copy of the ledger.</summary>
    public string Ledger => Path.Combine(folder, "ledger.db");

    /// <summary>Gets the file of statements that are not in the ledger yet.</summary>
    public string Outbox => Path.Combine(folder, "outbox");

    /// <summary>Gets the folder of downloaded files of rounds.</summary>
    public string Inbox => Path.Combine(folder, "inbox");

    /// <summary>Gets the folder of the studies' job folders. It may be a link to a disk that the nodes of a cluster see.</summary>
    public string Jobs => new DirectoryInfo(Path.Combine(folder, JobsName)) is { LinkTarget: not null } link
        ? link.ResolveLinkTarget(returnFinalTarget: true)!.FullName : Path.Combine(folder, JobsName);

    /// <summary>Gets whether the job folders lie outside this folder, where other users may see them.</summary>
    internal bool HasSharedJobs => Jobs != Path.Combine(folder, JobsName);

    /// <summary>Gets the folder of the studies' job folders, to write in it.</summary>
    /// <exception cref="LamellaException">
    /// Other users can read or change it (<see cref="ErrorCodes.JobsExposed"/>), or its disk is not mounted.
    /// </exception>
    internal string RequirePrivateJobs() => JobsCheck.GetBlockingFault(this) is { } fault ? throw fault : Jobs;

    /// <summary>Gets the folder of purge proofs.</summary>
    public string Purges => Path.Combine(folder, "purges");

    /// <summary>Gets the log of everything that has left the site.</summary>
    public string EgressLog => Path.Combine(folder, "egress.log");

    /// <summary>Gets the administrators' socket.</summary>
    public string Socket => Path.Combine(folder, "site.sock");

    /// <summary>Gets the file that the running site's process locks (<see cref="SiteLock"/>).</summary>
    public string Lock => Path.Combine(folder, "site.lock");

    /// <summary>Gets the file with the number of that process.</summary>
    public string ProcessIdFile => Path.Combine(folder, "site.pid");

    /// <summary>Gets or sets whether new work is paused. The site reads this at its start and at each tick.</summary>
    public bool IsPaused
    {
        get => File.Exists(PauseMark);
        set
        {
            FolderOwner.RequireOwner(folder);
            if (value)
                DurableFile.Replace(PauseMark, _ => { });
            else
                DurableFile.Delete(PauseMark);
        }
    }

    /// <summary>Gets the settings file.</summary>
    public string Settings => Path.Combine(folder, SettingsName);

    /// <summary>Gets the policy's file.</summary>
    public string Policy => Path.Combine(folder, PolicyName);

    public string Cohorts => Path.Combine(folder, "cohorts");

    /// <summary>Gets the folder of the maps that were written in the console.</summary>
    internal string Maps => Path.Combine(folder, "maps");

    /// <summary>Gets the file with the hospital's contacts.</summary>
    internal string Contacts => Path.Combine(folder, "contacts.json");

    /// <summary>Gets the folder of the slide stores that were extracted from the console.</summary>
    internal string Stores => Path.Combine(folder, "stores");

    /// <summary>Gets the folder of the encoders that came with questions and studies.</summary>
    internal string Encoders => Path.Combine(folder, "encoders");

    /// <summary>Gets the registry in which such an encoder is built for a precision.</summary>
    internal string GetRegistry(string encoderSha256, string precision) => Path.Combine(Encoders, $"{encoderSha256}-{precision}");

    /// <summary>Finds a registry that has an extraction's encoder in its precision; null if there is none.</summary>
    internal string? FindRegistry(StudyExtraction extraction)
    {
        if (!BlobName.IsValid(extraction.EncoderSha256))
            return null;

        // Every registry has float32. One of release 0.4 has all precisions, and only the hash as its name.
        return ContractWords.Precisions
            .Where(precision => precision == extraction.Precision || extraction.Precision == StudyExtraction.Float32)
            .Select(precision => GetRegistry(extraction.EncoderSha256, precision))
            .Prepend(Path.Combine(Encoders, extraction.EncoderSha256))
            .FirstOrDefault(Directory.Exists);
    }

    /// <summary>Gets the folder in which the viewer has everything of a study.</summary>
    internal string ViewerOf(string protocolSha256) =>
        Path.Combine(new GuestSocket(GuestSocket.Viewer, folder).Folder, JobNameOf(protocolSha256));

    /// <summary>Gets the register of released sums over patients.</summary>
    public string Releases => Path.Combine(folder, "releases.json");

    /// <summary>Gets the file with what studies with differential privacy have spent of each patient.</summary>
    public string Budget => Path.Combine(folder, "budget.json");

    /// <summary>Gets the file with the keys that the last roll call confirmed.</summary>
    internal string RollCall => Path.Combine(folder, "roll-call.json");

    /// <summary>Gets the folder with the site's files about studies.</summary>
    public string Studies => Path.Combine(folder, StudiesName);

    /// <summary>Gets the log of workers' crashes and broken rules.</summary>
    public string WorkerLog => Path.Combine(folder, "worker.log");

    /// <summary>Gets the path of a new temporary file for an export.</summary>
    public string CreateExportFile() => Path.Combine(folder, $"export-{RandomNumberGenerator.GetHexString(16)}.tmp");

    /// <summary>Gets the name of a study's job folder.</summary>
    public static string JobNameOf(string protocolSha256) => protocolSha256[..16];

    /// <summary>Gets the job folder of a study.</summary>
    public string JobsOf(string protocolSha256) => Path.Combine(Jobs, JobNameOf(protocolSha256));

    /// <summary>Gets the folder's path, which no worker sees.</summary>
    public string FullName => folder;

    private string PauseMark => Path.Combine(folder, "paused");
}
