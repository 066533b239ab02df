namespace Lamella.Coordinator.Tests;

/// <summary>Whatever would stop a site waits, and nothing is lost.</summary>
public sealed class HeldBackTests
{
    [Theory]
    [InlineData(typeof(RoundOpened))]
    [InlineData(typeof(RoundAggregated))]
    public void An_event_of_a_run_blocks_that_run_until_sites_can_read_it(Type held)
    {
        using var federation = new ScriptedFederation { Rounds = 1, RequireReadable = HoldBack(held) };
        federation.AtEnd = coordinator => Assert.Equal(ErrorCodes.SiteOutdated, coordinator.StuckRuns[federation.Run].Code);
        federation.Go();
        Assert.DoesNotContain(federation.Events(), held.IsInstanceOfType);

        (federation.RequireReadable, federation.AtEnd) = (null, _ => { });
        Assert.Equal(RunStatus.Completed, federation.Go().Status);
    }

    [Fact]
    public void A_statement_stays_with_its_site_to_be_sent_again()
    {
        using var federation = new ScriptedFederation { Rounds = 1, RequireReadable = HoldBack(typeof(HeadSeen)) };
        var site = federation.Sites[0].Site;
        federation.AtEnd = coordinator =>
        {
            var head = coordinator.State.Head;
            var signed = SignedStatement.Sign(new HeadSeen(site, coordinator.State.Sites[site].StatementCount + 1, head),
                SimulatedSignatures.SignerOf(site.Value));
            var reply = coordinator.Receive(site, signed.Body.AsMemory(), signed.Signature.AsMemory());
            Assert.Equal((StatementReplyKind.RetryLater, ErrorCodes.SiteOutdated, head), (reply.Kind, reply.Code, coordinator.State.Head));
        };
        federation.Go();
    }

    private static Action<LedgerEvent, FederationState> HoldBack(Type held) => (e, _) =>
    {
        if (held.IsInstanceOfType(e))
            throw new LamellaException(ErrorCodes.SiteOutdated, "Held back.", "Upgrade.");
    };
}
