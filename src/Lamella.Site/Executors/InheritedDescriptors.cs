using System.Runtime.InteropServices;

namespace Lamella.Site;

internal static class InheritedDescriptors
{
    /// <summary>
    /// Marks every descriptor but the standard ones as close-on-exec: what this process has inherited must not reach a worker.
    /// </summary>
    public static void CloseOnExec()
    {
        const int SetFlags = 2, CloseFlag = 1;
        if (!OperatingSystem.IsLinux())
            return;
        foreach (var descriptor in Directory.EnumerateFileSystemEntries("/proc/self/fd").Select(f => int.Parse(Path.GetFileName(f))))
        {
            if (descriptor > 2)
                _ = SetDescriptor(descriptor, SetFlags, CloseFlag);
        }
    }

    [DllImport("libc", EntryPoint = "fcntl")]
    private static extern int SetDescriptor(int descriptor, int command, int flags);
}
