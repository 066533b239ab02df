namespace Lamella.Faults.Tests;

/// <summary>What hospitals fear, one by one, on the production coordinator, agents and rules in virtual time.</summary>
public class NamedScenarioTests
{
    private static readonly SiteId A = Played.Site('a'), B = Played.Site('b'), D = Played.Site('d');

    [Fact]
    public void A_site_killed_in_the_middle_of_training_trains_the_round_again_and_the_model_is_the_same()
    {
        var died = false;
        var played = new Played(Played.Of(rounds: 4, quorum: 4), federation => e =>
        {
            if (e is SiteStarted { Round: 2 } started && started.Site == A)
            {
                federation.Time.After(TimeSpan.FromSeconds(5), () =>
                {
                    federation.SiteOf(A).Kill();
                    died = !federation.SiteOf(A).IsUp;
                });
            }
        });
        Assert.True(died);
        Assert.Equal(RunStatus.Completed, played.Run.Status);
        Assert.Equal([1, 2, 3, 4], played.RoundsOf(A));
        Assert.Equal(played.UndisturbedModel, played.Run.Model);
    }

    [Fact]
    public void A_site_cut_off_for_less_than_the_deadline_is_explained_and_takes_part_again()
    {
        var cut = new PlannedFault(FaultKind.ConnectionCut, B, TimeSpan.FromMinutes(5), TimeSpan.FromHours(2.5), 0);
        var study = Played.Study("study", rounds: 8, quorum: 3) with { SecureAggregation = new SecureAggregationSpec() };
        var played = new Played(Played.Of([study], cut));

        var suspected = Assert.Single(played.Events.OfType<SiteSuspected>(), s => s.Site == B);
        Assert.Contains("no progress for", suspected.Reason);
        Assert.Single(played.Events.OfType<SiteReturned>(), r => r.Site == B);
        Assert.Equal(Enumerable.Range(1, 8), played.RoundsOf(B));
        Assert.Equal((RunStatus.Completed, played.UndisturbedModel), (played.Run.Status, played.Run.Model));
    }

    [Fact]
    public void A_site_that_must_take_part_and_is_cut_off_is_waited_for_and_nothing_is_lost()
    {
        var cut = new PlannedFault(FaultKind.ConnectionCut, B, TimeSpan.FromMinutes(5), TimeSpan.FromHours(2.5), 0);
        var played = new Played(Played.Of(rounds: 8, quorum: 4, cut));
        var waiting = Assert.Single(played.Events.OfType<RunWaiting>());
        Assert.Contains("3 of the 4 sites whose masks must cancel", waiting.Reason);
        Assert.Contains("site-b: no progress for", waiting.Reason);
        Assert.Single(played.Events.OfType<RunContinued>());
        Assert.Equal(RunStatus.Completed, played.Run.Status);
        Assert.Equal(played.UndisturbedModel, played.Run.Model);
    }

    [Fact]
    public void A_site_twenty_times_slower_than_the_others_is_waited_for_as_long_as_it_makes_progress()
    {
        var played = new Played(
            Played.Of(rounds: 5, quorum: 3, new PlannedFault(FaultKind.SlowSite, D, TimeSpan.Zero, TimeSpan.FromHours(72), 0)));
        Assert.Equal(RunStatus.Completed, played.Run.Status);
        Assert.Equal([1, 2, 3, 4, 5], played.RoundsOf(D));
        Assert.Equal(played.UndisturbedModel, played.Run.Model);
    }

    [Fact]
    public void A_run_without_a_site_that_never_starts_is_degraded_and_says_so()
    {
        var played = new Played(Played.Of(rounds: 3, quorum: 3, new PlannedFault(FaultKind.NeverStarts, D, TimeSpan.Zero,
            TimeSpan.FromHours(72), 0)) with
        { FaultsEnd = TimeSpan.FromHours(72) });
        Assert.Equal((RunStatus.CompletedDegraded, "3 rounds lacked a site"), (played.Run.Status, played.Run.Reason));
        Assert.All(played.Events.OfType<SitesSelected>(),
            s => Assert.Equal([new ExcludedSite(D, "has not approved the study")], s.Excluded));
        Assert.Empty(played.RoundsOf(D));
    }

    [Fact]
    public void A_run_that_needs_a_site_that_never_starts_stays_in_the_queue()
    {
        var played = new SimulatedFederation(Played.Of(rounds: 3, quorum: 4, new PlannedFault(FaultKind.NeverStarts, D, TimeSpan.Zero,
            TimeSpan.FromHours(80), 0)) with
        { FaultsEnd = TimeSpan.FromHours(80) });
        played.Run();
        Assert.Equal(RunStatus.Queued, played.Coordinator.State!.RunOf(played.Runs.Single()).Status);
    }

