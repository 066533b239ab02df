using static Lamella.Site.Tests.EgressStudy;

namespace Lamella.Site.Tests;

/// <summary>A coordinator that asks for work on a study that was purged, while the site's approval still stands.</summary>
public class LateOrderTests : FolderTests
{
    [Theory]
    [InlineData(false)]
    [InlineData(true)]
    public void A_run_that_is_asked_for_late_is_neither_trained_nor_scored_at_a_site_that_has_purged_the_study(bool isPurged)
    {
        using var store = new SqliteEventStore(PathOf("copy.db"));
        var (ledger, hands, place) = (new LedgerBuilder("test", Me, Other), new SiteHands(), new SiteFolder(PathOf("site")));
        OpenPolicy.Write(place.Policy);
        var purges = new PurgeRecords(place);
        var agent = hands.AgentOf(Folder, store, new SitePolicies(place.Policy, "hub:1", hands, purges), scores: true);
        hands.Now = DateTimeOffset.FromUnixTimeMilliseconds(ledger.Time);
        var protocol = Protocol with { Seeds = [1, 2] };
        var study = ledger.Propose(protocol, Me, Other);
        if (isPurged)
            purges.Save(new PurgeProof { Study = study, Name = "egress", By = "Dr North", Asked = hands.Now });

        // Whatever a coordinator asks for and however late, such as the one run of the protocol that it kept back.
        var (first, late) = (Run with { ProtocolSha256 = study }, Run with { ProtocolSha256 = study, Seed = 2 });
        ledger.CompleteRun(first);
        agent.Receive(ledger.Entries);
        hands.Now = DateTimeOffset.FromUnixTimeMilliseconds(ledger.Time);
        Assert.Equal(isPurged, hands.Scored is null);
        ledger.OpenRound(late);
        agent.Receive(ledger.Entries);
        Assert.Equal(isPurged, hands.Trained is null);
        agent.Tick();
        Assert.Equal(isPurged, hands.Trained is null);
    }
}
