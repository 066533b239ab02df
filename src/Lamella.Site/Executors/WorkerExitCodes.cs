namespace Lamella.Site;

/// <summary>Describes exit codes.</summary>
internal static class WorkerExitCodes
{
    /// <summary>The exit codes after SIGKILL, SIGXCPU and SIGXFSZ.</summary>
    public const int Killed = BySignal + Kill, OverTime = BySignal + 24, FileTooLarge = BySignal + 25;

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
        OverTime => "it reached the limit on processor time (ulimit -t)",
        FileTooLarge => "a file grew beyond this account's limit (ulimit -f)",
        _ => $"it ended with exit code {exit}",
    };
}
