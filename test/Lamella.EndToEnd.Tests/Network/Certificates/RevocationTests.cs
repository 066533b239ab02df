namespace Lamella.EndToEnd.Tests;

/// <summary>A revoked site: all its connections are closed, and both sides say why.</summary>
public class RevocationTests
{
    private static readonly TimeSpan Longest = Eventually.Longest;

    [Fact]
    public async Task A_revoked_site_is_cut_off_at_once_and_both_ends_and_the_ledger_say_why()
    {
        // The clocks are stopped, so nothing can wait for the next heartbeat.
        await using var federation = new NetworkFederation { Time = new ManualTime(), SiteTime = new ManualTime() };
        SiteRemoved? told = null;
        federation.OnEvent = e => told = e as SiteRemoved ?? told;
        await federation.StartAsync("alpha", "beta");

        await RevokeAsync(federation, "beta");
        await Eventually.HoldsAsync(() => !federation.HostOf("beta").IsConnected && federation.HostOf("beta").Disconnection is not null);

        var status = await federation.HostOf("beta").GetStatusAsync();
        Assert.False(status.IsConnected);
        Assert.Equal(ErrorCodes.CallerRefused, status.Of("connected").Code);
        Assert.Contains("the key was lost", status.Of("connected").Found);
        var seen = await federation.ViewOfAsync("beta");
        Assert.Equal((false, "the key was lost"), (seen.IsConnected, seen.Removal));
        Assert.Equal((new SiteId("beta"), "the key was lost"), (told!.Site, told.Reason));
        Assert.True((await federation.ViewOfAsync("alpha")).IsConnected);
    }

    [Fact]
    public async Task A_revoked_site_that_starts_again_is_not_let_in_and_a_new_code_lets_it_in()
    {
        await using var federation = new NetworkFederation();
        await federation.StartAsync("beta");
        await RevokeAsync(federation, "beta");
        await federation.StopSiteAsync("beta");
        await federation.StartSiteAsync("beta");
        await Eventually.HoldsAsync(() => federation.HostOf("beta").Disconnection is { Code: ErrorCodes.CallerRefused });
        Assert.Contains("the key was lost", (await federation.ViewOfAsync("beta")).LastRefusal);

        await federation.StopSiteAsync("beta");
        Directory.Delete(federation.PathOf("beta"), recursive: true);
        await federation.StartSiteAsync("beta");
        await federation.UntilUpAsync("beta");
        Assert.Equal((true, null, null),
            await federation.ViewOfAsync("beta") is var view ? (view.IsConnected, view.Removal, view.LastRefusal) : default);
    }

    private static Task<bool> RevokeAsync(NetworkFederation federation, string site) =>
        federation.Coordinator.RevokeAsync(new SiteId(site), "the key was lost");
}
