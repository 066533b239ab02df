using System.Reflection;
using System.Runtime.InteropServices;

namespace Lamella.Pathology;

/// <summary>Finds libopenslide: the system's, or else that of an offline bundle.</summary>
/// <remarks>
/// The binding is our own, so that it can use the system's library, which a hospital patches. A file that OpenSlide knows and
/// refuses must not go to libvips, which would take a truncated file for a whole slide. DICOM has its own reader, because OpenSlide
/// 3 lacks one.
/// </remarks>
internal static class OpenSlideLibrary
{
    private static readonly string[] Names = OperatingSystem.IsWindows() ? ["libopenslide-1.dll", "libopenslide-0.dll"]
        : OperatingSystem.IsMacOS() ? ["libopenslide.1.dylib", "libopenslide.0.dylib"]
        : ["libopenslide.so.1", "libopenslide.so.0"];

    private static readonly Lazy<InstalledLibrary> Loaded = new(Load);
    private static readonly Lazy<Version?> LoadedVersion = new(ReadVersion);

    /// <summary>Gets the version; null if the library is missing.</summary>
    public static Version? Version => LoadedVersion.Value;

    /// <summary>Gets why the library is unavailable, as a sentence; null if it loads.</summary>
    internal static string? Fault => Loaded.Value.Handle == 0 ? $"The slide library OpenSlide {Loaded.Value.Failure}" : null;

    /// <summary>Gets the address of a function in OpenSlide or its dependencies; 0 if it is missing.</summary>
    internal static nint FindFunction(string name) =>
        Loaded.Value.Handle != 0 && NativeLibrary.TryGetExport(Loaded.Value.Handle, name, out var address) ? address : 0;

    /// <summary>Checks that the library loads.</summary>
    /// <exception cref="LamellaException">The library is not installed, or does not load.</exception>
    internal static void Require()
    {
        if (Fault is { } fault)
            throw new LamellaException(ErrorCodes.SlideLibraryMissing, fault,
                $"{SystemPackage.OpenSlide.Advice} Plain PNG, JPEG and TIFF images work without it.");
    }

    private static InstalledLibrary Load()
    {
        var library = InstalledLibrary.Load(Names);
        try
        {
            if (library.Handle == 0)
                library = library with { Handle = BundledLibraries.Load(AppContext.BaseDirectory) };
        }
        catch (DllNotFoundException fault)
        {
            library = library with { Cause = LoaderFault.Describe(fault) };
        }

        NativeLibrary.SetDllImportResolver(Assembly.GetExecutingAssembly(),
            (name, _, _) => name == OpenSlideNative.Library ? library.Handle : 0);
        return library;
    }

    private static Version? ReadVersion()
    {
        if (Loaded.Value.Handle == 0)
            return null;
        var text = Marshal.PtrToStringUTF8(OpenSlideNative.GetVersion()) ?? "";
        // Versions may carry a suffix, as in 3.4.1+dfsg.
        var number = new string([.. text.TakeWhile(c => char.IsAsciiDigit(c) || c == '.')]).Trim('.');
        return Version.TryParse(number, out var version) ? version : new Version(3, 4, 1);
    }
}
