namespace Lamella.Site.Tests;

public sealed class OutcomeLimitTests
{
    [Fact]
    public void The_limit_counts_the_whole_difference_where_others_score_below_guessing()
    {
        var risk = new MembershipRisk(30, null, null) { Outcomes = new(100, 50), RawOutcomes = new(100, 35) };
        Assert.Single(PolicyLimits.OfAudit(Protocols.StartingPolicy.Value with { MaxOutcomesRevealed = 60 }, risk));
    }

    [Theory]
    [InlineData(80, null, 0)]
    [InlineData(79, null, 1)]
    [InlineData(null, 35, 0)]
    [InlineData(null, 34, 1)]
    public void One_limit_judges_the_regressions_and_the_other_the_worst_difference(int? read, int? revealed, int objections)
    {
        var risk = new MembershipRisk(100, 50, 10) { Outcomes = new(80, 78), WorstOutcomes = new(95, 60) };
        var policy = Protocols.StartingPolicy.Value with { MaxOutcomesRead = read, MaxOutcomesRevealed = revealed };
        Assert.Equal(objections, PolicyLimits.OfAudit(policy, risk).Count());
    }
}
