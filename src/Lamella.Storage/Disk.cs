using System.Reflection;
using System.Runtime.InteropServices;
using Microsoft.Win32.SafeHandles;

namespace Lamella.Storage;

/// <summary>Writes to disk durably, and reports full disks.</summary>
internal static class Disk
{
    private const int ReadOnlyFlag = 0;
    private const int NoSpace = 28, ReadOnlyDisk = 30, OverQuota = 122, WindowsDiskFull = unchecked((int)0x80070070);

    /// <summary>The errors by which a file system says that it cannot flush folders: EBADF, EINVAL, ENOSYS and EOPNOTSUPP.</summary>
    private static readonly int[] FlushUnsupported = OperatingSystem.IsMacOS() ? [9, 22, 78, 45] : [9, 22, 38, 95];

    /// <summary>Gets whether the disk is full or not writable.</summary>
    public static bool IsFull(Exception fault) => fault switch
    {
        // The HDF5 writer uses reflection, which wraps the disk's exception.
        TargetInvocationException { InnerException: { } inner } => IsFull(inner),
        UnauthorizedAccessException or PathTooLongException
            or IOException { HResult: NoSpace or ReadOnlyDisk or OverQuota or WindowsDiskFull } => true,
        _ => false,
    };

    /// <summary>Gets the error for a full or read-only disk.</summary>
    public static LamellaException CreateDiskFullException(string path, Exception fault)
    {
        var cause = fault is TargetInvocationException { InnerException: { } inner } ? inner : fault;
        if (TemporarySpace.Contains(path))
            return TemporarySpace.CreateFault($"is unusable: {cause.Message}", fault);
        return new LamellaException(ErrorCodes.DiskFull, $"Writing '{path}' failed: {cause.Message}", GetRemedy(cause), fault);
    }

    /// <summary>Gets what to do about a disk that is full or not writable.</summary>
    internal static string GetRemedy(Exception cause) => cause switch
    {
        UnauthorizedAccessException => "Give this account permission to write there, or use another folder.",
        PathTooLongException => "Use a shorter name, or a folder with a shorter path.",
        IOException { HResult: ReadOnlyDisk } => "Use a folder on a writable disk, or ask the administrator why this one is read-only.",
        IOException { HResult: OverQuota } => "Delete some of this account's files, or ask for a larger quota. Then repeat the command.",
        _ => "Free some space. Sites and coordinators then continue by themselves; repeat any other command.",
    };

    /// <summary>Lets only this user open what the process and its children create from now on, also through native libraries.</summary>
    internal static void KeepNewFilesPrivate()
    {
        // The mask 077: nothing for the group, and nothing for others.
        const int GroupAndOthers = 0b000_111_111;
        if (!OperatingSystem.IsWindows())
            _ = SetCreationMask(GroupAndOthers);
    }

    /// <summary>Lets only the owner open an existing folder.</summary>
    /// <param name="role">What the folder is for, such as "output folder".</param>
    /// <param name="remedy">What to do if its permissions cannot be changed.</param>
    internal static void MakePrivate(string folder, string role, string remedy)
    {
        const UnixFileMode OwnerOnly = UnixFileMode.UserRead | UnixFileMode.UserWrite | UnixFileMode.UserExecute;
        if (OperatingSystem.IsWindows() || File.GetUnixFileMode(folder) == OwnerOnly)
            return;
        try
        {
            File.SetUnixFileMode(folder, OwnerOnly);
        }
        catch (UnauthorizedAccessException fault)
        {
            throw new LamellaException(ErrorCodes.DiskFull, $"Closing the {role} '{folder}' to other users failed: it belongs to another "
                + "user, or its file system has fixed permissions.", remedy, fault);
        }
    }

    /// <summary>Runs a disk operation, and reports a full disk as <see cref="ErrorCodes.DiskFull"/>.</summary>
    internal static void RunGuarded(string path, Action act)
    {
        try
        {
            act();
        }
        catch (Exception fault) when (IsFull(fault))
        {
            throw CreateDiskFullException(path, fault);
        }
    }

    /// <summary>Creates a folder and its missing parents durably. Only their owner can open them.</summary>
    internal static void CreateFolder(string folder)
    {
        if (Directory.Exists(folder))
            return;
        var parent = Path.GetDirectoryName(folder);
        if (parent is not null)
            CreateFolder(parent);
        if (!OperatingSystem.IsWindows())
            Directory.CreateDirectory(folder, UnixFileMode.UserRead | UnixFileMode.UserWrite | UnixFileMode.UserExecute);
        else
            Directory.CreateDirectory(folder);
        if (parent is not null)
            FlushFolder(parent);
    }

    /// <summary>Renames a flushed file durably.</summary>
    internal static void RenameDurably(string temporary, string path)
    {
        File.Move(temporary, path, overwrite: true);
        FlushFolder(Path.GetDirectoryName(path)!);
    }

    /// <summary>Deletes an unfinished file; ignores errors, because the first one is reported.</summary>
    internal static void DeleteTemporary(string temporary)
    {
        try
        {
            File.Delete(temporary);
        }
        catch (Exception fault) when (fault is IOException or UnauthorizedAccessException)
        {
        }
    }

    /// <summary>
    /// Flushes a folder, which makes a rename durable. Unix only; .NET has no method for it, and other file systems do it themselves.
    /// </summary>
    internal static void FlushFolder(string folder)
    {
        if (OperatingSystem.IsWindows())
            return;
        using var opened = OpenFolder(folder);
        if (opened is null)
            return;
        var flushed = FlushFile((int)opened.DangerousGetHandle());
        var error = Marshal.GetLastPInvokeError();

        // Some network file systems cannot flush folders. Their server decides when a rename is durable.
        if (flushed != 0 && !FlushUnsupported.Contains(error))
            throw new IOException($"Flushing the folder '{folder}' to disk failed: {Marshal.GetPInvokeErrorMessage(error)}.", error);
    }

    /// <summary>Opens a folder on Unix, so that no worker inherits it on Linux; null if it cannot be read.</summary>
    internal static SafeFileHandle? OpenFolder(string folder)
    {
        const int CloseOnExecute = 0x80000;
        var descriptor = OpenFile(folder, OperatingSystem.IsLinux() ? ReadOnlyFlag | CloseOnExecute : ReadOnlyFlag);
        return descriptor < 0 ? null : new SafeFileHandle(descriptor, ownsHandle: true);
    }

    [DllImport("libc", EntryPoint = "open", SetLastError = true, CharSet = CharSet.Ansi, BestFitMapping = false,
        ThrowOnUnmappableChar = true)]
    private static extern int OpenFile([MarshalAs(UnmanagedType.LPUTF8Str)] string path, int flags);

    [DllImport("libc", EntryPoint = "umask")]
    private static extern int SetCreationMask(int mask);

    [DllImport("libc", EntryPoint = "fsync", SetLastError = true)]
    private static extern int FlushFile(int descriptor);
}
