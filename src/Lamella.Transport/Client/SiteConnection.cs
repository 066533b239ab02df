using System.Net;
using System.Threading.Channels;
using Google.Protobuf;
using Grpc.Core;

namespace Lamella.Transport;

/// <summary>
/// A site's stream to its coordinator; reconnects whenever it ends. What is sent while disconnected is dropped: statements wait in the
/// outbox, and reports are repeated.
/// </summary>
internal sealed class SiteConnection(SiteIdentity identity, TimeProvider time, IWebProxy? proxy = null)
{
    private const int MaxQueuedFrames = 256;

    /// <summary>Pause between attempts while a site awaits admission: people are on the telephone.</summary>
    private static readonly TimeSpan AdmissionPause = TimeSpan.FromSeconds(5);

    /// <summary>Pause between attempts while another machine is connected as this site.</summary>
    private static readonly TimeSpan DuplicatePause = TimeSpan.FromMinutes(1);

    private readonly RetryBackoff backoff = new();
    private ChannelWriter<Wire.SiteFrame>? outgoing;
    private CancellationTokenSource? talk;
    private bool redial;
    private Func<DateTimeOffset>? coordinatorTime;

    /// <summary>Receives the size of each hello before it is sent.</summary>
    public Action<long>? OnHello { get; init; }

    /// <summary>Gets how far this machine's clock is ahead of the coordinator's; negative: behind; null: unknown.</summary>
    public TimeSpan? ClockAhead => coordinatorTime is { } there ? time.GetUtcNow() - there() : null;

    public bool IsConnected => outgoing is not null;

    /// <summary>Gets the files that came in the stream.</summary>
    internal SmallFiles SmallFiles { get; } = new();

    /// <summary>Gets the size of a status report in bytes, without framing.</summary>
    public static long SizeOf(SiteReport report) => new Wire.SiteFrame { Report = WireMapping.ToWire(report) }.CalculateSize();

    /// <summary>Gets the size of a statement in bytes, without framing.</summary>
    public static long SizeOf(SignedStatement statement) =>
        new Wire.SiteFrame { Statement = WireMapping.ToWire(statement) }.CalculateSize();

    /// <summary>Closes the connection and reconnects at once with the current certificate.</summary>
    public void Reconnect()
    {
        redial = true;
        try
        {
            talk?.Cancel();
        }
        catch (ObjectDisposedException)
        {
            // It is reconnecting anyway.
        }
    }

    /// <summary>Sends a status report if connected.</summary>
    public void Send(SiteReport report) => outgoing?.TryWrite(new Wire.SiteFrame { Report = WireMapping.ToWire(report) });

    /// <summary>Sends a statement if connected.</summary>
    public void Send(SignedStatement statement) => Send(statement, []);

    /// <summary>Sends a statement with its files if connected.</summary>
    /// <param name="files">At most <see cref="SmallFiles.MaxFileBytes"/> together.</param>
    public void Send(SignedStatement statement, IEnumerable<ImmutableArray<byte>> files) =>
        outgoing?.TryWrite(new Wire.SiteFrame { Statement = WireMapping.ToWire(statement, files) });

    /// <summary>Stays connected until it is cancelled or the coordinator rejects this site.</summary>
    /// <exception cref="LamellaException">The coordinator rejected the site (<see cref="ErrorCodes.CallerRefused"/>).</exception>
    public async Task RunAsync(ISiteConnectionEvents events, CancellationToken cancellation)
    {
        while (!cancellation.IsCancellationRequested)
        {
            var why = await TalkAsync(events, cancellation);
            if (cancellation.IsCancellationRequested)
                return;
            if (redial)
            {
                redial = false;
                continue;
            }

            events.OnDisconnected(why);
            if (why.Code == ErrorCodes.CallerRefused)
                throw why;
            try
            {
                await Task.Delay(GetPause(why), time, cancellation);
            }
            catch (OperationCanceledException)
            {
                return;
            }
        }
    }

    /// <summary>Sends a hospital's contacts if connected.</summary>
    /// <param name="onSending">Receives the size and the hash of the frame, before it leaves.</param>
    internal void Send(HospitalContacts contacts, Action<long, string> onSending)
    {
        if (outgoing is not { } frames)
            return;

        var frame = new Wire.SiteFrame
        {
            Contacts = new() { Steward = contacts.Steward, Pathologist = contacts.Pathologist, Administrator = contacts.Administrator },
        };
        var bytes = frame.ToByteArray();
        onSending(bytes.Length, Convert.ToHexStringLower(SHA256.HashData(bytes)));
        frames.TryWrite(frame);
    }

