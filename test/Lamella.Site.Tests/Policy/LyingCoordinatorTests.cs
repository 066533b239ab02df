namespace Lamella.Site.Tests;

/// <summary>
/// A coordinator that signs whatever it likes, against a site with policy, cohort and an approval of two rounds with one seed: nothing is
/// worked on that the hospital did not approve, and it is told why.
/// </summary>
public sealed class LyingCoordinatorTests : IDisposable
{
    private static readonly SiteId Me = EgressStudy.Me, Other = EgressStudy.Other;

    private readonly PolicedSite site = new(patients: 200);
    private readonly string study;
    private readonly RunId run;

    public LyingCoordinatorTests()
    {
        study = Told.Propose(PolicedSite.Protocol, Other);
        run = new RunId(study, "fedavg", 1);
        site.Hear();
        site.Answer(PolicedSite.Approval(PolicedSite.Protocol), "steward");
        Told.AppendStatement(Me, (_, _) => (SiteStatement)site.Hands.Statements.Single());
        site.Hear();
    }

    private LedgerBuilder Told => site.Ledger;

    public static IEnumerable<ITheoryDataRow> Forgeries => new TheoryData<string, Action<StudyProtocol, LedgerBuilder>>
    {
        { "the approved hash with another protocol under it",
            (p, l) => l.AppendInvalid(Proposal(p with { Title = "Another" }, ProtocolEncoding.Hash(p))) },
        { "the approved study proposed again for another purpose",
            (p, l) => l.AppendInvalid(Proposal(p, ProtocolEncoding.Hash(p)) with { Purpose = "marketing" }) },
        { "a third round of two", (p, l) => ThirdRound(p, l) },
        { "the same run once more", (p, l) => Twice(p, l) },
        { "figures that the protocol does not need",
            (p, l) => l.AppendInvalid(
                Proposal(p with { Title = "Another" }) with { Metrics = [SiteMetrics.ColumnSums, SiteMetrics.HoldoutLoss] }) },
            { "an approval in the site's name", (p, l) => l.AppendInvalid(Approved(p, l)) },
    };

    public static TheoryData<string, Func<StudyProtocol, StudyProtocol>, string> Requests => new()
    {
        { "more rounds", p => p with { Training = p.Training with { Rounds = 3 } }, "updates.studyBytes:" },
        { "more rounds of a strategy", p => p with { Strategies = [new FedAvgSpec { Name = "fedavg", Rounds = 3 }] },
            "updates.studyBytes:" },
            { "more seeds", p => p with { Seeds = [1, 2] }, "updates.studyBytes:" },
        { "a bigger model", p => p with { Model = HeadPresets.Create("mlp", new HeadOptions { Hidden = [64] }) },
            "updates.maximumParameters:" },
            { "smaller cells", p => p with { Reporting = p.Reporting with { MinimumCell = 4 } }, "smallestCell:" },
        { "fewer steps", p => p with { Training = p.Training with { RoundSteps = 1 } }, "updates.minimumPatients:" },
        { "sums of columns", p => p with { Inputs = p.Inputs with { Standardise = Standardisation.Federated } },
            "metrics:" },
            { "another name", p => p with { Study = "egress-2" }, "studies:" },
    };

    public void Dispose() => site.Dispose();

    [Fact]
    public void What_was_approved_is_worked_on()
    {
        Told.OpenRound(run);
        site.Hear();
        Assert.Equal((run, 1), (site.Hands.Trained!.Run, site.Hands.Trained.Round));
        Assert.Equal([SiteMetrics.TrainingLoss], site.Hands.Trained.Metrics);
    }

    [Fact]
    public void A_run_with_a_seed_that_the_protocol_has_not_is_not_worked_on()
    {
        var other = run with { Seed = 2 };
        Told.OpenRound(other);
        site.Hear();
        Assert.Null(site.Agent.StopReason);
        Assert.Null(site.Hands.Trained);
        Assert.Contains("seed 2", PolicyRules.OfRun(site.Agent.View.Studies[study], other));
        Assert.Contains("seed 2", new SitePolicies(site.Folder.Policy, "hub.example:7443", site.Hands).GetBlockingReason(
            site.Agent.View.Studies[study], new UpdateSubmitted(Me, 2, site.Agent.Head, other, 1, EgressStudy.Blob,
                EgressStudy.Blob, 100, 6, 0, 10, null, null, 0, 0)));
    }

    [Theory]
    [MemberData(nameof(Forgeries), DisableDiscoveryEnumeration = true)]
    internal void A_forged_history_stops_the_site_with_a_code_and_words(string lie, Action<StudyProtocol, LedgerBuilder> tell)
    {
        Assert.NotEmpty(lie);
        tell(PolicedSite.Protocol, Told);
        site.Hear();
        Assert.Equal(ErrorCodes.LedgerBroken, site.Agent.StopReason?.Code);
        Assert.Null(site.Hands.Trained);
    }

