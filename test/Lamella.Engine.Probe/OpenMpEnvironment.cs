using System.Runtime.InteropServices;
using Lamella.Storage;

namespace Lamella.Engine.Probe;

/// <summary>
/// Checks the environment variables that set the thread pool sizes of libgomp and MKL. Both read the environment that the process was
/// started with, so only a parent process can set them.
/// </summary>
internal static unsafe class OpenMpEnvironment
{
    private const string StartEnvironment = "/proc/self/environ";
    private const string Maps = "/proc/self/maps";

    /// <summary>
    /// Gets whether this process was started with <see cref="ThreadVariables"/> for that number of threads; true if unknown (not Linux).
    /// </summary>
    public static bool IsInForce(int threads)
    {
        if (!File.Exists(StartEnvironment))
            return true;
        var started = File.ReadAllText(StartEnvironment).Split('\0', StringSplitOptions.RemoveEmptyEntries).ToHashSet();
        return ThreadVariables.Create(threads).All(v => started.Contains($"{v.Key}={v.Value}"));
    }

    /// <summary>Gets the number of threads that libgomp gives a new thread; 0 without libgomp.</summary>
    public static int OpenMpThreads()
    {
        TorchEngine.Load();
        if (!File.Exists(Maps) || LoadedLibrary() is not { } path || !NativeLibrary.TryLoad(path, out var library))
            return 0;
        var ask = (delegate* unmanaged<int>)NativeLibrary.GetExport(library, "omp_get_max_threads");
        var threads = 0;
        // Asks on a new thread, which starts from the environment; the calling thread may have its own number.
        var asker = new Thread(() => threads = ask());
        asker.Start();
        asker.Join();
        return threads;
    }

    private static string? LoadedLibrary() => File.ReadLines(Maps)
        .Select(line => line.IndexOf('/') is >= 0 and var at ? line[at..] : "")
        .FirstOrDefault(path => Path.GetFileName(path).StartsWith("libgomp", StringComparison.Ordinal));
}
