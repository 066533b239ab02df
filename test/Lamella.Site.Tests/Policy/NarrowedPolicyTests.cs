using static Lamella.Site.Tests.EgressStudy;

namespace Lamella.Site.Tests;

/// <summary>A policy that is changed while a study runs.</summary>
public sealed class NarrowedPolicyTests : FolderTests
{
    private readonly SqliteEventStore store;
    private readonly LedgerBuilder ledger = new("test", Me, Other);
    private readonly SiteHands hands = new();
    private readonly Rule rule = new();
    private readonly string study;
    private readonly SiteAgent agent;

    public NarrowedPolicyTests()
    {
        store = new SqliteEventStore(PathOf("copy.db"));
        agent = hands.AgentOf(Folder, store, rule, scores: true);
        hands.Now = DateTimeOffset.FromUnixTimeMilliseconds(ledger.Time);
        study = ledger.Propose(Protocol, Me, Other);
        ledger.OpenRound(Run);
    }

    public override void Dispose()
    {
        store.Dispose();
        base.Dispose();
    }

    [Fact]
    public void No_work_begins_against_it_and_it_begins_when_the_policy_allows_it_again()
    {
        rule.Against = "hours";
        agent.Receive(ledger.Entries);
        Assert.Null(hands.Trained);
        rule.Against = null;
        agent.Tick();
        Assert.Equal(1, hands.Trained?.Round);
    }

    [Fact]
    public void No_model_is_scored_against_it()
    {
        var other = new LedgerBuilder("test", Me, Other);
        other.Propose(Protocol, Me, Other);
        other.CompleteRun(Run);
        using var copy = new SqliteEventStore(PathOf("other.db"));
        using var place = new TemporaryFolder();
        var scorer = hands.AgentOf(place.FullName, copy, rule, scores: true);
        rule.Against = "metrics";
        scorer.Receive(other.Entries);
        scorer.Tick();
        Assert.Null(hands.Scored);
        rule.Against = null;
        hands.Now += TimeSpan.FromHours(1);
        scorer.Tick();
        Assert.Equal(Run, hands.Scored?.Run);
    }

    [Fact]
    public void What_rests_because_of_it_is_tried_at_once_when_it_was_changed()
    {
        agent.Receive(ledger.Entries);
        for (var time = 0; time < 2; time++)
            agent.Complete(hands.Take(hands.Trained!), new WorkFailure(ErrorCodes.PolicyRefused, IsFinal: false));
        agent.Tick();
        Assert.Null(hands.Trained);
        rule.Version++;
        agent.Tick();
        Assert.Equal(1, hands.Trained?.Round);
    }

    [Fact]
    public void What_is_being_made_for_a_study_is_made_anew_when_it_is_approved_with_other_data()
    {
        agent.Receive(ledger.Entries);
        var order = hands.Trained!;
        agent.Approve(study, "research", SiteMetrics.AskedBy(Protocol), "Dr North", "data steward", null, 1, 1000, new string('a', 64));
        Assert.Equal((order.Run, order.Round, 1), (hands.Trained!.Run, hands.Trained.Round, hands.Stops));

        // What the first comes to is nobody's answer any more.
        agent.Complete(order, Made());
        Assert.DoesNotContain(agent.Unsent, s => s.Statement is UpdateSubmitted);
    }

    [Fact]
    public void An_update_that_was_made_before_is_held_back_with_a_code()
    {
        agent.Receive(ledger.Entries);
        rule.Against = "updates.minimumPatients";
        agent.Complete(hands.Take(hands.Trained!), Made());
        Assert.Equal(ErrorCodes.PolicyRefused, Assert.IsType<WorkFailed>(Assert.Single(agent.Unsent).Statement).Code);
        Assert.Contains("updates.minimumPatients", agent.LastBlockedUpdate!.Fault);
    }

    [Fact]
    public void An_update_that_waits_for_the_line_leaves_no_more_and_is_in_nobodys_way()
    {
        agent.Receive(ledger.Entries);
        agent.Complete(hands.Take(hands.Trained!), Made());
        Assert.IsType<UpdateSubmitted>(Assert.Single(agent.Unsent).Statement);
        rule.Against = "studies";
        agent.Tick();
        Assert.Empty(agent.Unsent);
        Assert.Null(hands.Trained);
        agent.Reject(study, "Dr North", "not under these rules");
        Assert.Equal((1, 1), (agent.Unsent.Count, hands.Statements.OfType<StudyRefused>().Count()));
    }

    private static UpdateMade Made() => new(Blob, 100, 10, 0, 10, null, null, 0, 100);

    private sealed class Rule : IWorkPolicy
    {
        public bool HasEnded(StudyState study) => false;

        public string? Against { get; set; }

        public int Version { get; set; }

        public bool CanTrain(StudyState study, RunId run) => Against is null;

        public bool CanScore(StudyState study, RunId run) => Against is null;

        public string? GetBlockingReason(StudyState study, SiteStatement statement) => statement is UpdateSubmitted ? Against : null;
    }
}
