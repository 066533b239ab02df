using System.Diagnostics;

namespace Lamella.Bench;

/// <summary>What a command used from its start to its end. Linux only.</summary>
/// <param name="ProcessorSeconds">User and system time of all its threads.</param>
/// <param name="Seconds">Elapsed time.</param>
/// <param name="Mebibytes">Peak resident memory.</param>
internal sealed record ProcessCost(double ProcessorSeconds, double Seconds, double Mebibytes)
{
    /// <summary>Runs a shell command with further arguments.</summary>
    public static ProcessCost Measure(string command, params string[] arguments)
    {
        var (before, watch, peak) = (ReadChildSeconds(), Stopwatch.StartNew(), 0.0);
        using var process = Process.Start("/bin/sh", ["-c", $"exec {command} \"$@\" >/dev/null", "sh", .. arguments]);
        while (!process.WaitForExit(100))
            peak = Math.Max(peak, ReadPeak(process.Id));
        return process.ExitCode == 0 ? new ProcessCost(ReadChildSeconds() - before, watch.Elapsed.TotalSeconds, peak)
            : throw new InvalidOperationException($"'{command}' ended with exit code {process.ExitCode}.");
    }

    /// <summary>Reads cutime and cstime (proc_pid_stat(5)), which count hundredths of a second.</summary>
    private static double ReadChildSeconds() =>
        File.ReadAllText("/proc/self/stat").Split(") ")[^1].Split(' ')[13..15].Sum(long.Parse) / 100.0;

    private static double ReadPeak(int process)
    {
        try
        {
            return PeakMemory.Parse(File.ReadLines($"/proc/{process}/status")) ?? 0;
        }
        catch (IOException)
        {
            // The process has ended.
            return 0;
        }
    }
}
