using static Lamella.Site.Tests.EgressStudy;

namespace Lamella.Site.Tests;

/// <summary>A site whose data have other numbers of training patients than its people approved.</summary>
public class ApprovalBoundsTests : FolderTests
{
    [Fact]
    public void The_update_stays_the_site_says_both_numbers_and_a_new_approval_lets_it_go_at_once()
    {
        using var store = new SqliteEventStore(PathOf("copy.db"));
        var ledger = new LedgerBuilder("test", Me, Other);
        var hands = new SiteHands();
        var agent = hands.AgentOf(Folder, store);
        hands.Now = DateTimeOffset.FromUnixTimeMilliseconds(ledger.Time);
        var study = ledger.Propose(Protocol, Me, Other);
        ledger.OpenRound(Run);
        agent.Receive(ledger.Entries);
        var most = agent.View.Studies[study].ApprovalOf(Me, hands.Ticks)!.MostSamples;

        // Tried again at once, and then no more.
        for (var time = 0; time < 2; time++)
            agent.Complete(hands.Take(hands.Trained!), new UpdateMade(Blob, 100, most + 1, 0, 10, null, null, 0, 100));
        Assert.Null(hands.Trained);
        Assert.Equal(new WorkFailed(Me, 3, agent.Head, Run, 1, ErrorCodes.NotApproved, Final: false), hands.Statements[0]);
        Assert.DoesNotContain(agent.Unsent, s => s.Statement is UpdateSubmitted);
        Assert.Contains($"{most + 1} training patients", agent.LastBlockedUpdate!.Fault);
        Assert.Contains($"to {most} are approved", agent.LastBlockedUpdate.Fault);
        agent.Tick();
        Assert.Null(hands.Trained);

        agent.Approve(study, agent.View.Studies[study].Proposal.Purpose, [], "Dr North", "data steward", null, 1, most + 1);
        Assert.Equal(1, hands.Trained?.Round);
    }

    [Fact]
    public void Noise_that_lifts_the_number_above_the_approved_one_blocks_no_update()
    {
        using var store = new SqliteEventStore(PathOf("copy.db"));
        var (ledger, hands) = (new LedgerBuilder("test", Me, Other), new SiteHands());
        var agent = hands.AgentOf(Folder, store);
        hands.Now = DateTimeOffset.FromUnixTimeMilliseconds(ledger.Time);
        var protocol = TrainingWays.Of("private-alone", "sites=[{id: north}]");
        var study = ledger.Propose(protocol, Me);
        ledger.OpenRound(new RunId(study, protocol.Strategies[0].Name, protocol.Seeds[0]));
        agent.Receive(ledger.Entries);
        var most = agent.View.Studies[study].ApprovalOf(Me, hands.Ticks)!.MostSamples;

        agent.Complete(hands.Take(Assert.IsType<RoundOrder>(hands.Trained)), new UpdateMade(Blob, 100, 2 * most, 0, 1, null, null, 0, 100));

        Assert.Null(agent.LastBlockedUpdate);
        Assert.DoesNotContain(hands.Statements, statement => statement is WorkFailed);
    }
}
