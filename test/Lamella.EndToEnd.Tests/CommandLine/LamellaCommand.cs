namespace Lamella.EndToEnd.Tests;

/// <summary>
/// Runs a command line to its end: in this process where that gives the same result, since a new process spends most of its time compiling.
/// </summary>
internal static class LamellaCommand
{
    /// <summary>Verbs that print only to the writers they are given.</summary>
    private static readonly string[] InProcess = ["coordinator", "site", "study", "ledger", "simulate", "compare"];

    /// <summary>Gets the option that switches the sandbox off only where this machine has none.</summary>
    public static string Unconfined { get; } = $"--unconfined={!WorkerSandbox.Detect().IsActive}";

    public static async Task<(int Exit, string Output, string Errors)> RunAsync(params string[] arguments)
    {
        if (!InProcess.Contains(arguments[0]) || arguments is [_, "run", ..])
            return await LamellaProcess.RunAsAsync([], arguments);
        using StringWriter output = new(), errors = new();
        using var stop = new CancellationTokenSource(LamellaProcess.Longest);
        var exit = await Task.Run(() => CommandRunner.RunAsync(Cli.Commands.All(), arguments, TextWriter.Synchronized(output),
            TextWriter.Synchronized(errors), stop.Token)).WaitAsync(stop.Token);
        return (exit, output.ToString(), errors.ToString());
    }
}
