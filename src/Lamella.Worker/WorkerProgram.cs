namespace Lamella.Worker;

/// <summary>
/// Runs the worker: it reads paths of job folders, one per line, and runs their jobs in sequence until the input ends. It has no keys and
/// no network access, and sees only its own site's folder.
/// </summary>
internal static class WorkerProgram
{
    /// <summary>Runs jobs until the input ends.</summary>
    /// <param name="input">Full paths of job folders, one per line.</param>
    /// <param name="output">Receives JSON lines: progress, and one line at the end of each job.</param>
    public static async Task RunAsync(TextReader input, TextWriter output, CancellationToken cancellation = default)
    {
        using var jobs = new JobRunner();
        try
        {
            var next = input.ReadLineAsync(CancellationToken.None);
            while (await next is { } folder)
            {
                // Keeps reading during a job, because the end of the input cancels it.
                using var stop = CancellationTokenSource.CreateLinkedTokenSource(cancellation);
                var following = input.ReadLineAsync(CancellationToken.None).AsTask();
                var ended = following.ContinueWith(
                    line => line is { IsCompletedSuccessfully: true, Result: not null } ? Task.CompletedTask : stop.CancelAsync(),
                    CancellationToken.None, TaskContinuationOptions.ExecuteSynchronously, TaskScheduler.Default).Unwrap();
                var lines = new WorkerLines(output, TimeProvider.System);
                lines.Send(new WorkerMessage { End = jobs.Run(new JobFolder(folder), lines.Report, stop.Token) });
                await following;
                await ended;
                next = new ValueTask<string?>(following);
            }
        }
        catch (OperationCanceledException)
        {
        }
    }
}
