using System.Diagnostics;
using System.Runtime.InteropServices;

namespace Lamella.Cli;

/// <summary>A coordinator or site in its own process, started from this same program.</summary>
internal sealed class HostProcess : IAsyncDisposable
{
    private static readonly TimeSpan StopTimeout = TimeSpan.FromSeconds(30);

    private readonly Process process;
    private readonly Task pumping;
    private bool isEnded;
    private readonly TaskCompletionSource ready = new(TaskCreationOptions.RunContinuationsAsynchronously);

    private HostProcess(Process process, string log)
    {
        this.process = process;
        pumping = PumpAsync(log);
    }

    /// <summary>Starts the process and waits for its first line of output.</summary>
    /// <param name="log">The file for its output.</param>
    /// <param name="arguments">Verb and arguments.</param>
    /// <exception cref="LamellaException">The process ended before it wrote a line.</exception>
    public static async Task<HostProcess> StartAsync(string log, IEnumerable<string> arguments, CancellationToken cancellation)
    {
        var program = Environment.ProcessPath!;
        var isHosted = Path.GetFileNameWithoutExtension(program) == "dotnet";
        string[] all = isHosted ? ["exec", typeof(HostProcess).Assembly.Location, .. arguments] : [.. arguments];
        var start = new ProcessStartInfo(program,
            all)
        { RedirectStandardOutput = true, RedirectStandardError = true, RedirectStandardInput = true };
        var host = new HostProcess(Process.Start(start)!, log);
        try
        {
            // The process either writes a line or ends. How soon depends on how busy the machine is.
            await host.ready.Task.WaitAsync(cancellation);
            return host;
        }
        catch
        {
            await host.DisposeAsync();
            throw;
        }
    }

    /// <summary>Stops the process, and kills it if it does not stop in time.</summary>
    public async ValueTask DisposeAsync()
    {
        if (Interlocked.Exchange(ref isEnded, true))
            return;
        if (!process.HasExited && !OperatingSystem.IsWindows())
            process.SafeHandle.Signal(PosixSignal.SIGTERM);

        try
        {
            using var patience = new CancellationTokenSource(OperatingSystem.IsWindows() ? TimeSpan.Zero : StopTimeout);
            await process.WaitForExitAsync(patience.Token);
        }
        catch (OperationCanceledException)
        {
            process.Kill(entireProcessTree: true);
        }

        await pumping;
        process.Dispose();
    }

    private async Task PumpAsync(string log)
    {
        await using var file = new StreamWriter(log, append: true) { AutoFlush = true, NewLine = "\n" };
        var gate = new Lock();
        await Task.WhenAll(CopyAsync(process.StandardOutput), CopyAsync(process.StandardError));
        ready.TrySetException(new LamellaException(ErrorCodes.NotRunning, "A process of the demo ended "
            + $"unexpectedly. Its log: {log}", "Correct the error in the log, then repeat the command."));

        async Task CopyAsync(StreamReader from)
        {
            while (await from.ReadLineAsync() is { } line)
            {
                lock (gate)
                    file.WriteLine(line);
                ready.TrySetResult();
            }
        }
    }
}
