namespace Lamella.EndToEnd.Tests;

/// <summary>Certificates over their whole life, on clocks that the tests move.</summary>
public class ExpiryTests
{
    private static readonly TimeSpan Beat = TimeSpan.FromSeconds(20);

    [Fact]
    public async Task A_certificate_that_expires_ends_the_open_line_and_both_ends_say_why()
    {
        // The site's clock is stopped, so that it does not renew.
        var (time, standing) = (new ManualTime(), new ManualTime());
        await using var federation = new NetworkFederation { Time = time, SiteTime = standing };
        await federation.StartAsync("beta");

        time.Advance(TimeSpan.FromDays(90.5));

        await Eventually.HoldsAsync(() => federation.HostOf("beta").Disconnection is { Code: ErrorCodes.CallerRefused });
        Assert.Contains("its certificate has expired", (await federation.HostOf("beta").GetStatusAsync()).Of("connected").Found);
        var seen = (await federation.Coordinator.ShowAsync()).Sites.Single();
        Assert.False(seen.IsConnected);
        Assert.StartsWith(ErrorCodes.CallerRefused, seen.LastRefusal);

        standing.Correct(TimeSpan.FromDays(90.5));
        var status = await federation.HostOf("beta").GetStatusAsync();
        Assert.EndsWith($"site join {federation.PathOf("beta")}", status.Of("key").Remedy);
        Assert.Equal(status.Of("key").Remedy, status.Of("connected").Remedy);
    }

    [Fact]
    public async Task A_line_lives_through_a_certificates_whole_first_half_and_is_dialled_anew_with_the_next()
    {
        var time = new ManualTime();
        await using var relay = new ShapedRelay(new ConnectionShape());
        await using var federation = new NetworkFederation { Time = time, SiteTime = time }.Behind(relay);
        await federation.StartAsync("beta");
        var first = ThumbprintOf(federation);
        var connections = relay.Connections;

        time.Advance(TimeSpan.FromDays(44.5));
        time.Advance(Beat);
        // A heartbeat that arrived shows that both sides still have the same connection.
        Assert.Equal((true, connections), (federation.HostOf("beta").IsConnected, relay.Connections));
        Assert.Equal((first, null), (ThumbprintOf(federation), federation.HostOf("beta").Disconnection));

        time.Advance(TimeSpan.FromDays(1));
        await Eventually.HoldsAsync(() => ThumbprintOf(federation) != first && federation.HostOf("beta").IsConnected);
        // One connection to renew, and a new one for the site.
        await Eventually.HoldsAsync(() => relay.Connections == connections + 2,
            otherwise: () => $"{relay.Connections - connections} connections");
        Assert.Null(federation.HostOf("beta").Disconnection);
    }

    [Fact]
    [Trait("Tier", "long")]
    public async Task Certificates_are_renewed_in_the_middle_of_a_run_and_nobody_notices()
    {
        // Half of 40 minutes, less the slack for clocks, is over after some forty beats: long enough to lie in the middle of the run.
        var time = new ManualTime();
        using var study = new SmallFederation { Training = SmallFederation.Sgd(40, 2) };
        var simulated = await study.RunAsync();
        await using var federation = new NetworkFederation(study) { Time = time, SiteTime = time };
        federation.Settings = federation.Settings with { CertificateDays = 40.0 / (24 * 60) };
        List<LedgerEvent> events = [];
        federation.OnEvent = e =>
        {
            lock (events)
                events.Add(e);
            if (e is RoundRecorded)
                time.Advance(Beat * 2);
        };
        await federation.BeginAsync();
        var first = study.Hospitals.ToDictionary(h => h.Site, h => federation.SiteOf(h.Site).Thumbprint);

        // If the clock jumps in the middle of a hello, the site must reconnect after a pause. Without rounds, nothing else ends that.
        var ending = federation.EndAsync();
        while (!await ending.EndsWithinAsync(TimeSpan.FromMilliseconds(200), TimeProvider.System))
        {
            if (study.Hospitals.Any(hospital => federation.HostOf(hospital.Site).Disconnection is not null))
                time.Advance(TimeSpan.FromSeconds(1));
        }

        var run = await ending;

        Assert.Equal((RunStatus.Completed, simulated.Result.Model), (run.Status, run.Model));
        await Eventually.HoldsAsync(() => study.Hospitals.All(h => federation.SiteOf(h.Site).Thumbprint != first[h.Site]));
        lock (events)
        {
            Assert.DoesNotContain(events, e => e is SiteSuspected or StatementRefused);
            Assert.Equal(40, events.OfType<RoundRecorded>().Count());
        }

        Assert.All(study.Hospitals, h => Assert.Null(federation.HostOf(h.Site).Disconnection));

        // These sites' workers cannot score, which they are asked to do as soon as the run has ended.
        Assert.All(study.Hospitals, h => Assert.DoesNotContain(federation.HostOf(h.Site).Faults.Open, f => f.Key != "worker"));
    }

    private static string ThumbprintOf(NetworkFederation federation)
    {
        using var identity = SiteIdentity.Open(new SiteFolder(federation.PathOf("beta")).Identity);
        return identity.Certificate.Thumbprint;
    }
}