    private TimeSpan GetPause(LamellaException why) => why.Code switch
    {
        ErrorCodes.NotAdmitted => AdmissionPause,
        ErrorCodes.SiteDuplicated => DuplicatePause,
        _ => backoff.GetNextDelay(),
    };

    /// <summary>Runs one connection from start to end; returns why it ended.</summary>
    private async Task<LamellaException> TalkAsync(ISiteConnectionEvents events, CancellationToken cancellation)
    {
        using var channel = CoordinatorChannel.Of(identity, proxy);
        using var end = CancellationTokenSource.CreateLinkedTokenSource(cancellation);
        talk = end;
        var queue = Channel.CreateBounded<Wire.SiteFrame>(new BoundedChannelOptions(MaxQueuedFrames) { SingleReader = true });
        var writing = Task.CompletedTask;
        try
        {
            using var call = new Wire.Federation.FederationClient(channel.Channel).Connect(cancellationToken: end.Token);
            var hello = await HelloAsync(events);
            OnHello?.Invoke(hello.CalculateSize());
            await call.RequestStream.WriteAsync(hello, end.Token);
            if (!await call.ResponseStream.MoveNext(end.Token)
                || call.ResponseStream.Current.Welcome is not { } welcome)
                return new LamellaException(ErrorCodes.VersionRefused, "The coordinator sent an invalid first answer.",
                    ProgramVersion.Remedy);
            ProgramVersion.RequireSameRelease(ProgramVersion.Current, new ProgramVersion(welcome.Program));
            writing = WriteAsync(queue.Reader, call.RequestStream, end);
            coordinatorTime = await CoordinatorTimeAsync(call.ResponseHeadersAsync);
            outgoing = queue.Writer;
            backoff.Reset();
            events.OnConnected();
            while (await call.ResponseStream.MoveNext(end.Token))
                HandleFrame(call.ResponseStream.Current, events);
            return new LamellaException(ErrorCodes.Unreachable, $"The coordinator at {identity.Address} closed the connection.",
                "The site reconnects by itself.");
        }
        catch (RpcException fault)
        {
            return channel.Translate(fault);
        }
        catch (LamellaException fault)
        {
            return fault;
        }
        catch (Exception e) when (e is OperationCanceledException or IOException)
        {
            return new LamellaException(ErrorCodes.Unreachable, $"The connection to {identity.Address} was lost: {e.Message}",
                "The site reconnects by itself.", e);
        }
        finally
        {
            outgoing = null;
            queue.Writer.TryComplete();
            await end.CancelAsync();
            await writing;
        }
    }

    /// <summary>
    /// Reads the coordinator's time from the HTTP headers, to the second, and returns a clock that continues from it, so that a correction
    /// of this machine's clock shows.
    /// </summary>
    private async Task<Func<DateTimeOffset>?> CoordinatorTimeAsync(Task<Metadata> headers)
    {
        var start = time.GetTimestamp();
        return DateTimeOffset.TryParseExact((await headers).GetValue("date"), "r", CultureInfo.InvariantCulture,
            DateTimeStyles.AssumeUniversal, out var there)
            ? () => there + time.GetElapsedTime(start)
            : null;
    }

    private static async Task<Wire.SiteFrame> HelloAsync(ISiteConnectionEvents events) => new()
    {
        Hello = new Wire.Hello
        {
            Program = ProgramVersion.Current.Text,
            Head = WireMapping.ToWire(await events.GetHeadAsync()),
        },
    };

    private static async Task WriteAsync(ChannelReader<Wire.SiteFrame> queue, IClientStreamWriter<Wire.SiteFrame> writer,
        CancellationTokenSource end)
    {
        try
        {
            await foreach (var frame in queue.ReadAllAsync(end.Token))
                await writer.WriteAsync(frame, end.Token);
        }
        catch (Exception e) when (e is OperationCanceledException or IOException or RpcException or InvalidOperationException)
        {
            // The reading side notices too, and reports the reason.
        }
    }

    private void HandleFrame(Wire.HubFrame frame, ISiteConnectionEvents events)
    {
        switch (frame.FrameCase)
        {
            case Wire.HubFrame.FrameOneofCase.Entries:
                events.Receive(WireMapping.FromWire(frame.Entries));
                break;
            case Wire.HubFrame.FrameOneofCase.Reply:
                var (number, reply) = WireMapping.FromWire(frame.Reply);
                events.Receive(number, reply);
                break;
            case Wire.HubFrame.FrameOneofCase.File:
                SmallFiles.Add(frame.File.Memory);
                break;
            case Wire.HubFrame.FrameOneofCase.Duplicate:
                events.OnDuplicate();
                break;
            default:
                // An unknown frame comes from a later patch of this release, which works without it.
                break;
        }
    }
}
