using System.Runtime.InteropServices;

namespace Lamella.Learning;

/// <summary>Loads libtorch for NVIDIA cards in place of the one for processors, which is part of the program.</summary>
internal static class CudaLibraries
{
    private const string Engine = "libtorch_cpu.so";

    /// <summary>Gets the libraries of CUDA 12 that libtorch needs and its archive lacks. The second needs the first.</summary>
    internal static ImmutableArray<string> Dependencies { get; } =
        ["libnvJitLink.so.12", "libcusparse.so.12", "libcufft.so.11", "libcurand.so.10"];

    /// <exception cref="DllNotFoundException">A library is missing, or does not load; the message names all such dependencies.</exception>
    public static void Load(string folder)
    {
        var faults = Dependencies.Select(name => LoadDependency(folder, name)).OfType<string>().ToList();
        try
        {
            // TorchSharp asks for this library of the program by its path, and for all others by name.
            var folders = (AppContext.GetData("NATIVE_DLL_SEARCH_DIRECTORIES") as string ?? "").Split(Path.PathSeparator);
            LoadAs(Path.Combine(folder, Engine), folders.Select(f => Path.Combine(f, Engine)).FirstOrDefault(File.Exists) ?? Engine);
            LoaderFault.Load(Path.Combine(folder, TrainingRuntime.Library));
        }
        catch (DllNotFoundException fault)
        {
            // Only a failure shows that they are needed: another build of libtorch may contain them.
            var advice = faults.Count == 0 ? "" : $"{string.Join(", ", faults)}. Copy these from CUDA 12.8 into that folder; ";
            throw new DllNotFoundException($"{advice}the loader reports: {LoaderFault.Describe(fault)}", fault);
        }
    }

    /// <summary>
    /// Loads a library in place of another: whoever loads that one later gets this one. The system's loader compares a path with the names
    /// of loaded libraries before it opens the file. In glibc, a library's handle points to its address and its name.
    /// </summary>
    internal static unsafe nint LoadAs(string file, string replaced)
    {
        var library = LoaderFault.Load(file);
        ((nint*)library)[1] = Marshal.StringToCoTaskMemUTF8(replaced);
        return library;
    }

    /// <summary>Loads a library from the folder or else the system, so that libtorch finds it by name; returns why that failed.</summary>
    private static string? LoadDependency(string folder, string name)
    {
        var file = new FileInfo(Path.Combine(folder, name));
        return NativeLibrary.TryLoad(file.FullName, out _) || NativeLibrary.TryLoad(name, out _) ? null
            : $"{name} {(file.LinkTarget is not null ? "is a link that does not load" : file.Exists ? "does not load" : "is missing")}";
    }
}
