using System.CommandLine;

namespace Lamella.Commands;

/// <summary><c>health FOLDER</c>: checks a running program for monitoring, with the exit codes of Nagios and Icinga.</summary>
internal static class HealthVerb
{
    /// <summary>A program that runs answers within moments; monitoring gives up after about ten seconds.</summary>
    private static readonly TimeSpan MaxWait = TimeSpan.FromSeconds(8);

    /// <param name="program">The program, as in "Check the running site".</param>
    /// <param name="ask">Gets the report of the program in a folder.</param>
    public static Command Create(string program, Argument<string> folder, Func<string, CancellationToken, Task<HealthReport>> ask)
    {
        var json = VerbJson.CreateOption();
        var command = new Command("health",
            $"Check the running {program}, for monitoring. Exit code: 0 no problem, 1 warning, 2 critical.") { folder, json };
        command.SetAction(async (parsed, cancellation) =>
        {
            var output = parsed.InvocationConfiguration.Output;
            var place = parsed.GetRequiredValue(folder);
            var report = await AskAsync();
            if (parsed.GetValue(json))
                VerbJson.Write(report, output);
            else
                report.Write(output);
            return report.ExitCode;

            async Task<HealthReport> AskAsync()
            {
                try
                {
                    return await ask(place, cancellation).WaitAsync(MaxWait, TimeProvider.System, cancellation);
                }
                catch (TimeoutException)
                {
                    return HealthReport.Unreachable(place, new LamellaException(ErrorCodes.NotRunning,
                        $"The {program} is running, but has not answered within {MaxWait.TotalSeconds:0} seconds.",
                        "Check the machine's load and disk. If it does not recover, restart the program."));
                }
            }
        });
        return command;
    }
}
