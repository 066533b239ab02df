using System.Runtime.InteropServices;

namespace Lamella.Pathology;

/// <summary>Recognises pipes and devices. They are never opened, because that can wait for ever.</summary>
internal static partial class SpecialFile
{
    private const int AtWorkingFolder = -100, StatusBytes = 256, ModeAt = 28, TypeBits = 0xF000, Regular = 0x8000;
    private const uint WantsType = 1;

    /// <summary>Returns true for a pipe, socket or device, or a link to one; where the system does not say, for any empty file.</summary>
    /// <exception cref="FileNotFoundException">The file is missing.</exception>
    public static bool Is(string path)
    {
        if (SlideOpener.Resolve(path).Length > 0 || OperatingSystem.IsWindows())
            return false;
        var status = new byte[StatusBytes];
        return !OperatingSystem.IsLinux() || ReadStatus(AtWorkingFolder, path, 0, WantsType, status) != 0
            || (BitConverter.ToUInt16(status, ModeAt) & TypeBits) != Regular;
    }

    [LibraryImport("libc", EntryPoint = "statx", StringMarshalling = StringMarshalling.Utf8)]
    private static partial int ReadStatus(int start, string path, int flags, uint mask, [Out] byte[] status);
}
