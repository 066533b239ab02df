using System.Diagnostics;
using Xunit;

namespace Lamella.Testing;

/// <summary>The real program in a process of its own.</summary>
internal sealed class LamellaProcess : IDisposable
{
    public static readonly TimeSpan Longest = TimeSpan.FromMinutes(10);

    private readonly Process process;
    private readonly StringBuilder said = new();
    private readonly List<(string Text, TaskCompletionSource Printed)> awaited = [];
    private readonly Task<string> output;
    private readonly Task<string> errors;

    private LamellaProcess(Process process)
    {
        this.process = process;
        output = ListenAsync();
        errors = process.StandardError.ReadToEndAsync();
    }

    public static LamellaProcess Start(params string[] arguments) => StartAs([], arguments);

    /// <summary>Starts it through another program, which changes the user or the network, say.</summary>
    public static LamellaProcess StartAs(string[] through, string[] arguments, string program = "Lamella.Cli")
    {
        string[] all = [.. through, ProgramRun.Dotnet, "exec", Path.Combine(AppContext.BaseDirectory, program + ".dll"),
            .. arguments];
        var start = new ProcessStartInfo(all[0]) { RedirectStandardOutput = true, RedirectStandardError = true };
        foreach (var argument in all[1..])
            start.ArgumentList.Add(argument);
        foreach (var (name, value) in ThreadVariables.Create(threads: 1))
            start.Environment[name] = value;
        return new LamellaProcess(Process.Start(start)!);
    }

    /// <summary>Runs the program of the simulated federations in which everything breaks.</summary>
    public static async Task<(int Exit, string Output, string Errors)> RunFaultsAsync(params string[] arguments)
    {
        using var faults = StartAs([], arguments, "Lamella.Faults");
        return await faults.WaitAsync();
    }

    /// <summary>Runs it through another program, which changes the user, say.</summary>
    public static async Task<(int Exit, string Output, string Errors)> RunAsAsync(string[] through, params string[] arguments)
    {
        using var lamella = StartAs(through, arguments);
        return await lamella.WaitAsync();
    }

    /// <summary>What it has printed so far.</summary>
    public string Output
    {
        get
        {
            lock (said)
                return said.ToString();
        }
    }

    public bool HasExited => process.HasExited;

    /// <summary>Its id; where it was started through another program, that program must have become it.</summary>
    public int Id => process.Id;

    /// <summary>The most memory it has held at once so far (VmHWM); null when it has ended or the system does not say.</summary>
    public double? PeakMegabytes()
    {
        try
        {
            var line = File.ReadLines($"/proc/{process.Id}/status").FirstOrDefault(l => l.StartsWith("VmHWM:", StringComparison.Ordinal));
            return line is null ? null : double.Parse(line[6..].Replace("kB", "")) / 1000;
        }
        catch (IOException)
        {
            return null;
        }
    }

    public async Task<(int Exit, string Output, string Errors)> WaitAsync()
    {
        // A child that outlives the process keeps its pipes open.
        await Task.WhenAll(process.WaitForExitAsync(), output, errors).WaitAsync(Longest);
        return (process.ExitCode, await output, await errors);
    }

    /// <summary>Waits until a condition is true or the process has ended. Looks often, so that a test can interrupt short work.</summary>
    public async Task RunUntilAsync(Func<bool> holds)
    {
        var start = Stopwatch.GetTimestamp();
        while (!process.HasExited && !holds())
        {
            Assert.InRange(Stopwatch.GetElapsedTime(start), TimeSpan.Zero, Longest);
            await Task.Delay(TimeSpan.FromMilliseconds(2));
        }
    }

    /// <summary>Until its output holds a text.</summary>
    public async Task HearAsync(string text)
    {
        var heard = new TaskCompletionSource(TaskCreationOptions.RunContinuationsAsynchronously);
        lock (said)
        {
            if (said.ToString().Contains(text))
                return;
            awaited.Add((text, heard));
        }

        var first = await Task.WhenAny(heard.Task, output).WaitAsync(Longest);
        if (first != heard.Task)
            throw new InvalidOperationException($"It ended and never said '{text}': {await output}{await errors.WaitAsync(Longest)}");
    }

    /// <summary>SIGKILL: no handler runs, nothing is flushed.</summary>
    public async Task KillAsync()
    {
        process.Kill();
        await process.WaitForExitAsync().WaitAsync(Longest);
    }

    /// <summary>SIGTERM: it may end in order.</summary>
    public async Task<int> EndAsync()
    {
        using (var kill = Process.Start("kill", ["-TERM", process.Id.ToString()]))
            await kill.WaitForExitAsync().WaitAsync(Longest);
        return (await WaitAsync()).Exit;
    }

    public void Dispose()
    {
        if (!process.HasExited)
            process.Kill();
        process.Dispose();
    }

    private async Task<string> ListenAsync()
    {
        while (await process.StandardOutput.ReadLineAsync() is { } line)
        {
            lock (said)
            {
                said.Append(line).Append('\n');
                var all = said.ToString();
                foreach (var one in awaited.Where(a => all.Contains(a.Text)))
                    one.Printed.TrySetResult();
            }
        }

        lock (said)
            return said.ToString();
    }
}
