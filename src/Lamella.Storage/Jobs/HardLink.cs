using System.Runtime.InteropServices;

namespace Lamella.Storage;

/// <summary>Gives a file a second name.</summary>
internal static class HardLink
{
    /// <summary>Links a file, or copies it where the system or the disk has no links, or the target is on another disk.</summary>
    public static void CreateOrCopy(string file, string target)
    {
        if (OperatingSystem.IsWindows() || new FileInfo(file).LinkTarget is not null || Link(file, target) != 0)
            File.Copy(file, target);
    }

    [DllImport("libc", EntryPoint = "link", CharSet = CharSet.Ansi, BestFitMapping = false, ThrowOnUnmappableChar = true)]
    private static extern int Link([MarshalAs(UnmanagedType.LPUTF8Str)] string file, [MarshalAs(UnmanagedType.LPUTF8Str)] string target);
}
