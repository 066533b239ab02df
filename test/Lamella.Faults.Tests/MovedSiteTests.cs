namespace Lamella.Faults.Tests;

/// <summary>Hospitals that are replaced, revoked or cloned while a study runs.</summary>
public class MovedSiteTests
{
    private static readonly SiteId B = Played.Site('b'), C = Played.Site('c');
    private static readonly PlannedFault Replacement = MaskedPlays.Fault(FaultKind.SiteReplaced, C, 200, 1);

    [Theory]
    [InlineData(3)]
    [InlineData(4)]
    public void A_study_waits_for_a_replaced_hospital_and_spends_one_attempt(int quorum)
    {
        var played = new Played(MaskedPlays.Network(quorum, Replacement));

        Assert.Equal(RunStatus.Completed, played.Run.Status);
        Assert.Equal(["", "site-c has joined with a new key"], played.Events.OfType<AttemptOpened>().Select(a => a.Reason));
        Assert.Contains(played.Events.OfType<RunWaiting>(), w => w.Reason.Contains("to approve again, because site-c has joined"));
        Assert.Equal(8, played.Events.OfType<StudyApproved>().Count());
    }

    [Theory]
    [InlineData(3, RunStatus.CompletedDegraded)]
    [InlineData(4, RunStatus.Completed)]
    internal void After_the_deadline_only_a_hospital_that_the_quorum_needs_is_waited_for(int quorum, RunStatus status)
    {
        var played = new Played(MaskedPlays.Network(quorum, Replacement) with { FaultsEnd = 3 * DrawnScenarios.Deadline },
            federation => e => federation.SiteOf(B).IsWithholdingApproval |= e is AttemptOpened { Attempt: 1 });

        Assert.Equal(status, played.Run.Status);
        Assert.Equal(quorum, played.Events.OfType<AttemptOpened>().Last().Sites.Length);
    }

    [Fact]
    public void A_steward_who_says_no_after_a_replacement_ends_the_wait()
    {
        var played = new Played(MaskedPlays.Network(3, Replacement, MaskedPlays.Fault(FaultKind.ConsentWithdrawn, B, 0, 1)),
            federation => e =>
            {
                var site = federation.SiteOf(B);
                site.IsWithholdingApproval |= e is AttemptOpened { Attempt: 1 };
                if (e is ApprovalRevoked revoked && revoked.Site == B)
                    federation.Time.After(TimeSpan.FromMinutes(3), () => site.Agent!.Reject(revoked.Study, "Steward", "unknown machine"));
            });

        Assert.Equal(RunStatus.CompletedDegraded, played.Run.Status);
        Assert.IsType<AttemptOpened>(played.Events.SkipWhile(e => e is not StudyRefused).ElementAt(1));
    }

    [Fact]
    public void A_study_starts_as_soon_as_the_last_silent_hospital_is_revoked()
    {
        var played = new Played(MaskedPlays.Network(3, MaskedPlays.Fault(FaultKind.LateApproval, C, 0, 30),
            MaskedPlays.Fault(FaultKind.SiteRevoked, C, 300, 1)));

        Assert.IsType<AttemptOpened>(played.Events.SkipWhile(e => e is not SiteRemoved).ElementAt(1));
        Assert.Equal(RunStatus.CompletedDegraded, played.Run.Status);
    }

    [Fact]
    public void A_clone_that_gets_the_connection_never_masks_with_the_key_of_the_original()
    {
        var played = new Played(MaskedPlays.Network(4, MaskedPlays.Fault(FaultKind.SiteCloned, C, 100, 5)));

        Assert.Equal(RunStatus.Completed, played.Run.Status);
        Assert.Equal(3, played.Events.OfType<AttemptOpened>().Count());
    }
}
