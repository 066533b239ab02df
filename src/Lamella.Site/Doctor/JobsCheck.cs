namespace Lamella.Site;

/// <summary>
/// Checks that only the site's account can open the job folders where they lie on a shared disk. They contain patients' pseudonyms, and the
/// scripts that a cluster runs with the site's account.
/// </summary>
/// <param name="site">The site's folder, which need not exist yet.</param>
internal sealed class JobsCheck(string site) : IDoctorCheck
{
    private const UnixFileMode Writers = UnixFileMode.GroupWrite | UnixFileMode.OtherWrite,
        Others = Writers | UnixFileMode.GroupRead | UnixFileMode.GroupExecute | UnixFileMode.OtherRead | UnixFileMode.OtherExecute;

    public string Name => "jobs";

    public string? Prerequisite => null;

    public Task<HealthFinding> RunAsync(CancellationToken cancellation) => Task.FromResult(Directory.Exists(site)
        ? Judge(SiteFolder.Locate(site)) : new HealthFinding(Name, HealthVerdict.NotTried, "No job folders yet."));

    /// <summary>Judges who can open the job folders; a failure prevents work.</summary>
    internal static HealthFinding Judge(SiteFolder folder)
    {
        if (GetBlockingFault(folder) is { } fault)
            return HealthFinding.Of("jobs", fault);
        if (folder.HasSharedJobs && !OperatingSystem.IsLinux())
            return new("jobs", HealthVerdict.NotTried, "The owner of job folders on a shared disk is checked only on Linux.");
        return new("jobs", HealthVerdict.Pass, "Only the site's account can open the job folders.");
    }

    /// <summary>Gets the error that prevents work; null when the job folders are there and only the site's account can open them.</summary>
    internal static LamellaException? GetBlockingFault(SiteFolder folder)
    {
        // The site's own folder is closed to others.
        var jobs = folder.Jobs;
        if (OperatingSystem.IsWindows() || !folder.HasSharedJobs)
            return null;
        if (!Directory.Exists(jobs))
            return new LamellaException(ErrorCodes.DiskFull, $"The folder for jobs '{jobs}' is missing. No work starts.",
                $"If its disk is not mounted, mount it. Otherwise create the folder with the site's account: mkdir -m 700 '{jobs}'");
        var owner = FileStatus.Of(folder.FullName)?.Owner;
        if (FileStatus.Of(jobs)?.Owner != owner)
        {
            var own = Path.Combine(jobs, "lamella-jobs");
            return Exposed($"'{jobs}' belongs to another user, who can read and change this site's jobs.",
                $"Create a folder with the site's account: mkdir -m 700 '{own}' && "
                    + $"ln -sfn '{own}' '{Path.Combine(folder.FullName, SiteFolder.JobsName)}'");
        }

        if ((File.GetUnixFileMode(jobs) & Others) != 0)
            return Exposed($"Other users can read or change this site's jobs in '{jobs}'.", $"Run: chmod -R go= '{jobs}'");

        // It may have been open before. A question's folder can disappear meanwhile.
        var planted = new DirectoryInfo(jobs).EnumerateFileSystemInfos().FirstOrDefault(job =>
            (job.LinkTarget is not null || (job.UnixFileMode & Writers) != 0 || FileStatus.Of(job.FullName)?.Owner != owner)
            && Path.Exists(job.FullName));
        return planted is null ? null
            : Exposed($"Another user created '{planted.FullName}', or can change it.", $"Delete it as root: rm -r '{planted.FullName}'");
    }

    private static LamellaException Exposed(string fault, string remedy) =>
        new(ErrorCodes.JobsExposed, $"{fault} No work starts.", remedy);
}
