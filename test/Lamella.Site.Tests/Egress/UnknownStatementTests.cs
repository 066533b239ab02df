namespace Lamella.Site.Tests;

public sealed class UnknownStatementTests
{
    private static readonly SiteId North = new("north");

    [Fact]
    public void A_statement_that_no_rule_names_does_not_leave()
    {
        var rules = new EgressRules(policy: null, TimeProvider.System);

        Assert.Null(rules.GetBlockingReason(FederationState.Empty, new HeadSeen(North, 1, Head.Empty)));
        Assert.Equal(ErrorCodes.NotApproved, rules.GetBlockingReason(FederationState.Empty, new RowsCounted())?.Code);
    }

    private sealed record RowsCounted() : SiteStatement(North, 1, Head.Empty);
}
