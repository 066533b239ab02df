using static Lamella.Site.Tests.EgressStudy;

namespace Lamella.Site.Tests;

/// <summary>When a study is over at a site, and when it ended there.</summary>
public class PurgeRulesTests
{
    private static readonly SiteId Me = EgressStudy.Me, Other = EgressStudy.Other;

    private readonly LedgerBuilder ledger = new("test", Me, Other);

    [Fact]
    public void A_study_without_an_answer_is_not_over_and_one_that_is_refused_is()
    {
        var study = ledger.Propose(Protocol);
        Assert.NotNull(GetBlockingReason(study));
        Assert.Null(EndOf(study));
        var time = ledger.Time;
        ledger.AppendStatement(Me, (number, seen) => new StudyRefused(Me, number, seen, study, "Dr North", "no"));
        Assert.Null(GetBlockingReason(study));
        Assert.Equal(time, EndOf(study));
    }

    [Fact]
    public void A_study_that_runs_is_not_over_until_this_site_withdraws_whatever_others_do()
    {
        var study = ledger.Propose(Protocol, Me, Other);
        ledger.OpenRound(Run);
        ledger.AppendStatement(Other, (number, seen) => new ApprovalRevoked(Other, number, seen, study, "Dr Port", "moved"));
        Assert.NotNull(GetBlockingReason(study));
        Assert.Null(EndOf(study));
        ledger.AppendStatement(Me, (number, seen) => new ApprovalRevoked(Me, number, seen, study, "Dr North", "moved"));
        Assert.Null(GetBlockingReason(study));
    }

    [Fact]
    public void A_study_whose_runs_are_over_is_over_when_this_site_has_scored_them()
    {
        var study = ledger.Propose(Protocol, Me, Other);
        var model = ledger.CompleteRun(Run);
        Assert.Contains("1 runs", GetBlockingReason(study));
        var time = Score(ArmNames.Federated, model);
        Assert.Contains("1 runs", GetBlockingReason(study));
        time = Score(ArmNames.OwnModels, Blob);
        Assert.Null(GetBlockingReason(study));
        Assert.Equal(time, EndOf(study));
    }

    [Fact]
    public void A_study_of_which_a_run_was_never_asked_for_is_not_over()
    {
        var protocol = Protocol with { Seeds = [1, 2], Baselines = new BaselineSpec { Local = false }, Reporting = new ReportingSpec() };
        var study = ledger.Propose(protocol, Me, Other);
        foreach (var seed in protocol.Seeds)
        {
            var run = Run with { ProtocolSha256 = study, Seed = seed };
            var model = ledger.CompleteRun(run);
            ledger.AppendStatement(Me, (number, seen) => Scored(number, seen, run, ArmNames.Federated, model));
            Assert.Equal(seed == 1, GetBlockingReason(study) is not null);
        }
    }

    [Fact]
    public void A_study_that_was_cancelled_is_over_and_so_is_any_for_a_site_that_was_turned_out()
    {
        var study = ledger.Propose(Protocol, Me);
        ledger.Append(new StudyCancelled(study, "Dr Study", "no money"));
        Assert.Null(GetBlockingReason(study));
        var other = ledger.Propose(Protocol with { Study = "second" }, Me);
        Assert.NotNull(GetBlockingReason(other));
        var time = ledger.Time;
        ledger.Append(new SiteRemoved(Me, "contract ended"));
        Assert.Null(GetBlockingReason(other));
        Assert.Equal(time, EndOf(other));
        Assert.True(EndOf(study) < time);
    }

    [Fact]
    public void A_study_is_found_by_its_hashes_and_not_by_those_that_another_has_too()
    {
        var study = ledger.Propose(Protocol, Me, Other);
        var model = ledger.CompleteRun(Run);
        var second = ledger.Propose(Protocol with { Title = "The same again" }, Me, Other);

        // It begins with the same weights, as a study of the same model and seed does.
        ledger.Append(new RunQueued(Run with { ProtocolSha256 = second }, "Dr Study"));
        ledger.BeginAttempt(second);
        ledger.Append(new RunOpened(Run with { ProtocolSha256 = second }, LedgerBuilder.CreateBlobName($"{Run} 0"), []));
        var traces = new StudyTraces(ledger.Entries, Me);
        var alone = traces.Of(study, _ => false);
        Assert.Contains(study, alone);
        Assert.Contains(model, alone);
        Assert.Contains(LedgerBuilder.CreateBlobName($"{Run} 1 {Me}"), alone);
        Assert.DoesNotContain(LedgerBuilder.CreateBlobName($"{Run} 0"), alone);
        Assert.Contains(LedgerBuilder.CreateBlobName($"{Run} 0"), traces.Of(study, s => s == second));
        Assert.DoesNotContain(second, alone);
    }

    private long Score(string arm, string model)
    {
        var time = ledger.Time;
        ledger.AppendStatement(Me, (number, seen) => Scored(number, seen, Run, arm, model));
        return time;
    }

    private static ModelScored Scored(long number, Head seen, RunId run, string arm, string model) =>
        new(Me, number, seen, run, arm, model, 20, "",
            [.. MetricSet.For(Protocol.Task).Metrics.Select(m => new ScoredMetric(m.Name, 0.5, null, null))]);

    private string? GetBlockingReason(string study) =>
        PurgeRules.GetBlockingReason(ledger.State, ledger.State.Studies[study], Me, ledger.Time);

    private long? EndOf(string study) => new StudyTraces(ledger.Entries, Me).EndOf(study);
}
