using Grpc.Core;

namespace Lamella.Transport;

/// <summary>Serves a site's stream: identifies the site, then exchanges frames until the connection or the certificate ends.</summary>
internal sealed class FederationService(ISiteInbox lines, ISiteFiles files, CallerAuthentication callers, ProgramVersion version,
    OpenStreams open, TimeProvider time) : Wire.Federation.FederationBase
{
    /// <summary>How long a stream may stay open before the site identifies itself.</summary>
    private static readonly TimeSpan HelloWait = TimeSpan.FromSeconds(20);

    public override async Task Connect(IAsyncStreamReader<Wire.SiteFrame> requestStream, IServerStreamWriter<Wire.HubFrame> responseStream,
        ServerCallContext context)
    {
        var site = callers.RequireSite(context);
        var connection = context.GetHttpContext().Connection;
        var key = site + connection.ClientCertificate!.GetPublicKeyString();
        await using var stream =
            new SiteStream(site, responseStream, time, context.CancellationToken) { Origin = $"{connection.RemoteIpAddress}" };
        using var guard = callers.WatchCertificate(context, stream.Close);
        try
        {
            var hello = await HelloAsync(stream, requestStream);
            ProgramVersion.RequireSameRelease(new ProgramVersion(hello.Program), version);
            var head = WireMapping.FromWire(hello.Head);
            await open.ClaimAsync(key, stream);
            stream.Write(new Wire.HubFrame { Welcome = new Wire.Welcome { Program = version.Text } });
            lines.OnConnected(stream, head);
            while (await requestStream.ReadNextAsync(stream.Cancellation))
                await AcceptAsync(stream, requestStream.Current);
        }
        catch (OperationCanceledException) when (stream.CloseReason is { } why)
        {
            if (why.Code != ErrorCodes.Unreachable)
                lines.OnRejected(site, why);
            throw WireFaults.ToWire(why);
        }
        catch (LamellaException fault)
        {
            lines.OnRejected(site, fault);
            throw WireFaults.ToWire(fault);
        }
        catch (Exception e) when (e is OperationCanceledException or IOException)
        {
            // The connection is lost; the site reconnects.
        }
        finally
        {
            lines.OnDisconnected(stream);
            open.Release(key, stream);
        }
    }

    private async Task<Wire.Hello> HelloAsync(SiteStream stream, IAsyncStreamReader<Wire.SiteFrame> frames)
    {
        var late = WireMapping.Malformed("a stream must start with hello");
        await using var patience = time.CreateTimer(_ => stream.Close(late), null, HelloWait, Timeout.InfiniteTimeSpan);
        return await frames.ReadNextAsync(stream.Cancellation) && frames.Current.Hello is { } hello ? hello
            : throw late;
    }

    private async Task StoreFilesAsync(SiteId site, Wire.Statement statement)
    {
        if (statement.Files.Count > StatementFile.MaxCount || statement.Files.Sum(f => f.Length) > SmallFiles.MaxFileBytes)
            throw WireMapping.Malformed("too many bytes or files come with a statement");
        try
        {
            foreach (var file in statement.Files)
                await files.StoreAsync(site, file.Memory);
        }
        catch (LamellaException)
        {
            // The reply asks for the missing file, and its upload gets the error.
        }
    }

    private async Task AcceptAsync(SiteStream stream, Wire.SiteFrame frame)
    {
        stream.OnFrame();
        switch (frame.FrameCase)
        {
            case Wire.SiteFrame.FrameOneofCase.Report:
                lines.Receive(WireMapping.FromWire(stream.Site, frame.Report));
                break;
            case Wire.SiteFrame.FrameOneofCase.Statement:
                await StoreFilesAsync(stream.Site, frame.Statement);
                var reply = await lines.ReceiveAsync(stream.Site, frame.Statement.Body.Memory, frame.Statement.Signature.Memory);
                stream.Write(new Wire.HubFrame { Reply = WireMapping.ToWire(frame.Statement.Number, reply) });
                break;
            case Wire.SiteFrame.FrameOneofCase.Contacts:
                var named = frame.Contacts;
                (lines as IContactInbox)?.Receive(stream.Site, new HospitalContacts(named.Steward, named.Pathologist, named.Administrator));
                break;
            case Wire.SiteFrame.FrameOneofCase.Hello:
                throw WireMapping.Malformed("hello was sent twice");
            default:
                // An unknown frame comes from a later patch of this release, which works without it.
                break;
        }
    }
}
