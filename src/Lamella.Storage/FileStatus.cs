using System.Runtime.InteropServices;
using Microsoft.Win32.SafeHandles;

namespace Lamella.Storage;

/// <summary>Contains a file's attributes.</summary>
/// <param name="Owner">The owner's user id; 0 on systems without user ids.</param>
/// <param name="Place">The inode number.</param>
/// <param name="Changed">Time of the last change of content or attributes.</param>
internal readonly record struct FileStatus(uint Owner, ulong Place, long Length, (long Seconds, uint Nanoseconds) Changed)
{
    private const int AtWorkingFolder = -100, EmptyPath = 0x1000, Basic = 0x7ff, Birth = 0x800, Bytes = 256;
    private const int OwnerAt = 20, PlaceAt = 32, LengthAt = 40, BirthAt = 80, ChangedAt = 96;

    /// <summary>Gets the status of a file or folder, with links resolved; null when it is unreadable.</summary>
    public static FileStatus? Of(string path)
    {
        if (!OperatingSystem.IsLinux())
            return new FileInfo(path) is { Exists: true } file ? new FileStatus(0, 0, file.Length, (file.LastWriteTimeUtc.Ticks, 0)) : null;
        return Of(AtWorkingFolder, path, 0);
    }

    /// <summary>Gets the status of files that lie directly in a folder. The system then looks up the folder's path only once.</summary>
    internal static FileStatus?[] OfFilesIn(string folder, IEnumerable<string> files)
    {
        using var opened = OperatingSystem.IsLinux() ? Disk.OpenFolder(folder) : null;
        if (opened is null)
            return [.. files.Select(Of)];
        var start = (int)opened.DangerousGetHandle();
        return [.. files.Select(file => Of(start, file[folder.Length..].TrimStart('/'), flags: 0))];
    }

    /// <summary>Gets the status of an open file; null when it is unreadable.</summary>
    internal static FileStatus? Of(SafeFileHandle file) => OperatingSystem.IsLinux() ? Of((int)file.DangerousGetHandle(), "", EmptyPath)
        : new FileStatus(0, 0, RandomAccess.GetLength(file), (File.GetLastWriteTimeUtc(file).Ticks, 0));

    /// <summary>Gets a text that stays with a file through renaming and restarts, and that a copy of it does not have.</summary>
    public static string GetIdentity(SafeFileHandle file)
    {
        var status = new byte[Bytes];
        return OperatingSystem.IsLinux() && ReadStatus((int)file.DangerousGetHandle(), "", EmptyPath, Basic | Birth, status) == 0
            ? Convert.ToHexStringLower([.. status.AsSpan(PlaceAt, sizeof(ulong)), .. status.AsSpan(BirthAt, sizeof(long) + sizeof(uint))])
            : "";
    }

    private static FileStatus? Of(int start, string path, int flags)
    {
        var status = new byte[Bytes];
        return ReadStatus(start, path, flags, Basic, status) == 0
            ? new FileStatus(Read<uint>(OwnerAt), Read<ulong>(PlaceAt), Read<long>(LengthAt),
                (Read<long>(ChangedAt), Read<uint>(ChangedAt + sizeof(long))))
            : null;

        T Read<T>(int at)
            where T : struct => MemoryMarshal.Read<T>(status.AsSpan(at));
    }

    /// <summary>Calls statx(2), whose result has the same layout on every processor.</summary>
    [DllImport("libc", EntryPoint = "statx", SetLastError = true, CharSet = CharSet.Ansi, BestFitMapping = false,
        ThrowOnUnmappableChar = true)]
    private static extern int ReadStatus(int start, [MarshalAs(UnmanagedType.LPUTF8Str)] string path, int flags, uint mask, byte[] status);
}
