using static Lamella.Federation.Tests.ToldFederation;

namespace Lamella.Federation.Tests;

/// <summary>Checks the limits on new statements, and that the fold still accepts older ones.</summary>
public class StatementRulesTests
{
    private readonly ToldFederation told = new();

    [Fact]
    public void Only_an_approval_is_revoked_and_a_refusal_is_said_once()
    {
        told.Begin(B);
        Overtaken(Revocation("first"));
        Taken(Refusal("no"));
        Overtaken(Refusal("no, again"));
        Overtaken(Revocation("and again"));
        Taken(told.Approval(A));
        Taken(Revocation("moved"));
        Overtaken(Revocation("moved, again"));
    }

    [Fact]
    public void Texts_have_an_end()
    {
        told.Begin(A);
        var longest = new string('x', StatementRules.MaxTextLength);
        Refused(Revocation(longest + "x"));
        Refused(Refusal(longest + "x"));
        Refused(told.Approval(A) with { Role = longest + "x" });
        Refused(told.Approval(A) with { Metrics = [.. told.Proposal().Metrics, longest] });
        Refused(Check(longest + "x"));
        Taken(Revocation(longest));
    }

    [Fact]
    public void The_same_check_is_told_once()
    {
        told.Begin();
        Taken(Check("LML2003"));
        Overtaken(Check("LML2003"));
        Taken(Check(""));
    }

    [Fact]
    public void A_head_is_named_once_for_each_run_that_ended()
    {
        told.Begin(A, B, C, D);
        Overtaken(Head());
        told.Open();
        told.GoToEnd();
        told.Tell(new RunEnded(told.Run, RunStatus.Completed, told.Stand.Model, ""));
        Taken(Head());
        Overtaken(Head());
    }

    [Fact]
    public void About_a_round_that_is_closed_a_site_speaks_once()
    {
        told.Begin(A, B, C, D);
        told.Open();
        told.Ask(1);
        Taken(told.Update(A, 1));
        Taken(told.Update(A, 1));
        Overtaken(told.Update(A, 1));
        Overtaken(new WorkFailed(A, told.Next(A), ToldHead, told.Run, 1, "LML6003", false));
        Refused(told.Update(A, 7));
    }

    [Fact]
    public void Figures_are_overtaken_when_the_approval_expires_or_the_study_is_cancelled()
    {
        told.Begin(B);
        bool IsOvertaken(SiteId site, long time) => StatementRules.CanBeOvertaken(told.State with { Time = time },
            new ModelScored(site, told.Next(site), ToldHead, told.Run, ArmNames.Federated, Model, 0, "too few", [], null, null));
        var end = told.State.Time + 1_000_000;
        Taken(told.Approval(A) with { Expires = end });
        Assert.Equal([false, true, false], [IsOvertaken(A, end - 1), IsOvertaken(A, end), IsOvertaken(B, end)]);

        told.Tell(new StudyCancelled(told.Study, "Dr Test", "enough"));

        // Site C has never approved.
        Assert.Equal([true, false], [IsOvertaken(B, end), IsOvertaken(C, end)]);
    }

    private Head ToldHead => told.State.Head;

    private ApprovalRevoked Revocation(string reason) => new(A, told.Next(A), ToldHead, told.Study, "Dr Test", reason);

    private StudyRefused Refusal(string reason) => new(A, told.Next(A), ToldHead, told.Study, "Dr Test", reason);

    private DataChecked Check(string code) => new(A, told.Next(A), ToldHead, told.Study, code, null);

    private HeadSeen Head() => new(A, told.Next(A), ToldHead);

    private void Taken(SiteStatement statement)
    {
        Assert.Null(StatementRules.GetRejectionReason(told.State, statement));
        Assert.False(StatementRules.CanBeOvertaken(told.State, statement));
        told.Tell(statement);
    }

    /// <summary>Requires that the statement is rejected, but not as a breach of the rules.</summary>
    private void Overtaken(SiteStatement statement) => Refused(statement, isBreach: false);

    /// <summary>Requires that the statement is rejected when new, and accepted in an old ledger.</summary>
    private void Refused(SiteStatement statement, bool isBreach = true)
    {
        Assert.Equal(!isBreach, StatementRules.CanBeOvertaken(told.State, statement));
        Assert.NotNull(StatementRules.GetRejectionReason(told.State, statement));
        _ = told.State.Apply(statement, told.State.Time, told.State.Head);
    }
}
