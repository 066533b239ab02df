using System.Diagnostics;

namespace Lamella.Bench;

/// <summary>Runs the commands and services of one Lamella as processes, and measures their processor time.</summary>
/// <param name="program">The shell command of the program.</param>
/// <param name="folder">The folder in which it runs.</param>
internal sealed class Installation(string program, string folder) : IDisposable
{
    private readonly List<Process> started = [];

    /// <summary>Gets the meter of the coordinator, the sites and their workers.</summary>
    public ProcessorMeter Services { get; } = new();

    /// <summary>Gets the meter of the commands that people type.</summary>
    public ProcessorMeter Typed { get; } = new();

    /// <summary>Runs a command, and returns its output.</summary>
    /// <param name="input">What a person types into it.</param>
    public async Task<string> RunAsync(string[] words, string input = "")
    {
        using var process = Typed.Start(Describe(words));
        await process.StandardInput.WriteAsync(input);
        process.StandardInput.Close();
        var errors = process.StandardError.ReadToEndAsync();
        var output = await process.StandardOutput.ReadToEndAsync();
        await process.WaitForExitAsync();
        if (process.ExitCode != 0)
            throw new InvalidOperationException($"'{program} {string.Join(' ', words)}' failed: {output}{await errors}");
        return output;
    }

    /// <summary>Starts a service, and waits until it logs a text.</summary>
    /// <returns>The id of its process.</returns>
    public async Task<int> StartAsync(string[] words, string ready)
    {
        var process = Services.Start(Describe(words));
        started.Add(process);
        var errors = process.StandardError.ReadToEndAsync();
        while (await process.StandardOutput.ReadLineAsync() is { } line)
        {
            if (!line.Contains(ready))
                continue;

            // A full pipe would stop the service.
            _ = process.StandardOutput.ReadToEndAsync();
            return process.Id;
        }

        throw new InvalidOperationException($"'{program} {string.Join(' ', words)}' ended: {await errors}");
    }

    public void Dispose()
    {
        foreach (var process in started)
        {
            process.Kill(entireProcessTree: true);
            process.WaitForExit();
            process.Dispose();
        }

        Services.Dispose();
        Typed.Dispose();
    }

    private ProcessStartInfo Describe(string[] words)
    {
        var start = new ProcessStartInfo("/bin/sh", ["-c", $"exec {program} \"$@\"", "sh", .. words])
        {
            WorkingDirectory = folder,
            RedirectStandardInput = true,
            RedirectStandardOutput = true,
            RedirectStandardError = true,
        };

        // Every program gets the settings of the launcher, whether or not its command is one.
        start.Environment["DOTNET_EnableDiagnostics"] = "0";
        foreach (var (name, value) in ThreadVariables.Create(threads: 1))
            start.Environment[name] = value;
        return start;
    }
}
