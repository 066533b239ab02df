namespace Lamella.Site.Tests;

/// <summary>A site scores ended runs at home: after training, one at a time, within its approval, and again after a fault.</summary>
public sealed class ScoringTests : FolderTests
{
    private static readonly SiteId Me = new("north"), Other = new("port");

    private static readonly ImmutableArray<ScoredMetric> Metrics =
        [.. MetricSet.For(new BinaryTask("y", "yes")).Metrics.Select(m => new ScoredMetric(m.Name, 0.75, null, null))];

    private readonly SqliteEventStore store;
    private readonly LedgerBuilder ledger = new("test", Me, Other);
    private readonly SiteHands hands = new();
    private readonly StudyProtocol protocol = Protocol();
    private readonly SiteAgent agent;
    private readonly string study;

    public ScoringTests()
    {
        store = new SqliteEventStore(PathOf("copy.db"));
        study = ledger.Propose(protocol, Me, Other);
        agent = hands.AgentOf(Folder, store, scores: true);
        hands.Now = DateTimeOffset.FromUnixTimeMilliseconds(ledger.Time);
    }

    public override void Dispose()
    {
        store.Dispose();
        base.Dispose();
    }

    [Fact]
    public void Runs_are_scored_one_after_the_other_and_the_own_model_once_for_each_seed()
    {
        ledger.CompleteRun(RunOf("fedavg", 1));
        ledger.CompleteRun(RunOf("fedprox", 1));
        Push();
        Assert.Equal([ArmNames.Federated, ArmNames.OwnModels], hands.Scored!.Arms);
        Assert.Equal("fedavg", hands.Scored.Run.Strategy);
        agent.SubmitScores(hands.Scored, Scores(hands.Scored));

        Assert.Equal("fedprox", hands.Scored!.Run.Strategy);
        Assert.Equal([ArmNames.Federated], hands.Scored.Arms);
        agent.SubmitScores(hands.Scored, Scores(hands.Scored));
        Assert.Equal(3, Said().Count);
        Assert.Equal([ArmNames.Federated, ArmNames.OwnModels, ArmNames.Federated], Said().Select(s => s.Arm));
        Assert.Empty(SiteRules.GetScoreOrders(agent.View, Me, hands.Ticks));
    }

    [Fact]
    public void Training_comes_first_and_scoring_goes_on_when_the_site_waits_for_others()
    {
        ledger.CompleteRun(RunOf("fedavg", 1));
        Push();
        var order = hands.Scored!;
        ledger.OpenRound(RunOf("fedavg", 2));
        Push();
        Assert.Null(hands.Scored);
        Assert.NotNull(hands.Trained);
        agent.SubmitScores(order, Scores(order));
        Assert.Empty(Said());

        // The next round may come at once: only a site that waits for others uses the time.
        agent.Complete(hands.Trained!, new WorkFailure(ErrorCodes.NotApproved, IsFinal: true));
        Assert.Null(hands.Scored);
        hands.Now += TimeSpan.FromMinutes(1);
        agent.Tick();
        Assert.Equal(order.Run, hands.Scored!.Run);
    }

    [Fact]
    public void A_revoked_approval_stops_it_and_nothing_is_said()
    {
        ledger.CompleteRun(RunOf("fedavg", 1));
        Push();
        var order = hands.Scored!;
        agent.Revoke(study, "Dr North", "a patient objected");
        Assert.Null(hands.Scored);
        agent.SubmitScores(order, Scores(order));
        Assert.Empty(Said());
    }

    [Fact]
    public void What_failed_is_tried_again_after_a_rest()
    {
        ledger.CompleteRun(RunOf("fedavg", 1));
        Push();
        agent.FailScoring(hands.Take());
        agent.Tick();
        Assert.Null(hands.Scored);
        hands.Now += TimeSpan.FromMinutes(11);
        agent.Tick();
        Assert.NotNull(hands.Scored);
    }

    [Fact]
    public void What_cannot_be_taken_does_not_leave()
    {
        ledger.CompleteRun(RunOf("fedavg", 1));
        Push();
        var order = hands.Take();
        agent.SubmitScores(order,
            [new SiteScore(ArmNames.Federated, order.ModelSha256, 40, "", [new ScoredMetric("auc", 7, null, null)])]);
        Assert.Empty(Said());
        Assert.Null(hands.Scored);
    }

    [Fact]
    public void A_small_count_does_not_leave()
    {
        ledger.CompleteRun(RunOf("fedavg", 1));
        Push();
        var order = hands.Take();
        agent.SubmitScores(order,
            [.. order.Arms.Select(arm => new SiteScore(arm, order.ModelSha256, 3, "fewer than 5 patients of a class", Metrics))]);
        Assert.All(Said(), s => Assert.Equal((0, 0), (s.Patients, s.Metrics.Length)));
        Assert.Equal(2, Said().Count);
    }

    [Fact]
    public void A_score_that_waits_for_the_line_does_not_leave_after_the_approval_was_revoked()
    {
        ledger.CompleteRun(RunOf("fedavg", 1));
        Push();
        var order = hands.Take();
        agent.SubmitScores(order, Scores(order));
        Assert.Equal(2, agent.Unsent.Count(s => s.Statement is ModelScored));
        agent.Revoke(study, "Dr North", "a patient objected");
        Assert.Equal([typeof(HeadSeen), typeof(ApprovalRevoked)], agent.Unsent.Select(s => s.Statement.GetType()));
    }

    [Fact]
    public void A_refused_score_is_not_made_again_at_once()
    {
        ledger.CompleteRun(RunOf("fedavg", 1));
        Push();
        var order = hands.Take();
        agent.SubmitScores(order, Scores(order));
        var number = hands.Statements[0].Number;
        agent.Receive(number, new StatementReply(StatementReplyKind.Rejected, number, ErrorCodes.StatementInvalid, "no"));
        Assert.Null(hands.Scored);
    }

    private static StudyProtocol Protocol() => SampleStudy.Of("home", [Me, Other], rounds: 1) with
    {
        Seeds = [1, 2],
        Strategies = [new FedAvgSpec { Name = "fedavg" }, new FedProxSpec { Name = "fedprox", Mu = 0.1 }],
        Reporting = new ReportingSpec { MinimumCell = 5 },
    };

    private static List<SiteScore> Scores(ScoreOrder order) =>
        [.. order.Arms.Select(arm =>
            new SiteScore(arm, arm == ArmNames.Federated ? order.ModelSha256 : LedgerBuilder.CreateBlobName("own"), 40, "", Metrics))];

    private RunId RunOf(string strategy, ulong seed) => new(study, strategy, seed);

    private void Push() => agent.Receive(ledger.Entries);

    private List<ModelScored> Said() => [.. agent.View.Runs.Values.SelectMany(r => r.Scores)];
}
