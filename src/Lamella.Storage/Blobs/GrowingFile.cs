using System.Runtime.InteropServices;
using Microsoft.Win32.SafeHandles;

namespace Lamella.Storage;

/// <summary>Appends to a file. The disk writes while more bytes arrive, so that the flush at the end is short.</summary>
internal sealed class GrowingFile : IDisposable
{
    private const int BacklogBytes = 8 << 20;

    private readonly string path;
    private long started;

    public GrowingFile(string path, FileMode mode)
    {
        this.path = path;
        Handle = File.OpenHandle(path, mode, FileAccess.ReadWrite, FileShare.None);
        Length = RandomAccess.GetLength(Handle);
    }

    public SafeFileHandle Handle { get; }

    public long Length { get; private set; }

    /// <exception cref="LamellaException">The disk is full (<see cref="ErrorCodes.DiskFull"/>); the file is unchanged.</exception>
    public void Append(ReadOnlySpan<byte> bytes)
    {
        try
        {
            RandomAccess.Write(Handle, bytes, Length);
        }
        catch (Exception fault) when (Disk.IsFull(fault))
        {
            RandomAccess.SetLength(Handle, Length);
            throw Disk.CreateDiskFullException(path, fault);
        }

        Length += bytes.Length;
        if (Length - started < BacklogBytes || !OperatingSystem.IsLinux())
            return;

        // This only starts the writing; FlushAndClose reports its errors.
        const uint StartWriting = 2;
        _ = SyncRange((int)Handle.DangerousGetHandle(), started, Length - started, StartWriting);
        started = Length;
    }

    /// <exception cref="LamellaException">The disk is full (<see cref="ErrorCodes.DiskFull"/>).</exception>
    public void FlushAndClose()
    {
        Disk.RunGuarded(path, () => RandomAccess.FlushToDisk(Handle));
        Dispose();
    }

    public void Dispose() => Handle.Dispose();

    [DllImport("libc", EntryPoint = "sync_file_range")]
    private static extern int SyncRange(int descriptor, long offset, long count, uint flags);
}
