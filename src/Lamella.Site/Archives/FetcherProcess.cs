using System.Diagnostics;

namespace Lamella.Site;

/// <summary>Runs the fetcher for a scratch folder. This process reads neither requests nor slides.</summary>
internal sealed class FetcherProcess(Process process) : IAsyncDisposable
{
    /// <summary>Name of the fetcher's program.</summary>
    public const string Name = "Lamella.Fetcher";

    /// <summary>Gets the task that ends with the process.</summary>
    public Task Exited { get; } = process.WaitForExitAsync();

    /// <param name="policy">The file that names the archives.</param>
    /// <exception cref="LamellaException">The folder cannot be created, or is in use.</exception>
    public static async Task<FetcherProcess> StartAsync(string policy, string scratch)
    {
        var command = WorkerCommand.Find(Name, "fetcher");
        var process = Process.Start(new ProcessStartInfo(command.Program, [.. command.Arguments, policy, scratch])
        {
            RedirectStandardInput = true,
            RedirectStandardOutput = true,
            InheritedHandles = [],
        })!;
        var (fetcher, reason) = (new FetcherProcess(process), await process.StandardOutput.ReadLineAsync());
        if (reason is "")
            return fetcher;
        await fetcher.DisposeAsync();
        throw new LamellaException(ErrorCodes.ArchiveFailed, $"Fetching into '{scratch}' cannot start. {reason}",
            "Wait until other work on the same output has ended, or let this account write there. 'slides extract' also takes --scratch.");
    }

    /// <summary>Runs a job with a fetcher beside it, and deletes the scratch folder afterwards.</summary>
    /// <param name="policy">The file that names the archives; null: the job runs without a fetcher.</param>
    /// <param name="job">The job. Unless it names a scratch folder, that is beside its output.</param>
    /// <exception cref="LamellaException">The job failed, or the fetcher was killed (<see cref="ErrorCodes.WorkerDied"/>).</exception>
    public static async Task<T> RunAsync<T>(string? policy, JobSpec job, Func<JobSpec, CancellationToken, Task<T>> run,
        CancellationToken cancellation)
    {
        if (policy is null)
            return await run(job with { Scratch = null }, cancellation);
        var scratch = job.Scratch ?? FetchFolder.For(job.Writes!);
        var fetcher = await StartAsync(policy, scratch);
        using var stop = CancellationTokenSource.CreateLinkedTokenSource(cancellation);
        try
        {
            var work = run(job with { Scratch = scratch }, stop.Token);
            if (await Task.WhenAny(work, fetcher.Exited) != work)
                await stop.CancelAsync();
            return await work;
        }
        catch (OperationCanceledException) when (!cancellation.IsCancellationRequested)
        {
            throw new LamellaException(ErrorCodes.WorkerDied, "The process that fetches slides has ended.", "Try again.");
        }
        finally
        {
            await fetcher.DisposeAsync();
            DurableFile.Delete(scratch);
        }
    }

    /// <summary>Ends the fetcher, which deletes its slides first.</summary>
    public async ValueTask DisposeAsync()
    {
        process.StandardInput.Close();
        await Exited;
        process.Dispose();
    }
}
