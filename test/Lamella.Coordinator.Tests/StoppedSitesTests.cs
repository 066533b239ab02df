namespace Lamella.Coordinator.Tests;

public sealed class StoppedSitesTests
{
    [Fact]
    public void A_site_has_stopped_when_it_repeats_an_old_head_but_not_when_it_is_idle_slow_or_silent()
    {
        var time = new ManualTime();
        var sites = new StoppedSites(time);
        Report("silent", 3);
        for (var minute = 0; minute <= 2; minute++)
        {
            Assert.Empty(sites.List());
            Report("stopped", 4);
            Report("idle", 9);
            Report("slow", minute);
            time.Advance(TimeSpan.FromMinutes(1));
        }

        Assert.Equal([(new SiteId("stopped"), 4L)], sites.List());
        Report("stopped", 5);
        Assert.Empty(sites.List());

        void Report(string site, long index) =>
            sites.Record(new SiteReport(new SiteId(site), new Head(index, LedgerHash.Zero), null), new Head(9, LedgerHash.Zero));
    }
}
