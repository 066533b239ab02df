namespace Lamella.Storage;

/// <summary>Tells a lock that another program holds from a file system without locks, and both from other errors.</summary>
internal static class FileLocks
{
    /// <summary>What to do about a file system without locks.</summary>
    public const string Remedy = "Use a folder on a local disk, or ask the administrator to enable locks: Lustre needs the mount option "
        + "flock, and NFS its lock service.";

    // Linux's errors for a file system without locks.
    private const int NoLocks = 37, NotImplemented = 38, NotSupported = 95;

    private const int LinuxWouldBlock = 11, MacWouldBlock = 35;
    private const int WindowsSharingViolation = unchecked((int)0x80070020), WindowsLockViolation = unchecked((int)0x80070021);

    /// <summary>Gets whether opening a file failed because another program has reserved it.</summary>
    public static bool IsHeld(IOException fault)
    {
        if (OperatingSystem.IsWindows())
            return fault.HResult is WindowsSharingViolation or WindowsLockViolation;
        return fault.HResult == (OperatingSystem.IsMacOS() ? MacWouldBlock : LinuxWouldBlock);
    }

    /// <summary>Checks that an open file's file system has the locks that SQLite needs.</summary>
    /// <param name="subject">The role and path of what needs them, such as "the store 'x'".</param>
    /// <exception cref="LamellaException">It has none.</exception>
    public static void Require(FileStream file, string subject)
    {
        if (!OperatingSystem.IsLinux())
            return;
        try
        {
            file.Lock(0, 1);
            file.Unlock(0, 1);
        }
        catch (IOException fault) when (fault.HResult is NoLocks or NotImplemented or NotSupported)
        {
            throw CreateFault(subject, fault);
        }
        catch (IOException)
        {
            // On NFS, this lock conflicts with the caller's own reservation of the file. So locks work.
        }
    }

    /// <summary>Creates the error for a file system without locks.</summary>
    /// <param name="subject">The role and path of what needs them.</param>
    public static LamellaException CreateFault(string subject, Exception inner) =>
        new(ErrorCodes.LocksMissing, $"The file system of {subject} has no file locks. The files are undamaged.", Remedy, inner);
}
