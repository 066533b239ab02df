namespace Lamella.Site;

/// <summary>Describes exit codes.</summary>
internal static class WorkerExitCodes
{
    private const int BySignal = 128, Abort = 6, Kill = 9, Segment = 11, Terminate = 15, BadCall = 31;

    /// <summary>Gets whether a process was ended from outside.</summary>
    public static bool IsEndedByOthers(int exit) => exit is BySignal + Terminate or BySignal + Kill;

    /// <summary>Gets the reason why a process ended.</summary>
    public static string Describe(int exit) => exit switch
    {
        0 => "it ended without a result",
        BySignal + BadCall =>
            "the system call filter stopped it: it tried to access the network, keys or other processes, or to start a process",
        BySignal + Kill => "it was killed (signal 9) by a user, or because the machine ran out of memory",
        BySignal + Abort => "it aborted (signal 6)",
        BySignal + Segment => "it crashed (signal 11)",
        BySignal + Terminate => "it was terminated (signal 15)",
        _ => $"it ended with exit code {exit}",
    };
}
