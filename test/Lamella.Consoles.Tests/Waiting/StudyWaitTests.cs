namespace Lamella.Consoles.Tests;

/// <summary>A masked study has four hospitals.</summary>
public sealed class StudyWaitTests
{
    private static readonly SiteId[] Sites = [new("alder"), new("birch"), new("cedar"), new("elm")];

    private readonly LedgerBuilder ledger = new("test", Sites);

    private StudyState Study => ledger.State.Studies.Values.Single();

    private DateTimeOffset Now => DateTimeOffset.FromUnixTimeMilliseconds(ledger.Time);

    [Fact]
    public void The_deadline_is_the_moment_at_which_the_study_starts_without_the_hospital()
    {
        Propose(quorum: 3, approving: 3);

        var deadline = Assert.Single(List()).Deadline!.Value.ToUnixTimeMilliseconds();

        Assert.Null(AttemptRules.DecideNext(ledger.State, Study, deadline - 1));
        ledger.Append(AttemptRules.DecideNext(ledger.State, Study, deadline)!);
        Assert.Empty(List());
    }

    [Theory]
    [InlineData(3, "continues without elm on")]
    [InlineData(0, "cannot continue without elm")]
    public void A_lost_hospital_is_spared_only_if_the_quorum_allows_it(int quorum, string outlook)
    {
        Propose(quorum, approving: 4);
        ledger.Append(AttemptRules.DecideNext(ledger.State, Study, ledger.Time)!);

        Assert.Contains(outlook, Assert.Single(List(lost: Sites[3])).Advise());
        Assert.Equal(quorum > 0, AttemptRules.Describe(Study, Sites)!.Contains("a lost hospital begins"));
    }

    [Theory]
    [InlineData(3, 0)]
    [InlineData(0, 1)]
    public void A_refusal_is_the_researchers_turn_only_if_it_ends_the_quorum(int quorum, int waits)
    {
        Propose(quorum, approving: 3);
        ledger.AppendStatement(Sites[3], (number, seen) => new StudyRefused(Sites[3], number, seen, Study.Study, "Steward", "No vote"));

        Assert.Equal(Enumerable.Repeat(WaitKind.Refusal, waits), List().Select(wait => wait.Kind));
    }

    [Theory]
    [InlineData(2, 0, HealthVerdict.Pass)]
    [InlineData(2, 3, HealthVerdict.Warn)]
    [InlineData(3, 0, HealthVerdict.Pass)]
    public void The_health_names_each_wait_and_warns_a_late_hospital(int approving, int days, HealthVerdict verdict)
    {
        Propose(quorum: 0, approving);

        var partner = WaitingHealth.Judge(ledger.State, Sites[0], Now.AddDays(days));

        Assert.Equal(verdict, WaitingHealth.Judge(ledger.State, Sites[3], Now.AddDays(days)).Verdict);
        Assert.Equal(HealthVerdict.Pass, partner.Verdict);
        Assert.Contains("the data steward of elm", partner.Found);
    }

    private void Propose(int quorum, int approving)
    {
        var protocol = SampleStudy.Of("masked", Sites) with { SecureAggregation = new(), Quorum = new QuorumSpec { Sites = quorum } };
        ledger.Append(new RunQueued(new RunId(ledger.Propose(protocol, Sites[..approving]), "fedavg", 1), "Researcher"));
    }

    private List<StudyWait> List(params SiteId[] lost) => new StudyWaits(ledger.State, ledger.State.Time) { Lost = lost }.List(Study);
}
