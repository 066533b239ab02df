using System.Collections.Concurrent;

namespace Lamella.Transport;

/// <summary>
/// Gives each site's key one stream. A second stream waits: if the first ends or stays silent, the site has reconnected; if the first
/// answers, two machines have the key, and the second is refused before it can say anything. Thread-safe.
/// </summary>
/// <remarks>A machine number would not find a clone, because a snapshot copies it.</remarks>
internal sealed class OpenStreams(TimeProvider time)
{
    /// <summary>How long both ends warn after the second machine's last attempt, which it repeats every minute.</summary>
    public static readonly TimeSpan WarningTime = TimeSpan.FromMinutes(3);

    /// <summary>How long the last frames of a closed connection may still arrive.</summary>
    private static readonly TimeSpan Grace = TimeSpan.FromSeconds(3);

    /// <summary>How long the answer may take. A site that is alive sends a heartbeat at least every 20 seconds.</summary>
    private static readonly TimeSpan Patience = TimeSpan.FromSeconds(22);

    private readonly ConcurrentDictionary<string, SiteStream> streams = new(StringComparer.Ordinal);

    /// <summary>Describes that two machines connect as one site.</summary>
    public static LamellaException Describe(string fault) => new(ErrorCodes.SiteDuplicated, fault,
        "Stop the machine with the older copy of the site's folder. If the hospital knows of no copy, have the site revoked at once.");

    /// <summary>Waits until a stream is the only one of its key.</summary>
    /// <exception cref="LamellaException">Another machine is connected (<see cref="ErrorCodes.SiteDuplicated"/>).</exception>
    public async Task ClaimAsync(string key, SiteStream stream)
    {
        while (streams.GetOrAdd(key, stream) is var first && first != stream)
        {
            if (await AnswersAsync(first, stream.Cancellation))
                throw Describe($"Two machines connect as {stream.Site}. The coordinator keeps the first ({first.Origin}), and refuses "
                    + $"the second ({stream.Origin}).");
            streams.TryUpdate(key, stream, first);
        }
    }

    /// <summary>Forgets a stream that has ended.</summary>
    public void Release(string key, SiteStream stream) => streams.TryRemove(KeyValuePair.Create(key, stream));

    private async Task<bool> AnswersAsync(SiteStream first, CancellationToken cancellation)
    {
        using var either = CancellationTokenSource.CreateLinkedTokenSource(first.Cancellation, cancellation);
        try
        {
            await Task.Delay(Grace, time, either.Token);
            await first.ReportDuplicateAsync().WaitAsync(Patience, time, either.Token);
            return true;
        }
        catch (Exception e) when (e is TimeoutException or OperationCanceledException && !cancellation.IsCancellationRequested)
        {
            return false;
        }
    }
}
