using static Lamella.Faults.Tests.MaskedPlays;

namespace Lamella.Faults.Tests;

/// <summary>What ends an attempt and what must not, on the production coordinator, agents and pipeline in virtual time.</summary>
public class MaskedScenarioTests
{
    private static readonly SiteId A = Played.Site('a'), D = Played.Site('d');

    [Theory]
    [InlineData(true, true, Explicit = true)]
    [InlineData(true, false)]
    [InlineData(false, true)]
    [InlineData(false, false, Explicit = true)]
    [Trait("Tier", "long")]
    public void A_death_at_any_durable_write_costs_no_attempt_and_gives_the_same_model(bool isSite, bool whenDurable)
    {
        var scenario = Regression();
        var (model, deaths) = (new Played(scenario).Run.Model, 0);
        while (true)
        {
            var played = new Played(scenario, federation =>
            {
                (isSite ? federation.SiteOf(A).Disk : federation.Coordinator.Disk).DiesAt = (deaths, whenDurable);
                return _ => { };
            });
            Assert.Equal((RunStatus.Completed, 1, model), (played.Run.Status, played.Run.Masks!.Attempt, played.Run.Model));
            if (played.Federation.Log.Faults.Count == 0)
                break;
            deaths++;
        }

        // Each of the four rounds before the tally and of its own rounds has several durable writes.
        Assert.InRange(deaths, 20, 120);
    }

    [Fact]
    [Trait("Tier", "long")]
    public void A_backup_from_any_durable_write_costs_one_attempt_at_most()
    {
        var scenario = Regression(Fault(FaultKind.SiteRestored, A, 0, 0));
        Assert.All(Enumerable.Range(0, 30), write =>
        {
            var played = new Played(scenario, federation =>
            {
                federation.SiteOf(A).Disk.DiesAt = (write, true);
                federation.Time.After(TimeSpan.Zero, () => RestoreLastState(federation));
                return _ => { };
            });
            Assert.Equal(RunStatus.Completed, played.Run.Status);
            Assert.InRange(played.Run.Masks!.Attempt, 1, 2);
        });

        static void RestoreLastState(SimulatedFederation federation)
        {
            if (federation.SiteOf(A).Disk.IsDown)
                federation.RestoreLater(federation.SiteOf(A), TimeSpan.FromMinutes(3));
            else if (federation.Time.Now < federation.Scenario.FaultsEnd)
                federation.Time.After(TimeSpan.FromSeconds(10), () => RestoreLastState(federation));
        }
    }

    [Theory]
    [InlineData(FaultKind.ConsentWithdrawn)]
    [InlineData(FaultKind.SiteRestored)]
    [InlineData(FaultKind.WorkDiffers)]
    internal void A_site_that_cannot_continue_begins_an_attempt_with_all_who_then_approve_again(FaultKind kind)
    {
        var played = new Played(Network(quorum: 4, Fault(kind, A, 150, kind == FaultKind.SiteRestored ? 1 : 5)));
        var second = Assert.Single(played.Events.OfType<AttemptOpened>(), a => a.Attempt > 1);
        Assert.Equal((4, "site-a cannot continue the attempt"), (second.Sites.Length, second.Reason));
        Assert.Equal(8, played.Events.OfType<StudyApproved>().Count());
        Assert.Equal(RunStatus.Completed, played.Run.Status);
        Assert.Equal([1, 2, 3, 4], played.RoundsOf(A));
    }

    [Fact]
    public void A_regression_starts_again_after_a_withdrawal()
    {
        // The planned withdrawal precedes all files, so only the second one ends an attempt.
        var played = new Played(Regression(Fault(FaultKind.ConsentWithdrawn, A, 0, 30)), federation => e =>
        {
            if (e is RoundClosed { Round: 1 })
                federation.SiteOf(A).Withdrawals = 2;
        });
        Assert.Equal([-1, 0, 1, -1, 0, 1, 2], played.RoundsOf(A));
        Assert.Equal(RunStatus.Completed, played.Run.Status);
        Assert.Contains((RunPhase.Collecting, RunStep.Restart, FaultKind.ConsentWithdrawn), played.Federation.Log.Covered);
    }

