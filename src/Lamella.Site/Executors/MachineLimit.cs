using System.Runtime.InteropServices;

namespace Lamella.Site;

/// <summary>A limit of the machine that has ended a worker, so that its input is not to blame.</summary>
/// <param name="Cause">Why the worker ended, as the end of a sentence.</param>
/// <param name="Remedy">What to do.</param>
internal sealed record MachineLimit(string Cause, string Remedy)
{
    /// <summary>RLIMIT_CPU on Linux and macOS.</summary>
    private const int ProcessorTimeResource = 0;

    /// <summary>Gets the processor time that each process may use, which workers inherit; null without a limit.</summary>
    public static TimeSpan? ReadMaxProcessorTime()
    {
        // The soft limit in seconds, and the hard one. The largest number means none.
        var limits = new ulong[2];
        if (OperatingSystem.IsWindows() || GetLimit(ProcessorTimeResource, limits) != 0 || limits[0] > int.MaxValue)
            return null;
        return TimeSpan.FromSeconds(limits[0]);
    }

    /// <summary>Warns of a limit on processor time before work begins.</summary>
    public static string DescribeProcessorTime(TimeSpan maxTime) =>
        $"This machine ends a process after {maxTime.TotalSeconds:N0} s of processor time (ulimit -t). Use a compute node for long work.";

    /// <summary>Finds the limit that has ended a process; null if its exit code has another reason.</summary>
    /// <param name="maxTime">The limit on its processor time; null for none.</param>
    /// <param name="possibleTime">The processor time that it can have used at most.</param>
    public static MachineLimit? Find(int exit, TimeSpan? maxTime, TimeSpan possibleTime)
    {
        if (exit == WorkerExitCodes.FileTooLarge)
            return new(WorkerExitCodes.Describe(exit), "Raise that limit, or use another machine.");
        if (maxTime is not { } limit)
            return null;

        // At the hard limit, the kernel sends the same signal as for want of memory.
        var isOverTime = exit == WorkerExitCodes.OverTime || (exit == WorkerExitCodes.Killed && possibleTime >= limit);
        if (!isOverTime)
            return null;

        var cause = $"it was killed, and this machine allows a process only {limit.TotalSeconds:N0} s of processor time (ulimit -t)";
        return new(cause, "Use a compute node or another machine without this limit. Finished work is kept.");
    }

    [DllImport("libc", EntryPoint = "getrlimit")]
    private static extern int GetLimit(int resource, [Out] ulong[] limits);
}
