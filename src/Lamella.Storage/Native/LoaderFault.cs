using System.Runtime.InteropServices;
using System.Text.RegularExpressions;

namespace Lamella.Storage;

/// <summary>Reports why a native library does not load, in the words of the system's loader.</summary>
internal static partial class LoaderFault
{
    /// <summary>Gets what the libraries that come with Lamella need from this system.</summary>
    public static string Remedy
    {
        get
        {
            if (OperatingSystem.IsWindows())
                return "Install the Visual C++ runtime: winget install Microsoft.VCRedist.2015+.x64. If it is there, reinstall Lamella.";
            if (OperatingSystem.IsMacOS())
                return "Use macOS 15 or newer on Apple silicon. If the message names libomp, install it: brew install libomp.";
            return "If a file of Lamella is missing or damaged, reinstall Lamella. It needs x86-64 with glibc 2.34 and libstdc++ 11 or "
                + "newer; on an older system, use the container (docs/guides/administrator/containers.md).";
        }
    }

    /// <summary>Loads a library by its path, or by its name in the system.</summary>
    /// <exception cref="DllNotFoundException">It fails. Only the second call's error has the loader's words.</exception>
    public static nint Load(string file)
    {
        if (NativeLibrary.TryLoad(file, out var library))
            return library;

        // .NET would name the path behind a folder of its own.
        if (Path.IsPathRooted(file) && !File.Exists(file))
            throw new DllNotFoundException($"{file}: no such file or directory");
        return NativeLibrary.Load(file, typeof(LoaderFault).Assembly, DllImportSearchPath.SafeDirectories);
    }

    /// <summary>Gets the error for an exception that a library's failure to load has caused; null for any other.</summary>
    public static LamellaException? Find(Exception fault) => fault.GetBaseException() is DllNotFoundException
        ? new LamellaException(ErrorCodes.EngineUnavailable, $"A native library does not load: {Describe(fault)}.", Remedy, fault)
        : null;

    /// <summary>Gets the cause as one line.</summary>
    public static string Describe(Exception fault)
    {
        var message = fault.GetBaseException().Message;
        var lines = message.Split('\n', StringSplitOptions.RemoveEmptyEntries | StringSplitOptions.TrimEntries);
        if (lines.Length < 2)
            return message.Trim().TrimEnd('.');

        // .NET names the library, and adds the loader's answer for each file that it tried. Most of those files do not exist.
        var name = QuotedName().Match(lines[0]).Groups[1].Value;
        return lines.Skip(1).FirstOrDefault(line => !IsAbsent(name, line)) ?? lines[1];
    }

    /// <summary>Gets whether the loader's answer says that the library itself is missing, as opposed to one that it needs.</summary>
    public static bool IsAbsent(string library, string answer) =>
        answer.Contains(library) && answer.Contains("no such file", StringComparison.OrdinalIgnoreCase)
            && !answer.Contains("Library not loaded");

    [GeneratedRegex("'([^']+)'")]
    private static partial Regex QuotedName();
}
