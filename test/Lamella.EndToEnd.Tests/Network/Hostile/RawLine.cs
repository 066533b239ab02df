using Grpc.Core;
using Lamella.Transport.Wire;
using Head = Lamella.Federation.Head;
using Kind = Lamella.Transport.Wire.StatementReply.Types.Kind;

namespace Lamella.EndToEnd.Tests;

/// <summary>An enrolled site's stream without the site's own care: it says whatever a test signs.</summary>
internal sealed class RawLine : IDisposable
{
    private readonly CoordinatorChannel channel;
    private readonly AsyncDuplexStreamingCall<SiteFrame, HubFrame> line;

    private RawLine(SiteIdentity identity)
    {
        channel = CoordinatorChannel.Of(identity);
        line = new Transport.Wire.Federation.FederationClient(channel.Channel).Connect();
    }

    public static async Task<RawLine> OpenAsync(SiteIdentity identity, Head head)
    {
        var opened = new RawLine(identity);
        await opened.line.RequestStream.WriteAsync(new SiteFrame
        {
            Hello = new Hello
            {
                Program = ProgramVersion.Current.Text,
                Head = WireMapping.ToWire(head)
            },
        });
        return opened;
    }

    /// <summary>Says something and waits for the answer.</summary>
    public async Task<(Kind Kind, long Next, string Code)> SayAsync(SignedStatement statement)
    {
        await line.RequestStream.WriteAsync(new SiteFrame { Statement = WireMapping.ToWire(statement) });
        using var wait = new CancellationTokenSource(Eventually.Longest);
        while (await line.ResponseStream.MoveNext(wait.Token))
        {
            if (line.ResponseStream.Current.Reply is { } reply)
                return (reply.Kind, reply.Next, reply.Code);
        }

        throw new InvalidOperationException("The line ended.");
    }

    public Task ReportAsync(SiteReport report) => line.RequestStream.WriteAsync(new SiteFrame { Report = WireMapping.ToWire(report) });

    public void Dispose()
    {
        line.Dispose();
        channel.Dispose();
    }
}
