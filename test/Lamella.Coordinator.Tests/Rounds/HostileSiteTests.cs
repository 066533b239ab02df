namespace Lamella.Coordinator.Tests;

/// <summary>What sites could send, and disks do, to harm others.</summary>
public class HostileSiteTests
{
    [Fact]
    public void A_file_whose_masks_do_not_cancel_ends_the_run_and_the_last_model_stands()
    {
        var files = 0;
        var bad = new ScriptedSite("b", 20) { Sends = bytes => ++files == 2 ? new byte[bytes.Length] : bytes };
        using var federation = new ScriptedFederation { Sites = [new("a", 10), bad, new("c", 30)] };
        var run = federation.Go();
        Assert.Equal((RunStatus.Failed, Assert.Single(federation.Recorded).ModelSha256), (run.Status, run.Model));
        Assert.StartsWith(ErrorCodes.SumInvalid, run.Reason);
    }

    [Fact]
    public void An_update_whose_length_is_not_what_was_said_is_refused()
    {
        var bad = new ScriptedSite("b", 20) { Says = said => said with { Bytes = said.Bytes - 1 } };
        using var federation = new ScriptedFederation
        {
            Rounds = 1,
            Quorum = new QuorumSpec { Sites = 3 },
            Sites = [new("a", 10), bad, new("c", 30), new("d", 40)],
        };
        Assert.Equal(RunStatus.CompletedDegraded, federation.Go().Status);
        Assert.Contains("bytes", Assert.Single(federation.Events().OfType<UpdateRejected>()).Reason);
    }

    [Fact]
    public void Finite_updates_whose_model_is_not_finite_end_the_run_and_the_last_model_stands()
    {
        using var federation = new ScriptedFederation { Spec = new FedAvgMSpec { Name = "huge", ServerLearningRate = 1e300 } };
        var run = federation.Go();
        Assert.Equal(RunStatus.Failed, run.Status);
        Assert.StartsWith(ErrorCodes.TrainingDiverged, run.Reason);
        Assert.Null(federation.Verify().Flaw);
    }

    [Fact]
    public void Nonsense_about_heads_and_progress_changes_nothing()
    {
        using var federation = new ScriptedFederation { Rounds = 1 };
        federation.AtEnd = coordinator =>
        {
            var (site, before) = (federation.Sites[0].Site, coordinator.State.Head.Index);
            coordinator.Receive(new SiteReport(site, new Head(-5, LedgerHash.Zero), null));
            coordinator.Receive(new SiteReport(site, new Head(long.MinValue, LedgerHash.Zero), null));
            coordinator.OnSiteConnected(site, new Head(long.MaxValue, LedgerHash.Zero));
            coordinator.OnSiteConnected(site, new Head(long.MinValue, LedgerHash.Zero));
            foreach (var (step, steps) in new[] { (2000L, 10L), (-1L, 10L), (5L, long.MaxValue) })
                coordinator.Receive(new SiteReport(site, coordinator.State.Head, new WorkProgress(federation.Run, 1, step, steps)));
            coordinator.Receive(
                new SiteReport(site, coordinator.State.Head, new WorkProgress(federation.Run with { Strategy = "none" }, 1, 1, 1)));
            coordinator.Tick();
            Assert.Empty(coordinator.WorkInProgress);
            // The false heads are on record, once.
            Assert.InRange(coordinator.State.Head.Index - before, 0, 4);
        };
        federation.Go();
    }

    [Fact]
    public void A_file_that_is_gone_stops_its_run_only_and_not_for_good()
    {
        byte[] kept = [];
        var (path, update) = ("", "");
        ScriptedSite site = new("a", 10) { Says = said => said with { Update = update = said.Update } };
        using var federation = new ScriptedFederation { Rounds = 2, Sites = [site, new("b", 20)] };
        federation.BeforeJob = job =>
        {
            if (job is not AggregateRound { Round: 2 } || path.Length > 0)
                return;
            path = federation.PathOf(update);
            kept = File.ReadAllBytes(path);
            File.Delete(path);
        };
        federation.AtEnd = coordinator =>
        {
            Assert.Null(coordinator.Paused);
            Assert.Equal(ErrorCodes.FileMissing, coordinator.StuckRuns[federation.Run].Code);
            Assert.Equal(RunPhase.Closed, coordinator.State.RunOf(federation.Run).Phase);
        };
        federation.Go();

        File.WriteAllBytes(path, kept);
        federation.AtEnd = _ => { };
        Assert.Equal(RunStatus.Completed, federation.Go().Status);
        Assert.Empty(federation.Events().OfType<StorageRecovered>());
    }
}