    [Fact]
    public void A_full_disk_at_the_hub_pauses_the_run_with_a_code_and_it_goes_on_when_there_is_room()
    {
        string? paused = null;
        var played = new Played(Played.Of(rounds: 4, quorum: 4), federation => e =>
        {
            if (e is not RoundOpened { Round: 2 })
                return;
            federation.Coordinator.Disk.FillsAt = 0;
            federation.Time.After(TimeSpan.FromMinutes(30), () =>
            {
                paused = federation.Coordinator.Paused?.Code;
                (federation.Coordinator.Disk.IsFull, federation.Coordinator.Disk.FillsAt) = (false, null);
            });
        });
        Assert.Equal(ErrorCodes.DiskFull, paused);
        var recovered = Assert.Single(played.Events.OfType<StorageRecovered>());
        Assert.Equal(ErrorCodes.DiskFull, recovered.Code);
        Assert.Equal(RunStatus.Completed, played.Run.Status);
        Assert.Equal(played.UndisturbedModel, played.Run.Model);
    }

    [Fact]
    public void A_revoked_approval_stops_that_site_at_once_and_the_run_goes_on_at_quorum()
    {
        bool? worksOn = null;
        var played = new Played(Played.Of(rounds: 4, quorum: 3), federation => e =>
        {
            if (e is not SiteStarted { Round: 2 } started || started.Site != B)
                return;
            // It is not connected: only the site itself can stop the work.
            federation.Network.Cut(B, federation.Time.Now + TimeSpan.FromMinutes(5));
            federation.Time.After(TimeSpan.FromSeconds(5), () => federation.SiteOf(B).RunGuarded(() =>
            {
                federation.SiteOf(B).Agent!.Revoke(started.Run.ProtocolSha256, "Dr Simulated", "a patient objected");
                worksOn = federation.SiteOf(B).IsAtWork;
            }));
        });
        Assert.False(worksOn);
        Assert.Equal([1], played.RoundsOf(B));
        Assert.Equal((RunStatus.CompletedDegraded, "3 rounds lacked a site"), (played.Run.Status, played.Run.Reason));
        Assert.Equal(["", "site-b can no longer take part"], played.Events.OfType<AttemptOpened>().Select(a => a.Reason));
        Assert.All(played.Events.OfType<SitesSelected>().Where(s => s.Round > 2),
            s => Assert.Equal([new ExcludedSite(B, "has revoked its approval")], s.Excluded));
    }

    [Fact]
    public void A_site_whose_failure_and_update_both_arrive_after_their_round_is_not_accused()
    {
        var (hasBegun, waiting) = (false, new List<Type>());
        var played = new Played(Played.Of(rounds: 3, quorum: 3), federation => e =>
        {
            if (hasBegun || e is not SiteStarted { Round: 2 } started || started.Site != B)
                return;
            var (site, disk) = (federation.SiteOf(B), federation.Coordinator.Disk);
            (hasBegun, site.WorkFails) = (true, true);

            // The site fails once and then succeeds, while the coordinator can store neither statement.
            federation.Time.After(TimeSpan.Zero, () => disk.IsFull = true);
            federation.Time.After(TimeSpan.FromMinutes(1), () => site.WorkFails = false);
            federation.Time.After(TimeSpan.FromMinutes(10), () =>
            {
                waiting.AddRange(site.Agent!.Unsent.Select(s => s.Statement.GetType()));
                federation.Network.Cut(B, federation.Time.Now + TimeSpan.FromHours(2));
                disk.IsFull = false;
            });
        });
        Assert.Equal([typeof(WorkFailed), typeof(UpdateSubmitted)], waiting);
        Assert.Contains(played.Events.SkipWhile(e => e is not RoundClosed { Round: 2 }), e => e is WorkFailed { Round: 2 });
        Assert.Equal([1], played.RoundsOf(B));
        Assert.Empty(played.Events.OfType<StatementRefused>());
        Assert.Null(played.Federation.SiteOf(B).Agent!.LastRejection);
    }

    [Fact]
    public void Two_studies_at_once_give_the_same_bytes_as_each_alone()
    {
        var (first, second) = (Played.Study("first", 4, 4), Played.Study("second", 5, 4));
        var both = new Played(Played.Of([first, second]));
        var opened = both.Events.OfType<RoundOpened>().Select(o => o.Run.ProtocolSha256).ToList();
        Assert.InRange(opened.Zip(opened.Skip(1)).Count(pair => pair.First != pair.Second), 4, opened.Count);
        foreach (var protocol in new[] { first, second })
        {
            var run = both.Federation.Runs.Single(r => r.ProtocolSha256 == ProtocolEncoding.Hash(protocol));
            var together = both.Federation.Coordinator.State!.RunOf(run);
            Assert.Equal(RunStatus.Completed, together.Status);
            Assert.Equal(new Played(Played.Of([protocol])).Run.Model, together.Model);
        }
    }
}
