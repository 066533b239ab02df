namespace Lamella.Site.Tests;

/// <summary>A policy that asks for two people.</summary>
public sealed class TwoPeopleTests : IDisposable
{
    private readonly PolicedSite site = new(persons: 2);

    public TwoPeopleTests()
    {
        site.Ledger.Propose(PolicedSite.Protocol, EgressStudy.Other);
        site.Hear();
    }

    public void Dispose() => site.Dispose();

    [Fact]
    public void The_second_with_an_account_of_their_own_makes_it_stand_and_both_are_in_the_ledger()
    {
        Assert.False(Approve("Dr North", "steward"));
        Assert.Empty(site.Agent.Unsent);
        Assert.True(Approve("Dr Ost", "officer"));
        var approved = Assert.IsType<StudyApproved>(Assert.Single(site.Agent.Unsent).Statement);
        Assert.Equal(("Dr North; Dr Ost", "data steward; data steward"), (approved.Approver, approved.Role));
        var log = File.ReadAllLines(site.Folder.Answers);
        Assert.Contains("\"account\":\"steward\"", log[0]);
        Assert.Contains("\"account\":\"officer\"", log[1]);
    }

    [Theory]
    [InlineData("Dr North", "officer")]
    [InlineData("Dr Ost", "steward")]
    public void One_person_or_one_account_is_not_two(string by, string account)
    {
        Assert.False(Approve("Dr North", "steward"));
        Assert.ThrowsCode(ErrorCodes.PolicyRefused, () => Approve(by, account), "'Dr North'");
        Assert.Empty(site.Agent.Unsent);
    }

    [Fact]
    public void Two_who_approve_different_things_have_approved_neither()
    {
        Assert.False(Approve("Dr North", "steward"));
        ImmutableArray<string> totals = [SiteMetrics.Analyses, SiteMetrics.ExactTotals];
        var narrower = PolicedSite.Approval(PolicedSite.Protocol) with { By = "Dr Ost", Metrics = totals };
        Assert.False(site.Answer(narrower, "officer"));
        Assert.Empty(site.Agent.Unsent);
    }

    [Fact]
    public void The_first_counts_no_longer_when_the_policy_has_changed_since()
    {
        Assert.False(Approve("Dr North", "steward"));
        File.WriteAllText(site.Folder.Policy, File.ReadAllText(site.Folder.Policy).Replace("Dr North, ", ""));
        Assert.False(Approve("Dr Ost", "officer"));
        Assert.Empty(site.Agent.Unsent);
    }

    [Fact]
    public void Two_who_saw_other_data_have_approved_nothing()
    {
        Assert.False(Approve("Dr North", "steward"));
        File.AppendAllText(site.Table, "\n010;10;no;test");
        Assert.False(Approve("Dr Ost", "officer"));
    }

    [Theory]
    [InlineData("", "reason")]
    [InlineData("Dr North", "")]
    public void An_answer_without_a_name_or_a_reason_is_told_to_its_author(string by, string reason)
    {
        var answer = PolicedSite.Approval(PolicedSite.Protocol) with { Kind = StudyAnswerKind.Revoke, By = by, Reason = reason };
        Assert.ThrowsCode(ErrorCodes.UsageWrong, () => site.Answer(answer, "steward"));
        Assert.Empty(site.Agent.Unsent);
    }

    [Theory]
    [InlineData(StudyAnswerKind.Refuse)]
    [InlineData(StudyAnswerKind.Revoke)]
    internal void To_refuse_or_revoke_takes_one(StudyAnswerKind kind)
    {
        // Only what was approved can be revoked.
        if (kind == StudyAnswerKind.Revoke)
            Assert.True(!Approve("Dr North", "steward") && Approve("Dr Ost", "officer"));
        var before = site.Agent.Unsent.Count;
        var answer = PolicedSite.Approval(PolicedSite.Protocol) with { Kind = kind, Reason = "not now" };
        Assert.True(site.Answer(answer, "anybody"));
        Assert.Single(File.ReadAllLines(site.Folder.Answers), line => line.Contains("\"account\":\"anybody\""));
        Assert.Equal(before + 1, site.Agent.Unsent.Count);
    }

    private bool Approve(string by, string account) => site.Answer(PolicedSite.Approval(PolicedSite.Protocol) with { By = by }, account);
}
