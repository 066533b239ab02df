using System.Collections.Concurrent;
using System.Net;
using System.Net.Sockets;
using System.Threading.Channels;

namespace Lamella.Testing;

/// <summary>
/// A TCP relay on loopback between a site and its coordinator: counts what passes, and makes the line as slow, long and fragile as a test
/// wants.
/// </summary>
internal sealed class ShapedRelay : IAsyncDisposable
{
    private const int Packet = 1400 * 3;

    private readonly TcpListener listener = new(IPAddress.Loopback, 0);
    private readonly CancellationTokenSource stop = new();
    private readonly ConcurrentDictionary<Socket, Socket> open = [];
    private readonly ConnectionShape shape;
    private readonly SharedBandwidth up;
    private readonly SharedBandwidth down;
    private readonly Stall stall = new();
    private readonly Task accepting;
    private long bytesUp, bytesDown, sinceCut;
    private int connections, cuts;

    /// <param name="shape">How the line behaves.</param>
    public ShapedRelay(ConnectionShape shape)
    {
        (this.shape, up, down) = (shape, new SharedBandwidth(shape.BytesPerSecond), new SharedBandwidth(shape.BytesPerSecond));
        listener.Start();
        Port = ((IPEndPoint)listener.LocalEndpoint).Port;
        accepting = AcceptAsync();
    }

    /// <summary>Address to which sites connect.</summary>
    public int Port { get; }

    /// <summary>Where the coordinator listens; set before the first connection.</summary>
    public int Target { get; set; }

    /// <summary>Bytes that went from sites to the coordinator, with TLS and all.</summary>
    public long BytesUp => Interlocked.Read(ref bytesUp);

    /// <summary>Bytes that went from the coordinator to sites.</summary>
    public long BytesDown => Interlocked.Read(ref bytesDown);

    /// <summary>Connections so far.</summary>
    public int Connections => Volatile.Read(ref connections);

    /// <summary>Times that connections were cut.</summary>
    public int Cuts => Volatile.Read(ref cuts);

    /// <summary>Stops the line when so many bytes have passed one way from now on, until <see cref="Open"/>; done when it has.</summary>
    public Task StallAfter(long bytes, bool up) => stall.After(bytes, up);

    /// <summary>Lets everything pass again.</summary>
    public void Open() => stall.Open();

    /// <summary>Ends all connections without a word.</summary>
    public void Cut()
    {
        if (!open.IsEmpty)
            Interlocked.Increment(ref cuts);
        foreach (var (site, hub) in open)
        {
            site.Close(0);
            hub.Close(0);
        }
    }

    public async ValueTask DisposeAsync()
    {
        await stop.CancelAsync();
        listener.Stop();
        Cut();
        await accepting;
        stop.Dispose();
    }

    private async Task AcceptAsync()
    {
        try
        {
            while (true)
                _ = RelayAsync(await listener.AcceptSocketAsync(stop.Token));
        }
        catch (Exception e) when (e is OperationCanceledException or SocketException or InvalidOperationException)
        {
            // The relay is over.
        }
    }

    private async Task RelayAsync(Socket site)
    {
        Interlocked.Increment(ref connections);
        using var hub = new Socket(AddressFamily.InterNetwork, SocketType.Stream, ProtocolType.Tcp) { NoDelay = true };
        using (site)
        {
            site.NoDelay = true;
            open[site] = hub;
            try
            {
                if (shape.IsHttp2Only && !await OffersHttp2Async(site))
                    return;
                await hub.ConnectAsync(IPAddress.Loopback, Target, stop.Token);
                await Task.WhenAny(
                    PumpAsync(site, hub, isUp: true, n => Interlocked.Add(ref bytesUp, n)),
                    PumpAsync(hub, site, isUp: false, n => Interlocked.Add(ref bytesDown, n)));
            }
            catch (Exception e) when (e is OperationCanceledException or SocketException or ObjectDisposedException)
            {
                // It was cut, or nobody listens.
            }
            finally
            {
                open.TryRemove(site, out _);
            }
        }
    }

    /// <summary>Looks for the list of protocols with only h2 in a ClientHello (RFC 7301).</summary>
    private async Task<bool> OffersHttp2Async(Socket site)
    {
        var hello = new byte[Packet];
        var count = await site.ReceiveAsync(hello, SocketFlags.Peek, stop.Token);
        return hello.AsSpan(0, count).IndexOf("\0\u0003\u0002h2"u8) >= 0;
    }

    private async Task PumpAsync(Socket from, Socket to, bool isUp, Action<long> count)
    {
        // What is on the line is bounded by rate times delay; without a delay nothing is.
        var line = Channel.CreateBounded<(long Due, byte[] Bytes)>(1024);
        using var end = CancellationTokenSource.CreateLinkedTokenSource(stop.Token);
        var arriving = ArriveAsync(line.Reader, to, end.Token);
        try
        {
            var buffer = new byte[Packet];
            for (int got; (got = await from.ReceiveAsync(buffer, SocketFlags.None, end.Token)) > 0;)
            {
                await (isUp ? up : down).WaitAsync(got, end.Token);
                await stall.PassAsync(got, isUp).WaitAsync(end.Token);
                count(got);
                if (shape.BytesBetweenCuts > 0 && Interlocked.Add(ref sinceCut, got) >= shape.BytesBetweenCuts)
                {
                    Interlocked.Exchange(ref sinceCut, 0);
                    Cut();
                }

                await line.Writer.WriteAsync((TimeProvider.System.GetTimestamp(), buffer[..got]), end.Token);
            }
        }
        catch (Exception e) when (e is OperationCanceledException or SocketException or ObjectDisposedException)
        {
            // It was cut.
        }

        line.Writer.TryComplete();
        await arriving;
    }

    private async Task ArriveAsync(ChannelReader<(long Sent, byte[] Bytes)> line, Socket to, CancellationToken cancellation)
    {
        try
        {
            await foreach (var (sent, bytes) in line.ReadAllAsync(cancellation))
            {
                if (shape.Delay - TimeProvider.System.GetElapsedTime(sent) is { Ticks: > 0 } wait)
                    await Task.Delay(wait, TimeProvider.System, cancellation);
                await to.SendAsync(bytes, SocketFlags.None, cancellation);
            }

            if (shape.EndsInOrder)
                to.Shutdown(SocketShutdown.Send);
        }
        catch (Exception e) when (e is OperationCanceledException or SocketException or ObjectDisposedException)
        {
            // It was cut.
        }
    }
}
