using System.Runtime.InteropServices;

namespace Lamella.Bench;

/// <summary>What the benchmarks with a command line of their own share.</summary>
internal static class BenchCommand
{
    /// <summary>Runs a command that a signal stops cleanly.</summary>
    /// <returns>Its exit code; 2 for invalid arguments or after an interruption.</returns>
    public static async Task<int> RunAsync(Func<CancellationToken, Task<int>> command)
    {
        using var stop = new CancellationTokenSource();
        using var interrupted = PosixSignalRegistration.Create(PosixSignal.SIGINT, Stop);
        using var terminated = PosixSignalRegistration.Create(PosixSignal.SIGTERM, Stop);
        try
        {
            return await command(stop.Token);
        }
        catch (Exception fault) when (fault is ArgumentException or OperationCanceledException)
        {
            await Console.Error.WriteLineAsync(stop.IsCancellationRequested ? "Stopped." : fault.Message);
            return 2;
        }

        void Stop(PosixSignalContext signal)
        {
            signal.Cancel = !stop.IsCancellationRequested;
            stop.Cancel();
        }
    }

    /// <summary>Creates the folder that <c>--out</c> names, or else a temporary one.</summary>
    /// <exception cref="ArgumentException">The folder is in use.</exception>
    public static string CreateFolder(string? output, string command)
    {
        if (output is null)
            return Directory.CreateTempSubdirectory($"lamella-{command}-").FullName;
        if (File.Exists(output) || (Directory.Exists(output) && Directory.EnumerateFileSystemEntries(output).Any()))
            throw new ArgumentException($"{output} is in use. Choose a new or empty folder with --out.");
        return Directory.CreateDirectory(output).FullName;
    }
}
