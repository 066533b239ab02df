using Head = Lamella.Federation.Head;
using Kind = Lamella.Transport.Wire.StatementReply.Types.Kind;

namespace Lamella.EndToEnd.Tests;

/// <summary>
/// Statements that come again, out of order, in another's name, or with another's signature: each gets its answer, and the
/// ledger has it once or not at all.
/// </summary>
public class StatementTests
{
    [Fact]
    public async Task Replayed_reordered_and_borrowed_statements_change_nothing()
    {
        using var study = new SmallFederation();
        await using var federation = new NetworkFederation(study);
        List<LedgerEvent> events = [];
        federation.OnEvent = events.Add;
        await federation.StartCoordinatorAsync();
        using var alpha = await federation.IdentityOfAsync("alpha");
        using var beta = await federation.IdentityOfAsync("beta");
        await federation.Coordinator.AskAsync(c =>
        {
            c.Propose(study.Protocol, "test", "test");
            return true;
        });
        var head = federation.Coordinator.State.Head;
        var name = ProtocolEncoding.Hash(study.Protocol);
        DataChecked Said(string site, long number, string code) => new(new SiteId(site), number, head, name, code, null);
        var (mine, theirs) = (EcdsaP256.SignerOf(beta.Key), EcdsaP256.SignerOf(alpha.Key));
        var first = SignedStatement.Sign(Said("beta", 1, "first"), mine);
        var second = SignedStatement.Sign(Said("beta", 2, "second"), mine);

        using var line = await RawLine.OpenAsync(beta, head);
        Assert.Equal((Kind.OutOfOrder, 1, ""), await line.SayAsync(second));
        Assert.Equal((Kind.Taken, 2, ""), await line.SayAsync(first));
        Assert.Equal((Kind.Taken, 2, ""), await line.SayAsync(first));
        Assert.Equal((Kind.Taken, 3, ""), await line.SayAsync(second));
        Assert.Equal((Kind.Taken, 3, ""), await line.SayAsync(first));
        // Another's name with this key; another's own signed words over this line; this site's words with another's signature; changed
        // words.
        Assert.Equal((Kind.Refused, 3, ErrorCodes.StatementInvalid),
            await line.SayAsync(SignedStatement.Sign(Said("alpha", 1, "in alpha's name"), mine)));
        Assert.Equal((Kind.Refused, 3, ErrorCodes.StatementInvalid),
            await line.SayAsync(SignedStatement.Sign(Said("alpha", 1, "alpha's own"), theirs)));
        Assert.Equal((Kind.Refused, 3, ErrorCodes.StatementInvalid),
            await line.SayAsync(SignedStatement.Sign(Said("beta", 3, "signed by alpha"), theirs)));
        Assert.Equal((Kind.Refused, 3, ErrorCodes.StatementInvalid), await line.SayAsync(SignedStatement.Sign(
            Said("beta", 3, "as it was signed"), mine) with
        { Body = SignedStatement.Sign(Said("beta", 3, "as it is sent"), mine).Body }));
        // A history that this ledger does not have.
        var forked = Said("beta", 3, "of another history") with { Seen = new Head(head.Index, new string('0', 64)) };
        Assert.Equal((Kind.Refused, 3, ErrorCodes.LedgerForked), await line.SayAsync(SignedStatement.Sign(forked, mine)));

        Assert.Equal(["first", "second"], events.OfType<DataChecked>().Select(e => e.Code));
        Assert.All(events.OfType<StatementRefused>(), e => Assert.Equal(beta.Site, e.Site));
        Assert.Empty(federation.Broken);
    }

    /// <summary>A ledger cannot be shortened, and every site keeps a copy of it.</summary>
    [Fact]
    [Trait("Tier", "long")]
    public async Task Two_thousand_revocations_add_next_to_nothing_to_the_ledger_its_copies_and_the_log()
    {
        const int Times = 2000;
        using var study = new SmallFederation();
        await using var federation = new NetworkFederation(study);
        await federation.StartCoordinatorAsync();
        await federation.StartSiteAsync("beta");
        using var alpha = await federation.IdentityOfAsync("alpha");
        await federation.Coordinator.AskAsync(c =>
        {
            c.Propose(study.Protocol, "test", "test");
            return true;
        });
        var (head, name, signer) = (federation.Coordinator.State.Head, ProtocolEncoding.Hash(study.Protocol),
            EcdsaP256.SignerOf(alpha.Key));
        using var line = await RawLine.OpenAsync(alpha, head);
        var approved = new StudyApproved(alpha.Site, 1, head, name, "test", SiteMetrics.AskedBy(study.Protocol), "Dr Test", "data steward",
            null, 1, 10);
        Assert.Equal((Kind.Taken, 2, ""), await line.SayAsync(SignedStatement.Sign(approved, signer)));

        var told = 0;
        federation.OnEvent = _ => told++;
        long Bytes() => Directory.EnumerateFiles(federation.PathOf(), "*", SearchOption.AllDirectories).Sum(f => new FileInfo(f).Length);
        var before = Bytes();
        for (var i = 0; i < Times; i++)
        {
            var next = federation.Coordinator.State.Sites[alpha.Site].StatementCount + 1;
            await line.SayAsync(SignedStatement.Sign(
                new ApprovalRevoked(alpha.Site, next, head, name, "Dr Test", new string('x', i % 2 == 0 ? 2000 : 50_000)), signer));
        }

        await Eventually.HoldsAsync(async () => await federation.HostOf("beta").RunAsync(a => a.Head) == federation.Coordinator.State.Head);
        Assert.InRange(told, 1, 3);
        Assert.InRange(Bytes() - before, 0, 1_000_000);
    }

    [Fact]
    public async Task A_stream_that_does_not_say_who_it_is_in_time_is_ended_with_a_code()
    {
        var time = new Testing.ManualTime();
        await using var federation = new NetworkFederation { Time = time };
        await federation.StartCoordinatorAsync();
        using var beta = await federation.IdentityOfAsync("beta");
        using var channel = CoordinatorChannel.Of(beta);
        using var line = new Transport.Wire.Federation.FederationClient(channel.Channel).Connect();
        var answer = line.ResponseStream.MoveNext(CancellationToken.None);
        await Eventually.HoldsAsync(
            () =>
            {
                time.Advance(TimeSpan.FromSeconds(1));
                return answer.IsCompleted;
            },
            Eventually.Longest);

        var told = WireFaults.FromWire(await Assert.ThrowsAsync<Grpc.Core.RpcException>(() => answer));
        Assert.Equal(ErrorCodes.MessageUnreadable, told?.Code);
        Assert.Contains("LML9013", (await federation.ViewOfAsync("beta")).LastRefusal);
    }
}