    [Theory]
    [InlineData(RunPhase.Ready)]
    [InlineData(RunPhase.Waiting)]
    internal void A_hospital_that_stays_away_beyond_the_deadline_is_left_out_if_the_quorum_allows_it(RunPhase phase)
    {
        var played = new Played(Network(quorum: 3, Fault(FaultKind.HospitalAway, D, 300, 60)), federation => e =>
        {
            if (phase == RunPhase.Ready && e is AttemptOpened)
                federation.Network.Cut(D, TimeSpan.FromHours(1));
        });
        Assert.Equal(["", "site-d stayed away"], played.Events.OfType<AttemptOpened>().Select(a => a.Reason));
        Assert.Equal(RunStatus.CompletedDegraded, played.Run.Status);
        Assert.Contains((phase, RunStep.Restart, FaultKind.HospitalAway), played.Federation.Log.Covered);
    }

    [Fact]
    public void A_hospital_that_is_lost_between_training_and_analyses_degrades_the_run()
    {
        // One of four hospitals goes away after its last update.
        var played = new Played(Network(quorum: 3) with { FaultsEnd = TimeSpan.FromHours(1) }, federation => e =>
        {
            if (e is RoundClosed { Round: 4 })
                federation.Network.Cut(D, TimeSpan.FromHours(1));
        });

        Assert.Equal(0, played.Run.DegradedRoundCount);
        Assert.Equal((RunStatus.CompletedDegraded, "the analyses lacked a site that had trained"), (played.Run.Status, played.Run.Reason));
    }

    [Fact]
    public void A_hospital_that_the_quorum_needs_is_waited_for_beyond_the_deadline()
    {
        var played = new Played(Network(quorum: 4, Fault(FaultKind.HospitalAway, D, 300, 60)));
        Assert.Single(played.Events.OfType<RunWaiting>());
        Assert.Equal((RunStatus.Completed, 1, played.UndisturbedModel), (played.Run.Status, played.Run.Masks!.Attempt, played.Run.Model));
    }

    [Fact]
    public void A_site_drops_its_unsent_statements_about_an_attempt_that_has_ended()
    {
        var unsent = 0;
        var played = new Played(Network(quorum: 4, Fault(FaultKind.ConsentWithdrawn, A, 0, 1)), federation => e =>
        {
            if (e is not RoundOpened { Round: 2 } || federation.SiteOf(A).Withdrawals > 1)
                return;
            // While the coordinator stores nothing, site-a leaves the attempt, and site-d fails and then succeeds.
            (federation.Coordinator.Disk.IsFull, federation.SiteOf(A).Withdrawals, federation.SiteOf(D).WorkFails) = (true, 2, true);
            federation.Time.After(TimeSpan.FromMinutes(2), () => federation.SiteOf(D).WorkFails = false);
            federation.Time.After(TimeSpan.FromMinutes(7), () =>
            {
                (unsent, federation.Coordinator.Disk.IsFull) = (federation.SiteOf(D).Agent!.Unsent.Count, false);
                federation.Network.Cut(D, federation.Time.Now + TimeSpan.FromMinutes(2));
            });
        });
        Assert.Equal((2, RunStatus.Completed), (unsent, played.Run.Status));
        Assert.Empty(played.Events.OfType<StatementRefused>());
    }

    [Fact]
    public void A_run_fails_when_a_hospital_that_it_needs_revokes_in_place_of_offering_its_key()
    {
        var scenario = Network(quorum: 4, Fault(FaultKind.ConsentWithdrawn, A, 150, 1), Fault(FaultKind.ApprovalRevoked, D, 600, 1));
        var played = new Played(scenario, federation => e => federation.SiteOf(D).IsWithholdingApproval |= e is RoundOpened);
        Assert.Equal((RunStatus.Failed, "Attempt 2 cannot reach its quorum (3 of at least 4 sites): site-d: has revoked its approval"),
            (played.Run.Status, played.Run.Reason));
    }
}
