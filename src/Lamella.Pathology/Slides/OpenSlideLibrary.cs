using System.Reflection;
using System.Runtime.InteropServices;

namespace Lamella.Pathology;

/// <summary>Finds libopenslide: the system's, or else that of an offline bundle.</summary>
public static class OpenSlideLibrary
{
    private static readonly string[] Names = OperatingSystem.IsWindows() ? ["libopenslide-1.dll", "libopenslide-0.dll"]
        : OperatingSystem.IsMacOS() ? ["libopenslide.1.dylib", "libopenslide.0.dylib"]
        : ["libopenslide.so.1", "libopenslide.so.0"];

    private static readonly Lazy<(nint Handle, Version? Version)> Loaded = new(Load);

    /// <summary>Gets the version; null if the library is missing.</summary>
    public static Version? Version => Loaded.Value.Version;

    /// <summary>Gets the address of a function in OpenSlide or its dependencies; 0 if it is missing.</summary>
    internal static nint FindFunction(string name) =>
        Loaded.Value.Handle != 0 && NativeLibrary.TryGetExport(Loaded.Value.Handle, name, out var address) ? address : 0;

    /// <summary>Checks that the library is installed.</summary>
    /// <exception cref="LamellaException">The library is not installed.</exception>
    internal static void Require()
    {
        if (Version is null)
            throw new LamellaException(
                ErrorCodes.SlideLibraryMissing,
                "The slide library OpenSlide is not installed.",
                "On Debian: apt-get install libopenslide0 (or libopenslide1, which is version 4). On Windows and macOS: install "
                    + "libopenslide in the library search path. Plain PNG, JPEG and TIFF images work without it.");
    }

    private static (nint Handle, Version? Version) Load()
    {
        var handle = Names.Select(name => NativeLibrary.TryLoad(name, out var found) ? found : 0).FirstOrDefault(found => found != 0);
        if (handle == 0)
            handle = BundledLibraries.Load(AppContext.BaseDirectory);
        NativeLibrary.SetDllImportResolver(Assembly.GetExecutingAssembly(), (name, _, _) => name == OpenSlideNative.Library ? handle : 0);
        if (handle == 0)
            return (0, null);
        var text = Marshal.PtrToStringUTF8(OpenSlideNative.GetVersion()) ?? "";
        // Versions may carry a suffix, as in 3.4.1+dfsg.
        var number = new string([.. text.TakeWhile(c => char.IsAsciiDigit(c) || c == '.')]).Trim('.');
        return (handle, Version.TryParse(number, out var version) ? version : new Version(3, 4, 1));
    }
}
