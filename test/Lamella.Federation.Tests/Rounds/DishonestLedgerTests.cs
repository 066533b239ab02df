using static Lamella.Federation.Tests.ToldFederation;

namespace Lamella.Federation.Tests;

/// <summary>Signed entries of a dishonest coordinator, which the fold rejects.</summary>
public class DishonestLedgerTests
{
    private static ToldFederation Opened()
    {
        var told = new ToldFederation();
        told.Begin(A, B, C, D);
        told.Open();
        return told;
    }

    [Fact]
    public void An_honest_history_is_taken()
    {
        var told = Opened();
        told.GoToEnd();
        told.Tell(new RunEnded(told.Run, RunStatus.Completed, Other, ""));
        Assert.Equal(RunStatus.Completed, told.Stand.Status);
    }

    [Fact]
    public void A_run_does_not_open_without_the_approvals_it_needs()
    {
        var told = new ToldFederation();
        told.Begin(A, B);
        told.Refuses(new AttemptOpened(told.Study, 1, [A, B], ""));
        told.Refuses(new RunOpened(told.Run, Model, []));
    }

    [Fact]
    public void A_run_is_not_complete_before_its_rounds_are_done()
    {
        var told = Opened();
        told.Refuses(new RunEnded(told.Run, RunStatus.Completed, Model, ""));
        told.Go(1);
        told.Refuses(new RunEnded(told.Run, RunStatus.Completed, Other, ""));
    }

    [Fact]
    public void A_run_that_lacked_a_site_is_not_called_completed()
    {
        var told = new ToldFederation();
        told.Begin(A, B, C);
        told.Open();
        told.GoToEnd();
        told.Refuses(new RunEnded(told.Run, RunStatus.Completed, Other, ""));
        told.Tell(new RunEnded(told.Run, RunStatus.CompletedDegraded, Other, "1 round"));
    }

    [Fact]
    public void No_site_is_left_out_in_silence_or_without_cause()
    {
        var told = Opened();
        told.Tell(told.Opening(1));
        told.Refuses(new SitesSelected(told.Run, 1, [A, B, C], []));
        told.Refuses(new SitesSelected(told.Run, 1, [A, A, B, C, D], []));
        told.Refuses(new SitesSelected(told.Run, 1, [A, B, C], [new ExcludedSite(D, "we do not like it")]));
    }

    [Fact]
    public void A_round_does_not_close_without_a_site_of_its_attempt()
    {
        var told = Opened();
        told.Ask(1);
        foreach (var site in new[] { A, B, C })
            told.Contribute(site, 1);
        told.Refuses(told.Closing(1, A, B, C));
    }

    [Fact]
    public void An_update_over_other_patients_than_were_approved_is_not_accepted()
    {
        var told = Opened();
        told.Ask(1);
        told.Tell(told.Update(A, 1, samples: Most + 1));
        told.Refuses(new UpdateAccepted(told.Run, 1, A, File(A, 1), 1));
    }

    [Fact]
    public void What_was_revoked_before_the_round_closed_does_not_count()
    {
        var told = Opened();
        told.Ask(1);
        foreach (var site in new[] { A, B, C, D })
            told.Contribute(site, 1);
        told.Tell(new ApprovalRevoked(B, told.Next(B), Federation.Head.Empty, told.Study, "Dr Test", "a patient objected"));
        told.Refuses(told.Closing(1, A, B, C, D));
    }

    [Fact]
    public void A_cancelled_study_goes_no_further()
    {
        var told = Opened();
        told.Tell(new StudyCancelled(told.Study, "test", "enough"));
        told.Refuses(told.Opening(1));
        told.Refuses(new RunEnded(told.Run, RunStatus.Failed, Model, "no"));
        told.Tell(new RunEnded(told.Run, RunStatus.Cancelled, Model, "enough"));
    }

    [Fact]
    public void A_run_is_not_cancelled_without_its_study()
    {
        var told = Opened();
        told.Refuses(new RunEnded(told.Run, RunStatus.Cancelled, Model, "enough"));
    }

    [Fact]
    public void A_proposal_names_the_figures_that_its_protocol_needs()
    {
        var told = new ToldFederation();
        told.Refuses(told.Proposal() with { Metrics = ["nothing"] });
    }

    [Fact]
    public void A_site_with_a_new_key_has_approved_nothing()
    {
        var told = Opened();
        told.Tell(new SiteEnrolled(A, "the coordinator's own"));
        told.Tell(told.Approval(A));
        told.Tell(new SiteEnrolled(A, $"key of {A}"));
        told.Tell(told.Opening(1));
        told.Refuses(new SitesSelected(told.Run, 1, [A, B, C, D], []));
    }

    [Fact]
    public void Numbers_of_people_that_cannot_be_are_not_taken()
    {
        var told = new ToldFederation();
        told.Tell(told.Proposal());
        told.Refuses(told.Approval(A, most: long.MaxValue));
        var opened = Opened();
        opened.Ask(1);
        opened.Refuses(opened.Update(A, 1) with { HoldoutSamples = long.MaxValue });
        opened.Refuses(opened.Update(A, 1) with { BytesReceived = long.MinValue });
    }

    [Fact]
    public void A_late_update_is_set_aside_and_never_counts()
    {
        var told = Opened();
        told.Go(1);
        told.Tell(told.Update(C, 1, start: Model));
        told.Refuses(new UpdateLate(told.Run, 1, C, File(C, 1), LateUse.NextRound, 1, ""));
        told.Tell(new UpdateLate(told.Run, 1, C, File(C, 1), LateUse.SetAside, 0, "late"));

        told.Ask(2);
        foreach (var site in new[] { A, B, C, D })
            told.Contribute(site, 2);
        var closing = told.Closing(2, A, B, C, D);
        told.Refuses(closing with { Contributions = closing.Contributions.Add(new CountedUpdate(C, 1, File(C, 1), 10, 0.5)) });
        told.Tell(closing);
    }

    [Fact]
    public void A_run_does_not_open_outside_an_attempt()
    {
        var told = new ToldFederation();
        told.Begin(A, B, C, D);
        told.Refuses(new RunOpened(told.Run, Model, []));
    }
}
