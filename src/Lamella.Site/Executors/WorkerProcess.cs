using System.Diagnostics;

namespace Lamella.Site;

/// <summary>Manages a worker process on this machine from start to end.</summary>
internal sealed class WorkerProcess : IWorkerProcess
{
    /// <summary>Milliseconds between two checks of the disk.</summary>
    private const int DiskCheckInterval = 500;

    private readonly Process process;
    private readonly Task<string?> exited;
    private readonly Task draining;
    private readonly ErrorTail errors = new();
    private readonly BoundedLineReader output;
    private readonly DiskMonitor? disk;
    private readonly long startedAt = TimeProvider.System.GetTimestamp();

    private WorkerProcess(Process process, Task<string?> exited, DiskMonitor? disk)
    {
        this.disk = disk;
        (this.process, this.exited) = (process, exited);
        output = new BoundedLineReader(process.StandardOutput.BaseStream.ReadAsync);
        draining = errors.DrainAsync(process.StandardError.BaseStream);
    }

    public string ErrorText => errors.Text();

    public bool IsRunning => !exited.IsCompleted;

    public MachineLimit? ReachedLimit { get; private set; }

    /// <param name="start">How to start the process.</param>
    /// <param name="disk">Ends the process when it uses too much disk space; null for no limit.</param>
    public static async Task<WorkerProcess> StartAsync(ProcessStartInfo start, DiskMonitor? disk)
    {
        var process = new Process { StartInfo = start };
        var started = new TaskCompletionSource(TaskCreationOptions.RunContinuationsAsynchronously);
        var exited = new TaskCompletionSource<string?>(TaskCreationOptions.RunContinuationsAsynchronously);
        // Linux ends the child when the thread that started it ends, so this thread waits.
        var keeper = new Thread(Keep) { IsBackground = true, Name = "worker" };
        keeper.Start();
        await started.Task;
        return new WorkerProcess(process, exited.Task, disk);

        void Keep()
        {
            try
            {
                process.Start();
            }
            catch (Exception fault)
            {
                started.SetException(fault);
                return;
            }

            started.SetResult();
            string? over = null;
            while (!process.WaitForExit(over is null && disk is not null ? DiskCheckInterval : Timeout.Infinite))
            {
                over = disk!.GetBlockingReason();
                if (over is not null)
                    process.Kill(entireProcessTree: true);
            }

            exited.SetResult(over);
        }
    }

    public ValueTask<string?> ReadLineAsync(CancellationToken cancellation) => output.ReadLineAsync(cancellation);

    public async Task SendAsync(string folder, CancellationToken cancellation)
    {
        await process.StandardInput.WriteLineAsync(folder.AsMemory(), cancellation);
        await process.StandardInput.FlushAsync(cancellation);
    }

    public async Task<string> GetExitReasonAsync(TimeSpan wait, TimeProvider time)
    {
        string? over;
        try
        {
            over = await exited.WaitAsync(wait, time);
        }
        catch (TimeoutException)
        {
            await KillAsync();
            return "it closed its output but did not end";
        }

        // Its last words may still be in the pipe.
        await draining.EndsWithinAsync(wait, time);
        if (over is not null)
        {
            ReachedLimit = disk!.ReachedLimit;
            return over;
        }

        var possibleTime = TimeProvider.System.GetElapsedTime(startedAt) * Environment.ProcessorCount;
        ReachedLimit = MachineLimit.Find(process.ExitCode, MachineLimit.ReadMaxProcessorTime(), possibleTime);
        return ReachedLimit?.Cause ?? WorkerExitCodes.Describe(process.ExitCode);
    }

    /// <summary>Ends the process and its children.</summary>
    private async Task KillAsync()
    {
        if (IsRunning)
            process.Kill(entireProcessTree: true);
        await exited;
    }

    public async ValueTask DisposeAsync()
    {
        await KillAsync();
        await draining;
        process.Dispose();
    }
}
