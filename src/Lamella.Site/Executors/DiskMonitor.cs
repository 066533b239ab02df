using System.IO.Enumeration;

namespace Lamella.Site;

/// <summary>Monitors the disk space that a worker uses in its folder, and in deleted files that it still has open.</summary>
/// <param name="maxBytes">Maximum number of bytes in the folder.</param>
/// <param name="free">Gets the free bytes at a path.</param>
internal sealed class DiskMonitor(string folder, long maxBytes, Func<string, long> free)
{
    /// <summary>Disk space of an empty file.</summary>
    private const long Block = 4096;

    private static readonly EnumerationOptions Everything =
        new() { RecurseSubdirectories = true, AttributesToSkip = FileAttributes.None, IgnoreInaccessible = false };

    /// <summary>On a nearly full disk, the worker may use half of the rest.</summary>
    private readonly long minFreeBytes = Math.Min(DiskCheck.MinFreeBytes, free(folder) / 2);

    private readonly Lock moving = new();

    /// <summary>Gets the lack of space that has stopped the worker; null if it has not.</summary>
    public MachineLimit? ReachedLimit { get; private set; }

    /// <summary>Gets the reason why the worker must stop; null when it may continue.</summary>
    public string? GetBlockingReason()
    {
        lock (moving)
            return Measure();
    }

    /// <summary>Renames the folder, and monitors it there with a new limit.</summary>
    public void MoveFolder(string target, long newMaxBytes)
    {
        lock (moving)
        {
            Directory.Move(folder, target);
            folder = target;
            maxBytes = newMaxBytes;
        }
    }

    private string? Measure()
    {
        if (free(folder) < minFreeBytes)
        {
            ReachedLimit = DescribeShortage();
            return ReachedLimit.Cause;
        }

        var taken = 0L;
        try
        {
            foreach (var bytes in new FileSystemEnumerable<long>(folder,
                (ref FileSystemEntry entry) => (entry.IsDirectory ? 0 : entry.Length) + Block, Everything))
            {
                taken += bytes;
                if (taken > maxBytes)
                    return $"the site stopped it because it wrote more than the allowed {Readable.Bytes(maxBytes)}";
            }
        }
        catch (Exception fault) when (fault is UnauthorizedAccessException or IOException)
        {
            return "the site stopped it because its folder is unreadable";
        }

        return null;
    }

    private MachineLimit DescribeShortage()
    {
        var shortage = $"had less than {Readable.Bytes(minFreeBytes)} left";
        if (TemporarySpace.Contains(folder))
            return new($"it was stopped because the temporary folder '{TemporarySpace.Root}' {shortage}", TemporarySpace.Remedy);
        return new($"the site stopped it because the disk of its job folder '{folder}' {shortage}", "Free some space, then try again.");
    }
}
