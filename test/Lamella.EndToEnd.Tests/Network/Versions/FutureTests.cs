using Google.Protobuf;
using Lamella.Transport.Wire;
using Head = Lamella.Federation.Head;
using Reply = Lamella.Transport.Wire.StatementReply;

namespace Lamella.EndToEnd.Tests;

/// <summary>
/// What a later version may bring: fields and frames that are not known are left out, as protobuf has it; an event of the ledger that is
/// not known is not, for the state would not be the one that everybody else has (src/Lamella.Federation/Ledger/README.md).
/// </summary>
public class FutureTests
{
    private static readonly TimeSpan Longest = Eventually.Longest;

    [Fact]
    public async Task Fields_and_frames_that_the_hub_does_not_know_are_left_out_and_the_line_goes_on()
    {
        await using var federation = new NetworkFederation();
        await federation.StartCoordinatorAsync();
        using var identity = await federation.IdentityOfAsync("beta");
        using var channel = CoordinatorChannel.Of(identity);
        using var call = new Transport.Wire.Federation.FederationClient(channel.Channel).Connect();
        var hello = new SiteFrame
        {
            Hello = new Hello
            {
                Program = ProgramVersion.Current.Text,
                Head = new Transport.Wire.Head { Index = -1, Hash = WireMapping.HashToWire(LedgerHash.Zero) }
            }
        };
        hello.Hello = Hello.Parser.ParseFrom([.. hello.Hello.ToByteArray(), .. Later(100)]);

        await call.RequestStream.WriteAsync(SiteFrame.Parser.ParseFrom([.. hello.ToByteArray(), .. Later(101)]));
        await call.RequestStream.WriteAsync(SiteFrame.Parser.ParseFrom(Later(99)));
        await call.RequestStream.WriteAsync(new SiteFrame
        {
            Statement = new Statement
            {
                Number = 1,
                Body = ByteString.CopyFromUtf8("{\"event\":\"of-later\"}"),
                Signature = ByteString.CopyFromUtf8("none")
            }
        });
        Reply? reply = null;
        using var wait = new CancellationTokenSource(Longest);
        while (reply is null && await call.ResponseStream.MoveNext(wait.Token))
            reply = call.ResponseStream.Current.Reply;

        Assert.Equal((1, Reply.Types.Kind.Refused, ErrorCodes.StatementInvalid), (reply!.Number, reply.Kind, reply.Code));
        Assert.Single(federation.Coordinator.Connected);
        Assert.Empty(federation.Broken);
    }

    [Fact]
    public async Task A_statement_of_an_event_that_the_hub_does_not_know_is_refused_and_the_site_told()
    {
        await using var federation = new NetworkFederation();
        await federation.StartCoordinatorAsync();
        using var identity = await federation.IdentityOfAsync("beta");
        var body = Encoding.UTF8.GetBytes("{\"event\":\"of-later\",\"number\":1,\"site\":\"beta\"}");
        var signature = EcdsaP256.SignerOf(identity.Key).Sign(Convert.FromHexString(LedgerHash.OfContent(Signer.Of(identity.Site), body)));
        var reply = await federation.Coordinator.AskAsync(c => c.Receive(identity.Site, body, signature));
        Assert.Equal((StatementReplyKind.Rejected, ErrorCodes.StatementInvalid, "it is no statement that this version knows"),
            (reply.Kind, reply.Code, reply.Reason));
    }

    [Fact]
    public async Task A_site_stops_at_an_event_that_it_does_not_know_says_so_and_keeps_its_copy_whole()
    {
        await using var federation = new NetworkFederation();
        await federation.StartCoordinatorAsync();
        await federation.StartSiteAsync("beta");
        await Eventually.HoldsAsync(() => federation.HostOf("beta").RunAsync(a => a.Head == federation.Coordinator.State.Head));
        var head = federation.Coordinator.State.Head;
        await federation.StopCoordinatorAsync();
        var folder = CoordinatorFolder.Open(federation.PathOf("coordinator"));
        using var key = folder.OpenSigner();
        await using var hub = await ScriptedCoordinator.StartAsync(folder, async (frames, answers) =>
        {
            await frames.MoveNext(CancellationToken.None);
            await answers.WriteAsync(new HubFrame { Welcome = new Welcome { Program = ProgramVersion.Current.Text } });
            // A frame of later is left out, the entry is not.
            await answers.WriteAsync(HubFrame.Parser.ParseFrom(Later(99)));
            await answers.WriteAsync(new HubFrame
            {
                Entries = WireMapping.ToWire([EntryOf(head, "{\"event\":\"of-later\",\"field\":1}", EcdsaP256.SignerOf(key))])
            });
            while (await frames.MoveNext(CancellationToken.None))
            {
            }
        });

        await Eventually.HoldsAsync(
            async () => (await federation.HostOf("beta").GetStatusAsync()).Of("ledger").Verdict == HealthVerdict.Fail);
        var status = await federation.HostOf("beta").GetStatusAsync();
        Assert.Equal("LML8001", status.Of("ledger").Code);
        Assert.EndsWith("If a newer version wrote the ledger, read it with that version.", status.Of("ledger").Remedy);
        Assert.StartsWith("LML8001: ", status.Stopped);
        Assert.Equal(head.Index + 1, status.Entries);
    }

    private static LedgerEntry EntryOf(Head head, string body, ISigner signer) =>
        LedgerBuilder.Entry(head, TimeProvider.System.GetUtcNow().ToUnixTimeMilliseconds(), Signer.Coordinator,
            [.. Encoding.UTF8.GetBytes(body)], signer);

    /// <summary>A field of a number that no message has: a varint.</summary>
    private static byte[] Later(int field)
    {
        using var stream = new MemoryStream();
        using (var output = new CodedOutputStream(stream))
        {
            output.WriteTag(field, WireFormat.WireType.Varint);
            output.WriteInt32(1);
        }

        return stream.ToArray();
    }
}