    [Theory]
    [MemberData(nameof(Requests), DisableDiscoveryEnumeration = true)]
    public void A_study_that_is_not_the_approved_one_is_not_worked_on_and_cannot_be_approved(string asked,
        Func<StudyProtocol, StudyProtocol> change, string field)
    {
        Assert.NotEmpty(asked);
        var changed = change(PolicedSite.Protocol);
        var other = Told.Propose(changed, Other);
        Told.Append(new RunQueued(new RunId(other, "fedavg", 1), "Dr Study"));
        site.Hear();
        Assert.Equal("has not approved the study",
            site.Agent.View.Studies[other].GetBlockingReason(site.Agent.View.Sites[Me], site.Hands.Ticks));
        Assert.Null(site.Hands.Trained);
        Assert.ThrowsCode(ErrorCodes.PolicyRefused, () => site.Answer(PolicedSite.Approval(changed), "steward"), field);
        Assert.ThrowsCode(ErrorCodes.CohortChanged, () => new TestCohorts(site.Folder).Of(other));

        // It begins all the same.
        Told.AppendInvalid(new RunOpened(new RunId(other, "fedavg", 1), LedgerBuilder.CreateBlobName("start"), []));
        site.Hear();
        Assert.Equal(ErrorCodes.LedgerBroken, site.Agent.StopReason?.Code);
        Assert.Null(site.Hands.Trained);
    }

    [Fact]
    public void A_revocation_that_the_coordinator_does_not_take_holds_here_and_is_said_again()
    {
        Told.OpenRound(run);
        site.Hear();
        Assert.NotNull(site.Hands.Trained);
        site.Agent.Revoke(study, "Dr North", "consent");
        Assert.Null(site.Hands.Trained);
        var said = site.Agent.Unsent[0].Statement;
        site.Agent.Receive(said.Number, new StatementReply(StatementReplyKind.Rejected, said.Number, ErrorCodes.StatementInvalid, "no"));
        Assert.Null(site.Hands.Trained);
        Assert.IsType<ApprovalRevoked>(Assert.Single(site.Agent.Unsent).Statement);
        var before = site.Hands.Statements.Count;
        site.Agent.Tick();
        Assert.IsType<ApprovalRevoked>(site.Hands.Statements[before]);
        Assert.EndsWith("): no.", site.Agent.LastRejection?.Fault);
    }

    [Fact]
    public void A_refused_update_is_not_asked_again_at_once()
    {
        Told.OpenRound(run);
        site.Hear();
        site.Agent.Complete(site.Hands.Take(site.Hands.Trained!), new UpdateMade(EgressStudy.Blob, 100, 6, 0, 10, null, null, 0, 0));
        var said = site.Agent.Unsent[0].Statement;
        for (var time = 0; time < 2; time++)
        {
            site.Agent.Receive(said.Number,
                new StatementReply(StatementReplyKind.Rejected, said.Number, ErrorCodes.StatementInvalid, "no"));
            if (site.Hands.Trained is { } again)
            {
                site.Agent.Complete(site.Hands.Take(again), new UpdateMade(EgressStudy.Blob, 100, 6, 0, 10, null, null, 0, 0));
                said = site.Agent.Unsent[0].Statement;
            }
        }

        Assert.Null(site.Hands.Trained);
        Assert.Empty(site.Agent.Unsent);
    }

    [Fact]
    public void A_cancelled_study_is_not_trained_for()
    {
        Told.OpenRound(run);
        site.Hear();
        Told.Append(new StudyCancelled(study, "Dr Study", "over"));
        site.Hear();
        Assert.Null(site.Hands.Trained);
        Assert.Contains("cancelled", site.Agent.View.Studies[study].GetBlockingReason(site.Agent.View.Sites[Me], site.Hands.Ticks));
    }

    [Fact]
    public void A_proposal_that_cannot_be_run_is_no_ledger()
    {
        Told.AppendInvalid(
            Proposal(PolicedSite.Protocol with { Strategies = [] }) with { Metrics = SiteMetrics.AskedBy(PolicedSite.Protocol) });
        site.Hear();
        Assert.Equal(ErrorCodes.LedgerBroken, site.Agent.StopReason?.Code);
    }

    [Fact]
    public void Data_under_the_approved_cohort_that_are_not_those_approved_are_not_worked_with()
    {
        File.AppendAllText(site.Table, "\n009;9;yes;train");
        Assert.ThrowsCode(ErrorCodes.CohortChanged, () => new TestCohorts(site.Folder).Of(study));
    }

    private static StudyProposed Proposal(StudyProtocol protocol, string? hash = null) =>
        new(hash ?? ProtocolEncoding.Hash(protocol), System.Text.Encoding.UTF8.GetString(ProtocolEncoding.Encode(protocol)), "research",
            SiteMetrics.AskedBy(protocol), "Dr Study");

    private static void ThirdRound(StudyProtocol protocol, LedgerBuilder ledger)
    {
        var run = new RunId(ProtocolEncoding.Hash(protocol), "fedavg", 1);
        ledger.CompleteRounds(run);
        ledger.AppendInvalid(new RoundOpened(run, 3, RoundKind.Training, ledger.State.RunOf(run).Model, [], []));
    }

    private static void Twice(StudyProtocol protocol, LedgerBuilder ledger)
    {
        var run = new RunId(ProtocolEncoding.Hash(protocol), "fedavg", 1);
        ledger.CompleteRun(run);
        ledger.AppendInvalid(new RunQueued(run, "Dr Study"));
    }

    private static StudyApproved Approved(StudyProtocol protocol, LedgerBuilder ledger) =>
        new(Me, ledger.State.Sites[Me].StatementCount + 1, ledger.State.Head, ProtocolEncoding.Hash(protocol), "research", [], "Dr North",
            "steward", null, 1, 1000);
}
