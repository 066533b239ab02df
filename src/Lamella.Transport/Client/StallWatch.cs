using Grpc.Core;

namespace Lamella.Transport;

/// <summary>
/// Ends a request when the network makes no progress, because HTTP/1.1 has no pings. The transfer then resumes on a new connection.
/// </summary>
internal sealed class StallWatch(CancellationToken cancellation) : IDisposable
{
    private static readonly TimeSpan MaxStall = TimeSpan.FromSeconds(30);

    private readonly CancellationTokenSource end = CancellationTokenSource.CreateLinkedTokenSource(cancellation);

    /// <summary>Starts the wait for the network again.</summary>
    public void Restart() => end.CancelAfter(MaxStall);

    /// <summary>Stops counting while the site itself is busy, or waits for its bandwidth limit.</summary>
    public void Suspend() => end.CancelAfter(Timeout.InfiniteTimeSpan);

    /// <summary>Waits for the network, and reports its failure in the form of a failed call.</summary>
    public async ValueTask<T> WaitAsync<T>(Func<CancellationToken, ValueTask<T>> network)
    {
        Restart();
        try
        {
            return await network(end.Token);
        }
        catch (Exception fault) when (fault is HttpRequestException or IOException or OperationCanceledException or ObjectDisposedException)
        {
            throw new RpcException(new Status(StatusCode.Unavailable, fault.Message, fault));
        }
        finally
        {
            Suspend();
        }
    }

    public void Dispose() => end.Dispose();
}
