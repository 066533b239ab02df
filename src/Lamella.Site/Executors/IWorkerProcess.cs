namespace Lamella.Site;

/// <summary>A running worker: a process on this machine, or a job of a cluster. Disposing it ends it.</summary>
internal interface IWorkerProcess : IAsyncDisposable
{
    bool IsRunning { get; }

    /// <summary>Gets the end of the standard error.</summary>
    string ErrorText { get; }

    /// <summary>Gets whether it ended for a reason of the cluster, which says nothing of its work.</summary>
    bool IsEndedByCluster => false;

    /// <summary>Gets the limit of the machine that has ended it, once its exit reason is known; otherwise null.</summary>
    MachineLimit? ReachedLimit => null;

    /// <summary>Sends the worker a job folder.</summary>
    /// <exception cref="IOException">The worker has ended, or could not be started.</exception>
    Task SendAsync(string folder, CancellationToken cancellation);

    /// <summary>Reads the next line of its output; null when it has ended.</summary>
    ValueTask<string?> ReadLineAsync(CancellationToken cancellation);

    /// <summary>Gets the reason why the worker ended; ends it first if it is still running after a while.</summary>
    Task<string> GetExitReasonAsync(TimeSpan wait, TimeProvider time);
}
