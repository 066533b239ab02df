using System.Threading.Channels;
using Grpc.Core;

namespace Lamella.Transport;

/// <summary>Sends frames to a site: a short queue with one writer.</summary>
internal sealed class SiteStream : ISiteStream, IAsyncDisposable
{
    private const int MaxQueuedFrames = 64;

    /// <summary>How long the last write may take after the stream has ended, so that the reason still arrives.</summary>
    private static readonly TimeSpan LastWrite = TimeSpan.FromSeconds(2);

    private static readonly WriteOptions Buffered = new(WriteFlags.BufferHint);

    private readonly Channel<Wire.HubFrame> queue = Channel.CreateBounded<Wire.HubFrame>(
        new BoundedChannelOptions(MaxQueuedFrames) { SingleReader = true });
    private readonly CancellationTokenSource end;
    private readonly IServerStreamWriter<Wire.HubFrame> writer;
    private readonly CancellationTokenSource cut;
    private readonly TimeProvider time;
    private readonly Task writing;
    private TaskCompletionSource? answer;

    public SiteStream(SiteId site, IServerStreamWriter<Wire.HubFrame> writer, TimeProvider time, CancellationToken connection)
    {
        (Site, this.writer, this.time) = (site, writer, time);
        cut = CancellationTokenSource.CreateLinkedTokenSource(connection);
        end = CancellationTokenSource.CreateLinkedTokenSource(connection);
        Cancellation = end.Token;
        writing = WriteAsync();
    }

    public SiteId Site { get; }

    /// <summary>Gets the address from which the site connects.</summary>
    public required string Origin { get; init; }

    /// <summary>Gets a token that is cancelled when the stream has ended.</summary>
    public CancellationToken Cancellation { get; }

    /// <summary>Gets the reason why the coordinator closed it; null when it did not.</summary>
    public LamellaException? CloseReason { get; private set; }

    public void Send(IReadOnlyList<LedgerEntry> entries) => Write(new Wire.HubFrame { Entries = WireMapping.ToWire(entries) });

    public bool Offer(ImmutableArray<byte> file) => queue.Writer.TryWrite(new Wire.HubFrame { File = WireMapping.Share(file) });

    /// <summary>Queues a frame, or drops it when the connection is too slow.</summary>
    public void Write(Wire.HubFrame frame) => queue.Writer.TryWrite(frame);

    /// <summary>Tells the site that another machine uses its key; completes when the site's next frame arrives.</summary>
    public Task ReportDuplicateAsync()
    {
        var next = new TaskCompletionSource(TaskCreationOptions.RunContinuationsAsynchronously);
        next = Interlocked.CompareExchange(ref answer, next, null) ?? next;
        Write(new Wire.HubFrame { Duplicate = true });
        return next.Task;
    }

    /// <summary>Records that a frame has arrived.</summary>
    public void OnFrame() => Interlocked.Exchange(ref answer, null)?.SetResult();

    public void Close(LamellaException why)
    {
        CloseReason ??= why;
        try
        {
            end.Cancel();
        }
        catch (ObjectDisposedException)
        {
            // It has already ended.
        }
    }

    public async ValueTask DisposeAsync()
    {
        queue.Writer.TryComplete();
        await end.CancelAsync();
        if (!writing.IsCompleted)
            await Task.WhenAny(writing, Task.Delay(LastWrite, time, cut.Token));
        await cut.CancelAsync();
        await writing;
        end.Dispose();
        cut.Dispose();
    }

    private async Task WriteAsync()
    {
        try
        {
            await foreach (var frame in queue.Reader.ReadAllAsync(Cancellation))
            {
                // Frames that wait together leave together.
                writer.WriteOptions = queue.Reader.TryPeek(out _) ? Buffered : null;
                await writer.WriteAsync(frame, cut.Token);
            }
        }
        catch (Exception e) when (e is OperationCanceledException or IOException or InvalidOperationException or RpcException)
        {
            // The connection is lost. The site's next report shows which entries to send again.
            await end.CancelAsync();
        }
    }
}
