using System.IO.Enumeration;

namespace Lamella.Site;

/// <summary>Checks the free space in the site's folder.</summary>
/// <param name="folder">The folder, or its nearest existing parent.</param>
/// <param name="free">Gets the free bytes at a path.</param>
/// <param name="needed">Bytes that the site's studies still need at most.</param>
internal sealed class DiskCheck(string folder, Func<string, long> free, long needed) : IDoctorCheck
{
    /// <summary>The check fails below this.</summary>
    public const long MinFreeBytes = 1_000_000_000;

    /// <summary>The check warns below this.</summary>
    public const long GoodFreeBytes = 5_000_000_000;

    public const string Remedy = "Free space on the disk (old logs, ended studies: ./lamella site purge FOLDER STUDY), or move the folder "
        + "to a larger disk.";

    public string Name => "disk";

    public string? Prerequisite => null;

    /// <summary>Gets the free bytes at a path, which need not exist yet.</summary>
    public static long GetFreeBytes(string path)
    {
        var there = Path.GetFullPath(path);
        while (!Directory.Exists(there) && Path.GetDirectoryName(there) is { } above)
            there = above;
        return new DriveInfo(there).AvailableFreeSpace;
    }

    /// <summary>Gets the free bytes for a site, whose jobs may lie on another disk.</summary>
    /// <param name="site">The site's folder, which need not exist yet.</param>
    public static long GetFreeSiteBytes(string site) =>
        Math.Min(GetFreeBytes(site), GetFreeBytes(Path.Combine(site, SiteFolder.JobsName)));

    /// <summary>Gets how many bytes a study may still write, besides what its job folder already contains.</summary>
    public static long GetNeededBytes(SiteFolder folder, StudyProtocol study)
    {
        var jobs = folder.JobsOf(ProtocolEncoding.Hash(study));
        var used = !Directory.Exists(jobs) ? 0 : new FileSystemEnumerable<long>(jobs,
            (ref FileSystemEntry entry) => entry.IsDirectory ? 0 : entry.Length,
            new EnumerationOptions { RecurseSubdirectories = true, AttributesToSkip = FileAttributes.ReparsePoint }).Sum();
        return Math.Max(0, StudyDisk.GetMaxBytes(study) - used);
    }

    /// <summary>Creates the finding for an amount of free space.</summary>
    /// <param name="found">Free bytes.</param>
    /// <param name="needed">Bytes that studies need at most.</param>
    public static HealthFinding Judge(long found, long needed)
    {
        var words = $"{Readable.Bytes(found)} are free; "
            + (needed > MinFreeBytes ? $"studies need up to {Readable.Bytes(needed)}."
                : $"a site needs {Readable.Bytes(MinFreeBytes)}, and {Readable.Bytes(GoodFreeBytes)} to be safe.");
        return found < Math.Max(MinFreeBytes, needed) ? new HealthFinding("disk", HealthVerdict.Fail, words, Remedy, ErrorCodes.DiskFull)
            : found < GoodFreeBytes ? new HealthFinding("disk", HealthVerdict.Warn, words, Remedy, ErrorCodes.DiskFull)
            : new HealthFinding("disk", HealthVerdict.Pass, words);
    }

    public Task<HealthFinding> RunAsync(CancellationToken cancellation) => Task.FromResult(Judge(free(folder), needed));
}
