using System.Diagnostics;

namespace Lamella.Site;

/// <summary>Calls a cluster's scheduler by its three commands. Jobs are known by their names.</summary>
internal sealed class Scheduler(ClusterSettings settings, TimeProvider time)
{
    /// <summary>How long a command may take; a busy scheduler can accept a job and still not answer.</summary>
    private static readonly TimeSpan Patience = TimeSpan.FromMinutes(1);

    /// <summary>Words of Slurm for jobs that have ended, and what they mean.</summary>
    private static readonly Dictionary<string, ClusterState> Ends = new()
    {
        ["COMPLETED"] = new(false, ""),
        ["FAILED"] = new(false, ""),
        ["BOOT_FAIL"] = new(false, "its node did not start", IsByCluster: true),
        ["CANCELLED"] = new(false, "it was cancelled", IsByCluster: true),
        ["DEADLINE"] = new(false, "its deadline has passed"),
        ["NODE_FAIL"] = new(false, "its node failed", IsByCluster: true),
        ["OUT_OF_MEMORY"] = new(false, "it needed more memory than it had asked for ('memory' in site.json)"),
        ["PREEMPTED"] = new(false, "another job took its place", IsByCluster: true),
        ["REVOKED"] = new(false, "another cluster took it over", IsByCluster: true),
        ["TIMEOUT"] = new(false,
            "it needed more time than it had asked for ('time' in site.json); the next job continues from the last round"),
    };

    private readonly (string Submit, string State, string Cancel) commands = settings.GetCommands();

    /// <summary>Puts a script into the queue.</summary>
    /// <exception cref="IOException">The scheduler has not taken it.</exception>
    public async Task SubmitAsync(string name, string script, CancellationToken cancellation)
    {
        var (exitCode, _, error) = await RunAsync(commands.Submit.Replace("{script}", Quote(script)), name, cancellation);

        // It may have taken the job without saying so.
        if (exitCode != 0 && await GetStateAsync(name, cancellation) is null or { IsAlive: false })
            throw new IOException($"the cluster did not take the job ({error})");
    }

    /// <summary>Gets a job's state; null if the scheduler does not answer.</summary>
    public async Task<ClusterState?> GetStateAsync(string name, CancellationToken cancellation)
    {
        var (exitCode, output, _) = await RunAsync(commands.State, name, cancellation);
        return exitCode != 0 ? null
            : output.Length == 0 ? new ClusterState(false, "")
            : Ends.GetValueOrDefault(output) ?? new ClusterState(true, output);
    }

    /// <summary>Cancels a job and waits until it has ended; false if it has not ended after a while.</summary>
    /// <param name="wait">How long to wait.</param>
    public async Task<bool> CancelAsync(string name, TimeSpan wait, CancellationToken cancellation)
    {
        var start = time.GetTimestamp();
        for (var pause = TimeSpan.FromSeconds(0.2); await GetStateAsync(name, cancellation) is not { IsAlive: false }; pause *= 2)
        {
            // A scheduler that did not answer may not have heard it either.
            await RunAsync(commands.Cancel, name, cancellation);
            if (time.GetElapsedTime(start) >= wait)
                return false;
            await Task.Delay(pause, time, cancellation);
        }

        return true;
    }

    private static async Task<(int ExitCode, string Output, string Error)> RunAsync(string command, string name,
        CancellationToken cancellation)
    {
        var start = new ProcessStartInfo("/bin/sh", ["-c", command.Replace("{name}", name)])
        {
            RedirectStandardOutput = true,
            RedirectStandardError = true,
        };

        // A site that runs in a job itself would pass on what that job was given. Where the cluster is, it has to know.
        foreach (var variable in start.Environment.Keys.Where(IsOfScheduler).ToList())
            start.Environment.Remove(variable);
        using var process = Process.Start(start)!;
        using var limit = CancellationTokenSource.CreateLinkedTokenSource(cancellation);
        limit.CancelAfter(Patience);
        try
        {
            var (output, error) = await process.ReadAllTextAsync(limit.Token);
            await process.WaitForExitAsync(limit.Token);
            return (process.ExitCode, LastLine(output), LastLine(error));
        }
        catch (OperationCanceledException) when (!cancellation.IsCancellationRequested)
        {
            process.Kill(entireProcessTree: true);
            return (-1, "", "it did not answer within a minute");
        }
    }

    internal static string Quote(string word) => $"'{word.Replace("'", "'\\''")}'";

    private static bool IsOfScheduler(string variable) => variable != "SLURM_CONF"
        && variable.Split('_') is ["SLURM" or "SBATCH" or "SQUEUE" or "SCANCEL", _, ..];

    private static string LastLine(string text) =>
        text.Split('\n', StringSplitOptions.TrimEntries | StringSplitOptions.RemoveEmptyEntries).LastOrDefault("");
}
