using System.Runtime.InteropServices;

namespace Lamella.Transport;

/// <summary>Looks up accounts by the system's name service, which also knows those of a directory such as LDAP (getpwuid_r(3)).</summary>
internal static class SystemAccounts
{
    /// <summary>Room for a <c>struct passwd</c> on any system, and for the texts to which it points.</summary>
    private const int EntryBytes = 256, TextBytes = 1 << 16;

    /// <summary>Gets the name of an account; null if it has none, or if the directory is unreachable.</summary>
    public static string? FindName(uint user)
    {
        if (OperatingSystem.IsWindows())
            return null;
        var memory = Marshal.AllocHGlobal(EntryBytes + TextBytes);
        try
        {
            var error = GetEntry(user, memory, memory + EntryBytes, TextBytes, out var entry);
            if (error != 0 || entry == 0)
                return null;

            // The name is the entry's first field.
            return Marshal.PtrToStringUTF8(Marshal.ReadIntPtr(entry));
        }
        finally
        {
            Marshal.FreeHGlobal(memory);
        }
    }

    [DllImport("libc", EntryPoint = "getpwuid_r")]
    [DefaultDllImportSearchPaths(DllImportSearchPath.SafeDirectories)]
    private static extern int GetEntry(uint user, nint entry, nint texts, nuint textBytes, out nint found);
}
